/** How long Rainbond's APISIX gateway waits for a pod's connection before it tries the next pod. Long enough for one lost SYN. */
export const gatewayConnectSeconds = 2;

/** The route that each APISIX gateway answers itself, and its status codes. Any other status means that the gateway lacks the route. */
export const checkRoute = {
  name: 'slipway-gateway-check',
  host: 'gateway-check.slipway.invalid',
  current: 204,
  stale: 409,
} as const;

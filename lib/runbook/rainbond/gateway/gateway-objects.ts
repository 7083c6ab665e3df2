import { checkRoute, gatewayConnectSeconds } from '@/lib/plan/rainbond/gateway';
import { namespace } from '../names';

/**
 * APISIX ignores changes after its controller restarts, because the controller's built-in etcd counts revisions from 1 again. So a gateway is
 * stale if its controller is stopped or younger than this worker. Both start times come from /proc, so setting the clock moves them together.
 * A slow controller keeps the last result. The cache limits the load that clients can put on the controller.
 */
const refuseWhenStale = (controllerPort: number) => `local checked, stale = 0, false
local function read(path)
  local file = assert(io.open(path))
  local text = file:read("*a")
  file:close()
  return text
end
local function is_stale()
  local client = require("resty.http").new()
  client:set_timeout(500)
  local response, err = client:request_uri("http://127.0.0.1:${controllerPort}/metrics", {keepalive = false})
  if not response then return stale or err == "connection refused" end
  local controller = tonumber(response.body:match("\\nprocess_start_time_seconds (%S+)") or 0)
  local ticks = read("/proc/self/stat"):match(".*%)" .. (" %S+"):rep(19) .. " (%d+)")
  return controller > read("/proc/stat"):match("btime (%d+)") + ticks / 100
end
return function()
  if math.abs(ngx.now() - checked) >= 1 then
    checked = ngx.now()
    stale = is_stale()
  end
  if stale then return ${checkRoute.stale} end
end
`;

/**
 * Restores two nginx settings that routes override. The controller writes 60 s into every Ingress, and into routes that set only a read
 * timeout. WebSocket routes pass on the client's `Connection: keep-alive`, so the gateway would close first and run out of ports (TIME_WAIT).
 */
const restoreProxySettings = `return function(_, ctx)
  local timeout = ctx.matched_route and ctx.matched_route.value.timeout or ctx.upstream_conf and ctx.upstream_conf.timeout
  if timeout and timeout.connect == 60 then timeout.connect = ${gatewayConnectSeconds} end
  if not ctx.var.http_upgrade then ctx.var.upstream_connection = "close" end
end
`;

const apisix = (kind: string, name: string, spec: object) => ({
  apiVersion: 'apisix.apache.org/v2',
  kind,
  metadata: { name, namespace },
  spec,
});
const plugin = (name: string, config: object) => ({ name, enable: true, config });
const respond = (status: number) => plugin('fault-injection', { abort: { http_status: status } });

const onCheckHost = (name: string, path: string, priority: number, plugins: object[]) =>
  apisix('ApisixRoute', name, {
    http: [
      {
        name: 'check',
        priority,
        match: { hosts: [checkRoute.host], paths: [path] },
        backends: [{ serviceName: checkRoute.name, servicePort: 80 }],
        plugins,
      },
    ],
  });

/** Keepalived requests `/<host name>`. This route makes one gateway look stale, so that the virtual IP leaves it before it restarts. */
export const drainRoute = onCheckHost('slipway-gateway-drain', '/HOST', 2, [respond(checkRoute.stale)]);

/** Returns the names of the operator's TCP routes, which match their Services. */
export const tcpRoutes = (console: boolean): string[] => [
  'rbd-api-api',
  'rbd-api-websocket',
  ...(console ? ['rbd-app-ui'] : []),
];

/**
 * Overrides the operator's registry route to target the pods directly. The original uses a Service with client IP
 * affinity, so every retry reaches the same failed pod. Hashing the host name keeps requests on one pod, because on NFS
 * other pods may see an upload late.
 */
const registryObjects = [
  apisix('ApisixUpstream', 'rbd-hub', { loadbalancer: { type: 'chash', hashOn: 'vars', key: 'host' } }),
  apisix('ApisixRoute', 'slipway-registry', {
    http: [
      {
        name: 'registry',
        priority: 1,
        match: { hosts: ['goodrain.me'], paths: ['/*'] },
        backends: [{ serviceName: 'rbd-hub', servicePort: 5000 }],
      },
    ],
  }),
];

/**
 * Slipway's additions to the gateway routes. They are separate objects because the operator reverts edits to its own.
 */
export const gatewayObjects = (has: { console: boolean; registry: boolean }, controllerPort: number) => [
  // A route needs a backend, even if it never uses it. The selector matches no pod.
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: checkRoute.name, namespace },
    spec: { selector: { name: checkRoute.name }, ports: [{ name: 'http', port: 80 }] },
  },
  // Each attempt reaches a random pod of the Service. Setting `timeout` here would also shorten the idle timeout of
  // terminals.
  ...tcpRoutes(has.console).map((name) => apisix('ApisixUpstream', name, { retries: 15 })),
  ...(has.registry ? registryObjects : []),
  apisix('ApisixGlobalRule', 'slipway-connect-timeout', {
    plugins: [plugin('serverless-pre-function', { phase: 'before_proxy', functions: [restoreProxySettings] })],
  }),
  onCheckHost(checkRoute.name, '/*', 1, [
    // Runs before fault-injection, whose priority is 11000.
    plugin('serverless-pre-function', {
      _meta: { priority: 11001 },
      phase: 'rewrite',
      functions: [refuseWhenStale(controllerPort)],
    }),
    respond(checkRoute.current),
  ]),
];

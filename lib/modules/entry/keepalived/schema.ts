import { z } from 'zod';
import { classify, fixed, inPlace } from '@/lib/plan/changes/policy';

/** A virtual IP managed by Keepalived. */
export const vipSchema = z.object({
  kind: z.literal('keepalived'),
  /** Virtual IP (VIP). Must be an unused IPv4 address in the hosts' network. */
  address: z.string().default(''),
  /** Network interface for the VIP. If empty, each host uses its interface in the VIP's subnet. */
  interface: z.string().default(''),
  /** VRRP virtual router ID. Must be unique on the layer 2 network (RFC 5798, 5.2.3). */
  virtualRouterId: z.number().int().min(1).max(255),
  /**
   * VRRP version. Version 3 supports advertisement intervals below one second. Version 2 uses password authentication,
   * which version 3 (RFC 5798) removed.
   */
  vrrpVersion: z.union([z.literal(2), z.literal(3)]).default(3),
  /**
   * Interval between VRRP advertisements, in seconds. Version 2 requires whole seconds. Version 3 allows a minimum of
   * 0.1.
   */
  advertIntervalSeconds: z.number().min(0.1).max(40).default(0.3),
});
export type Vip = z.infer<typeof vipSchema>;

classify(vipSchema.shape, {
  address: inPlace('entry'),
  interface: inPlace('vip'),
  virtualRouterId: inPlace('vip'),
  vrrpVersion: inPlace('vip'),
  advertIntervalSeconds: inPlace('vip'),
});

const api = vipSchema.extend({
  /** Virtual IP (VIP). Must be an unused IPv4 address in the hosts' network. */
  address: z.string().default(''),
});
classify(api.shape, { address: fixed('apiAddress', 'cluster') });

export default { api, application: vipSchema };

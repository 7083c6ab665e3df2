/** The output in which an etcd restore records the control plane's Kubernetes version. Stored, so never rename it. */
export const restoredOnOutput = 'restored-on';

import { expect, test } from 'vitest';
import { transientCause } from './transient-failure';

const reset = 'read tcp 10.0.0.11:41022->10.0.0.100:6443: read: connection reset by peer';

test.each([
  ['connection', `error: error when applying patch: Patch "https://10.0.0.100:6443/api/v1/x": ${reset}`],
  ['connection', 'Error: UPGRADE FAILED: http2: client connection lost'],
  ['api', 'The connection to the server 10.0.0.100:6443 was refused - did you specify the right host or port?'],
  ['api', 'Unable to connect to the server: dial tcp 10.0.0.100:8443: connect: no route to host'],
  ['api', 'Unable to connect to the server: net/http: TLS handshake timeout'],
  ['api', 'Error: Kubernetes cluster unreachable: Get "https://lb.corp.example/version": EOF'],
  ['api', 'Error from server (Timeout): the server was unable to return a response in the time allotted'],
  ['etcd', 'configmap/a created\nError from server: etcdserver: leader changed\n'],
  ['etcd', 'error execution phase etcd-join: etcdserver: request timed out\nTo see the stack trace of this error'],
])('detects a transient %s failure in “%s”', (cause, output) => expect(transientCause(output)).toBe(cause));

test.each([
  '',
  'Error from server (Forbidden): secrets is forbidden',
  'Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired',
  'Error from server: etcdserver: mvcc: database space exceeded',
  'Error: looks like "https://charts.corp.example" is not a valid chart repository: connect: connection refused',
  'Error from server (InternalError): failed calling webhook "a.example": connect: connection refused',
  `Waited 300 s for all nodes; last seen: ${reset}`,
  `Waiting for the node: ${reset}\nnode-2 is not a node`,
  `${reset}\na created\nb created\nThe Deployment "c" is invalid`,
  'error execution phase wait-control-plane: Get "https://10.0.0.11:6443/livez": context deadline exceeded',
])('does not treat %j as a transient failure', (output) => expect(transientCause(output)).toBeNull());

test('retries when a starting API server denies kubeadm’s administrator, but not for other users', () => {
  const denied = (user: string) =>
    `Error from server (Forbidden): nodes is forbidden: User "${user}" cannot list resource "nodes"`;
  expect(transientCause(denied('kubernetes-admin'))).toBe('api');
  expect(transientCause(denied('viewer'))).toBeNull();
});

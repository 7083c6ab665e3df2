import { generateKeyPairSync } from 'node:crypto';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { findSecretsByPattern, Scrubber } from './scrubber';

const base64 = (text: string) => Buffer.from(text).toString('base64');
const key = generateKeyPairSync('rsa', { modulusLength: 1024 })
  .privateKey.export({ type: 'pkcs1', format: 'pem' })
  .toString();
const keyLines = key.split('\n').filter((line) => line.length === 64);

test('redacts a known password in plain, quoted, URL-encoded and base64 form', () => {
  const password = fc.string({ unit: 'grapheme-ascii', minLength: 10, maxLength: 30 }).map((text) => `p${text}密`);
  fc.assert(
    fc.property(password, fc.string({ maxLength: 8 }), (secret, before) => {
      const scrubber = new Scrubber([secret]);
      const forms = [
        secret,
        JSON.stringify({ a: secret }),
        JSON.stringify(JSON.stringify(secret)),
        `?p=${encodeURIComponent(secret)}`,
        `'${secret.replaceAll("'", "'\\''")}'`,
        base64(`${before}${secret}@host`),
      ];
      for (const form of forms) {
        expect(scrubber.finds(form), form).toBe(true);
        expect(scrubber.finds(scrubber.clean(`x ${form} y`)), form).toBe(false);
      }
    }),
    { seed: 7, numRuns: 100 },
  );
});

test.each([
  ['--mysql=rainbond:S3cr3t-value@tcp(10.0.0.5:3306)/region', 'tcp(10.0.0.5:3306)/region'],
  ['cloning https://git:S3cr3t-value@git.example/shop', 'git.example/shop'],
  ['MYSQL_PASS=S3cr3t-value MYSQL_PORT=3306', 'MYSQL_PORT=3306'],
  ['SECRET_KEY: S3cr3t-value', 'SECRET_KEY'],
  ['{"password":"S3cr3t-value and more","user":"admin"}', '"user":"admin"'],
  ['msg="{\\"password\\":\\"S3cr3t-value\\"}"', 'msg='],
  ["{'token': 'S3cr3t-value', 'region': 'a'}", "'region': 'a'"],
  ['msg="login insecure repository goodrain.me with username admin and password S3cr3t-value"', 'username admin'],
  ['    auth_pass S3cr3t-value', 'auth_pass'],
  ['Authorization: Bearer S3cr3t-value.0123456789', 'Bearer'],
  ['kubeadm join --token S3cr3t-value --v=2', '--v=2'],
])('redacts an unknown secret by pattern: %s', (line, kept) => {
  const clean = new Scrubber([]).clean(line);
  expect(clean).not.toContain('S3cr3t');
  expect(clean).toContain(kept);
});

test.each([
  ['in a container log', key.replace(/^/gm, '2027-01-01T00:00:00Z stdout F ')],
  ['on one line', JSON.stringify({ key_file: key })],
  ['in base64', `client.key.pem: ${base64(key)}`],
  ['without its first lines', key.split('\n').slice(2).join('\n')],
  ['without its last lines', key.split('\n').slice(0, 5).join('\n')],
])('redacts an unknown private key: %s', (_, text) => {
  const clean = new Scrubber([]).clean(text);
  for (const part of [...keyLines, base64(key).slice(100, 140)]) expect(clean).not.toContain(part);
});

test('preserves diagnostic text', () => {
  const kubeconfig = 'clusters:\n- name: kubernetes-admin-of-production\nusers:\n- user:\n    token: sesame\n';
  const scrubber = new Scrubber([kubeconfig, 'toor']);
  const text = `Access denied for user 'rainbond'@'10.0.0.1' (using password: YES)
image sha256:${'ab12'.repeat(16)} of kubernetes-admin-of-production
${'ab12'.repeat(16)}
MountVolume failed: secret "rbd-api-server-cert" not found; restoored`;
  expect(scrubber.clean(text)).toBe(text);
  expect(scrubber.clean('login toor, then sesame')).toBe('login [redacted], then [redacted]');
});

test.each([
  JSON.stringify({ command: ['mysql', '-uroot', '-p9f3a61bc', '-e', 'SELECT 1'] }, null, 2),
  '"ExecSync cmd from runtime service failed" cmd=["mysql","-uroot","-p9f3a61bc","-e","SELECT 1"]',
  'err="command \\"mysqladmin ping -u root -p9f3a61bc\\" timed out"',
  'Exec:&ExecAction{Command:[mysql -uroot -p9f3a61bc],},HTTPGet:nil',
  "mariadb-dump -h db -p'9f3a61bc' shop",
  'Env:[]EnvVar{EnvVar{Name:MYSQL_ROOT_PASSWORD,Value:9f3a61bc,ValueFrom:nil,},}',
  'Env:[{Name:DB_PASS Value:9f3a61bc ValueFrom:nil}]',
  '{"name":"DB_PASSWORD","value":"9f3a61bc"}',
])('redacts a password from all files once it is found in a probe or environment variable: %s', (text) => {
  expect(new Scrubber([]).clean(text)).not.toContain('9f3a');
  expect(new Scrubber(findSecretsByPattern(text)).clean('generated 9f3a61bc for root')).toBe(
    'generated [redacted] for root',
  );
});

test('redacts environment variable values in a logged container spec but preserves their names', () => {
  const logged = (a: string, b: string) =>
    `EnvVar{Name:LICENSE,Value:${a},ValueFrom:nil,},EnvVar{Name:EMPTY,Value:,ValueFrom:nil,},EnvVar{Name:CUT,Value:${b}`;
  expect(new Scrubber([]).clean(logged('a, b}', 'c d'))).toBe(logged('[redacted]', '[redacted]'));
});

test('does not redact ordinary words, paths and object names from other files', () => {
  const text = 'token: connection refused\nsecret=rbd-system/rbd-api-cert\ntoken=/var/run/x1\nmysql: mkdir -p data2026';
  expect(findSecretsByPattern(text)).toEqual([]);
});

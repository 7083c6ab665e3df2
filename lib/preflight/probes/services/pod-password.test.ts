import { expect, test } from 'vitest';
import { evaluatePodPassword } from './pod-password';

test('mysql.password, registry.password: block passwords that the kubelet would change, without repeating them', () => {
  for (const password of ['Pa$$w0rd', '$$start', 'end$$$', 'a$(POD_IP)b']) {
    expect(evaluatePodPassword(password), password).toMatchObject({ state: 'finding', severity: 'block' });
    expect(JSON.stringify(evaluatePodPassword(password))).not.toContain(password);
  }
});

test('accepts dollar signs that the kubelet leaves unchanged', () => {
  for (const password of ['', `lab's "$pw"\\`, '$a$b$', '$HOME', 'a$(b', 'a$()', 'a$(x7)'])
    expect(evaluatePodPassword(password).state, password).toBe('passed');
});

import { expect, test } from 'vitest';
import { registrySchema } from '@/lib/plan/schema';
import { testCertificate } from '@/lib/store/testing/certificates';
import { planWith, targetOf } from '../testing';
import { deployApplication } from './deploy-application';

test('the test image is pushed with the registry’s CA certificates re-encoded', () => {
  const { pem } = testCertificate();
  const ca = `Bag Attributes\n${pem.trim()}${pem}`;
  const registry = registrySchema.parse({ kind: 'external', address: 'hub.example', ca });
  const { files } = deployApplication(targetOf(planWith({ registry })), 'test');
  expect(files.find(({ path }) => path.endsWith('registry-ca.pem'))?.content).toBe(pem + pem);
});

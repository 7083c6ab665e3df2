import { finding, passed } from '@/lib/preflight/check';
import { evaluatePodPassword } from '@/lib/preflight/probes/services/pod-password';
import { testTexts } from '@/lib/preflight/probes/services/testing';
import probes from './checks';
import { evaluateRegistryTls, evaluateThroughput } from './checks/judge';

const certificate = (days: number, chainProblem: string | null = null, otherNames: string | null = null) =>
  evaluateRegistryTls({ chainProblem, otherNames, notAfter: days * 86_400_000 }, 'hub', 'given', 0);
const reach = (found: string) => ({ where: 'db:3306', found });

testTexts(probes, {
  'registry.reach': [passed(reach('none')), finding('block', reach('X'))],
  'registry.scheme': [
    passed({ planned: 'https', found: 'https' }),
    finding('block', { planned: 'https', found: 'http' }),
    finding('block', { planned: 'http', found: 'EPROTO' }),
  ],
  'registry.tls': [
    certificate(90),
    certificate(3),
    certificate(-2),
    certificate(90, 'X'),
    certificate(90, null, 'other'),
  ],
  'registry.password': ['a', 'a$$'].map(evaluatePodPassword),
  'registry.login': [
    passed({ user: 'u', where: 'hub', status: 200 }),
    finding('block', { user: 'u', where: 'hub', status: 401 }),
  ],
  'registry.delete': [
    passed({ repository: 'r', problem: 'none', found: 'none' }),
    ...['disabled', 'denied', 'failed'].map((problem) => finding('warn', { repository: 'r', problem, found: 'X' })),
  ],
  'registry.push': [
    passed({ repository: 'r', found: 'none', how: 'image' }),
    passed({ repository: 'r', found: 'none', how: 'upload' }),
    finding('block', { repository: 'r', found: 'X', how: 'image' }),
  ],
  'registry.pull': [passed({ repository: 'r', found: 'none' }), finding('block', { repository: 'r', found: 'X' })],
  'registry.push-rate': [evaluateThroughput(8e6, 1e8), evaluateThroughput(8e6, 1e9)],
  'registry.pull-rate': [evaluateThroughput(8e6, 1e8), evaluateThroughput(8e6, 1e9)],
});

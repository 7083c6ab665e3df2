'use client';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { OptionList } from '@/components/plan-editor/fields/option-list';
import { InputField } from '@/components/ui/input-field';
import { State } from '@/components/ui/state';
import type { Finding } from '@/lib/plan/finding';
import { minimumHost } from '@/lib/plan/hosts/host-needs';
import { networkKinds, type PlanAnswers } from '@/lib/plan/plan-answers';
import type { Plan } from '@/lib/plan/schema';
import type { CredentialView } from '@/lib/store/credentials';
import type { ClusterActions } from './cluster-start';
import { CredentialChoice } from './credential-choice';
import { hostLabel } from './host-label';

const Row = styled('div')({ display: 'grid', gap: 12 });
const Hint = styled('p')({ margin: 0, fontSize: 12, lineHeight: '18px', color: 'var(--ink3)' });

type AnswerFieldsProps = {
  /** The template, before the answers are applied. */
  plan: Plan;
  value: PlanAnswers;
  /** Validation errors by plan path; empty before the first submit. */
  problems: ReadonlyMap<string, Finding>;
  credentials: CredentialView[];
  /** Null if the user can't create credentials. */
  createCredential: ClusterActions['createCredential'] | null;
  onChange: (value: PlanAnswers) => void;
};

/** Form fields for a Rainbond template: hosts, SSH login and entry point addresses. */
export function TemplateInputFields({
  plan,
  value,
  problems,
  credentials,
  createCredential,
  onChange,
}: AnswerFieldsProps) {
  const t = useTranslations('plans.answers');
  const said = useTranslations('findings');
  const hosts = useTranslations('editor.hosts');
  const plans = useTranslations('plans');
  const { ssh } = value;
  const addresses = plan.hosts.map((_host, index) => value.hosts[index] ?? '');
  const labels = plan.hosts.map((host, index) => {
    const roles = hostLabel(host);
    return t(roles === 'allRoles' ? 'host' : 'hostWithRoles', { number: index + 1, roles: plans(roles) });
  });
  const cloud = value.network === 'cloud';
  const withSsh = (change: Partial<PlanAnswers['ssh']>) => onChange({ ...value, ssh: { ...ssh, ...change } });
  const text = (label: string, path: string, found: string, example: string, change: (next: string) => void) => {
    const problem = problems.get(path);
    return (
      <InputField
        key={path}
        label={label}
        hint={problem && <State of="blocking" size={12} label={said(`${problem.id}.title`, problem.values)} />}
        value={found}
        error={problem !== undefined}
        placeholder={example}
        onChange={change}
      />
    );
  };
  return (
    <>
      <p style={{ margin: 0, color: 'var(--ink2)' }}>{t(addresses.length > 1 ? 'uses' : 'usesOne', minimumHost)}</p>
      <Row style={{ gridTemplateColumns: `repeat(${Math.min(addresses.length, 3)}, 1fr)` }}>
        {addresses.map((address, index) =>
          text(labels[index] ?? '', `hosts.${index}.address`, address, `10.0.0.${11 + index}`, (next) =>
            onChange({ ...value, hosts: addresses.with(index, next) }),
          ),
        )}
      </Row>
      <Row style={{ gridTemplateColumns: '1fr 80px 2fr' }}>
        {text(hosts('user'), 'user', ssh.user, 'root', (user) => withSsh({ user }))}
        {text(hosts('port'), 'port', String(ssh.port), '22', (port) =>
          withSsh({ port: Math.min(Math.max(Number(port.replace(/\D/g, '').slice(0, 5)), 1), 65535) }),
        )}
        <CredentialChoice
          value={ssh.credential}
          {...{ credentials, createCredential }}
          onChange={(credential) => withSsh({ credential })}
        />
      </Row>
      {plan.entry.application.kind !== 'none' && (
        <>
          <OptionList<PlanAnswers['network']>
            label={t('network')}
            value={value.network}
            onChange={(network) => onChange({ ...value, network })}
            choices={networkKinds.map((kind) => ({
              value: kind,
              name: t(`networks.${kind}.name`),
              text: t(`networks.${kind}.text`),
            }))}
          />
          <Row style={{ gridTemplateColumns: cloud ? '1fr' : '1fr 1fr' }}>
            {!cloud &&
              text(t('api'), 'entry.api.address', value.api, '10.0.0.100', (api) => onChange({ ...value, api }))}
            {text(
              t(cloud ? 'balancer' : 'application'),
              'entry.application.address',
              value.application,
              '10.0.0.101',
              (application) => onChange({ ...value, application }),
            )}
          </Row>
          <Hint>{t(cloud ? 'balancerPorts' : 'later')}</Hint>
        </>
      )}
      {text(t('domain'), 'rainbond.domainSuffix', value.domain, 'apps.example.com', (domain) =>
        onChange({ ...value, domain }),
      )}
      <Hint>{t('domainHint')}</Hint>
    </>
  );
}

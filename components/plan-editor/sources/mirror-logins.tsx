'use client';
import Button from '@mui/material/Button';
import IconButton from '@mui/material/IconButton';
import MenuItem from '@mui/material/MenuItem';
import Select from '@mui/material/Select';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { Icon } from '@/components/ui/icons';
import { Mono } from '@/components/ui/mono';
import { loginHosts } from '@/lib/plan/sources/login-hosts';
import type { Sources } from '@/lib/plan/sources/sources';
import { CredentialSelect } from '../credentials/credential-select';
import { useFields, usePlan } from '../editor-context';
import { MutedText, TwoColumnFields } from '../editor-layout';
import { FieldFindings, PlanField } from '../fields/plan-field';

const Logins = styled('ul')({
  listStyle: 'none',
  margin: 0,
  padding: 0,
  display: 'grid',
  gap: 8,
  '& li': { border: '1px solid var(--line)', borderRadius: 6, padding: '6px 10px 10px', display: 'grid', gap: 6 },
  '& .server': { display: 'flex', alignItems: 'center', gap: 8, minHeight: 28, overflowWrap: 'anywhere' },
});

type MirrorLoginsProps = {
  sources: Sources;
  /** Consecutive edits of the same `field` form one undo step. */
  onChange: (logins: Sources['logins'], field: string) => void;
};

/** Edits the user and stored password for each server that requires authentication. */
export function MirrorLogins({ sources, onChange }: MirrorLoginsProps) {
  const t = useTranslations('editor.sources.logins');
  const { readOnly, findings, mirrorsOnHosts } = useFields();
  const plan = usePlan();
  const { logins } = sources;
  const hosts = Object.keys(logins).sort();
  const others = loginHosts(plan, sources).filter((host) => !Object.hasOwn(logins, host));
  const add = (host: string) => onChange({ ...logins, [host]: { user: '', credential: '' } }, '');
  if (hosts.length === 0 && others.length === 0) return null;
  return (
    <div style={{ display: 'grid', gap: 8 }}>
      {hosts.length > 0 && (
        <Logins aria-label={t('title')}>
          {hosts.map((host) => {
            const login = logins[host] ?? { user: '', credential: '' };
            const path = `artifacts.sources.logins.${host}`;
            const { [host]: _gone, ...rest } = logins;
            return (
              <li key={host} aria-label={t('of', { host })}>
                <div className="server">
                  <Icon name="key" size={14} />
                  <Mono style={{ flex: 1 }}>{host}</Mono>
                  <IconButton disabled={readOnly} aria-label={t('remove', { host })} onClick={() => onChange(rest, '')}>
                    <Icon name="trash" size={14} />
                  </IconButton>
                </div>
                <TwoColumnFields>
                  <PlanField
                    mono
                    path={`${path}.user`}
                    label={t('user')}
                    value={login.user}
                    onChange={(user) =>
                      onChange({ ...logins, [host]: { ...login, user: user.trim() } }, `logins.${host}.user`)
                    }
                  />
                  <CredentialSelect
                    place="mirror"
                    path={`${path}.credential`}
                    label={t('credential')}
                    value={login.credential}
                    onChange={(credential) => onChange({ ...logins, [host]: { ...login, credential } }, '')}
                  />
                </TwoColumnFields>
                <FieldFindings findings={findings.filter((finding) => finding.path === path)} />
              </li>
            );
          })}
        </Logins>
      )}
      {!readOnly && <AddLogin hosts={others} onAdd={add} />}
      {hosts.length > 0 && mirrorsOnHosts && <MutedText>{t('onHosts')}</MutedText>}
    </div>
  );
}

/** Adds a login for one of the servers that the plan downloads from. */
function AddLogin({ hosts, onAdd }: { hosts: string[]; onAdd: (host: string) => void }) {
  const t = useTranslations('editor.sources.logins');
  const [only] = hosts;
  if (!only) return null;
  if (hosts.length === 1)
    return (
      <Button sx={{ justifySelf: 'start' }} onClick={() => onAdd(only)}>
        <Icon name="plus" size={14} />
        {t('addOnly', { host: only })}
      </Button>
    );
  return (
    <Select<string>
      displayEmpty
      value=""
      renderValue={() => t('add')}
      aria-label={t('add')}
      onChange={(event) => onAdd(event.target.value)}
      sx={{ '& .MuiSelect-select': { color: 'var(--ink3)' } }}
    >
      {hosts.map((host) => (
        <MenuItem key={host} value={host}>
          <Mono>{host}</Mono>
        </MenuItem>
      ))}
    </Select>
  );
}

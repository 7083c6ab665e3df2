'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { onExistingCluster } from '@/lib/modules/of-plan';
import { adminNetworksOf, admits } from '@/lib/plan/network/admin-networks';
import { isSpecialAddress } from '@/lib/plan/network/ipv4';
import { maxNetworkEntries } from '@/lib/plan/network/network-list';
import { useEditor, usePlan } from '../editor-context';
import { NetworksField } from '../fields/networks-field';
import { FieldFindings } from '../fields/plan-field';
import { factsByName } from '../hosts/use-host-checks';
import { findingsAt } from '../section-status';

const path = 'adminNetworks';

/**
 * Edits the networks allowed to access the API and Rainbond's private ports. If the plan has no `adminNetworks`, shows
 * the finding whose fix adds the field.
 */
export function AdminNetworksField() {
  const t = useTranslations('editor.entry.admins');
  const plan = usePlan();
  const { edit, findings, readOnly, browserAddress, checks } = useEditor();
  const entries = plan.adminNetworks;
  if (!entries || onExistingCluster(plan)) return <FieldFindings findings={findingsAt(findings, path)} />;
  const set = (adminNetworks: string[], key: string) => edit((now) => ({ ...now, adminNetworks }), key);
  const networks = adminNetworksOf(plan, factsByName(plan, checks)) ?? [];
  // Don't suggest a loopback address, which means that the browser runs on the Slipway server or uses a tunnel.
  const offered = !readOnly && browserAddress && !isSpecialAddress(browserAddress) && !admits(networks, browserAddress);
  return (
    <div>
      <NetworksField
        path={path}
        label={t('label')}
        entries={entries}
        hint={`${t('hint')} ${networks.length > 0 ? t('now', { networks: networks.join(', ') }) : ''}`}
        onChange={(typed) => set(typed, path)}
      />
      {offered && entries.length < maxNetworkEntries && (
        <Button size="small" sx={{ mt: 1 }} onClick={() => set([...entries, browserAddress], '')}>
          {t('addBrowser', { address: browserAddress })}
        </Button>
      )}
    </div>
  );
}

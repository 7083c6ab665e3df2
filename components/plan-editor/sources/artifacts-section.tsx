'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { isFixedByBundle } from '@/components/bundle/bundle-address';
import { BundleLink } from '@/components/bundle/bundle-link';
import { Icon } from '@/components/ui/icons';
import { Mono } from '@/components/ui/mono';
import { Notice } from '@/components/ui/notice';
import { State } from '@/components/ui/state';
import { useErrorText } from '@/components/ui/use-error-text';
import { onExistingCluster } from '@/lib/modules/of-plan';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { bundleVersions } from '@/lib/plan/releases/bundle-versions';
import { artifactsSchema, type Plan } from '@/lib/plan/schema';
import { useEditor, usePlan } from '../editor-context';
import { MutedText } from '../editor-layout';
import { OptionList } from '../fields/option-list';
import { PlanField } from '../fields/plan-field';
import { useChoice } from '../fields/use-choice';
import { RepositoriesField } from './repositories-field';
import { SourcesFields } from './sources-fields';

const Parts = styled('dl')({
  margin: 0,
  border: '1px solid var(--line)',
  borderRadius: 8,
  '& > div': {
    display: 'flex',
    justifyContent: 'space-between',
    gap: 12,
    padding: '5px 12px',
    borderTop: '1px solid var(--line)',
  },
  '& > div:first-of-type': { borderTop: 0 },
  '& dt': { color: 'var(--ink2)' },
  '& dd': { margin: 0 },
});

/** Step 9: download sources for files and images. */
export function ArtifactsSection() {
  const t = useTranslations('editor.artifacts');
  const errorText = useErrorText();
  const plan = usePlan();
  const { edit, bundle, readOnly, planId, findings } = useEditor();
  const { artifacts } = plan;
  // An existing cluster needs no Kubernetes downloads, so only the chart and images can be mirrored.
  const existing = onExistingCluster(plan);
  const folder = artifacts.kind === 'bundle' ? artifacts.folder : '';
  const lacking = findings.some(({ id, severity }) => severity === 'block' && isFixedByBundle(id));
  const { of, leave } = useChoice<Plan['artifacts']>(artifacts, (kind) => artifactsSchema.parse({ kind }));
  return (
    <>
      <OptionList<'bundle' | 'online'>
        field="artifacts"
        label={t('kind')}
        value={artifacts.kind}
        disabled={readOnly}
        onChange={(kind) => {
          leave();
          edit((now) => ({ ...now, artifacts: of(kind) }));
        }}
        choices={[
          { value: 'online', name: t('online'), text: t(existing ? 'onlineExisting' : 'onlineText') },
          { value: 'bundle', name: t('bundle'), text: t('bundleText') },
        ]}
      />
      {artifacts.kind === 'online' && !existing && <SourcesFields artifacts={artifacts} />}
      {artifacts.kind === 'online' && !readOnly && <BundleLink planId={planId} />}
      {artifacts.kind === 'bundle' && (
        <>
          <PlanField
            mono
            path="artifacts.folder"
            label={t('folder')}
            placeholder="/srv/slipway/bundle"
            value={artifacts.folder}
            onChange={(value) =>
              edit((now) => ({ ...now, artifacts: { kind: 'bundle', folder: value } }), 'artifacts.folder')
            }
          />
          {folder !== '' && (
            <div style={{ display: 'flex', alignItems: 'center', gap: 8, minHeight: 28 }} role="status">
              {bundle.busy && <State of="running" label={t('reading')} />}
              {bundle.error && <State of="failed" label={errorText({ code: bundle.error })} />}
              {bundle.reading?.index && (
                <State
                  of="passed"
                  label={t('holds', {
                    files: bundle.reading.index.files.length,
                    size: gigabytes(bundle.reading.index),
                  })}
                />
              )}
              <span style={{ flex: 1 }} />
              <Button sx={{ height: 28, fontSize: 12 }} disabled={bundle.busy} onClick={bundle.readAgain}>
                <Icon name="retry" size={14} />
                {t('readAgain')}
              </Button>
            </div>
          )}
          {bundle.reading?.index && <Contents index={bundle.reading.index} />}
          <Problems />
          {!readOnly && <BundleLink planId={planId} needed={lacking} />}
          <MutedText>{t('console')}</MutedText>
        </>
      )}
      {!existing && <RepositoriesField />}
    </>
  );
}

const gigabytes = (index: BundleIndex) =>
  Math.round(index.files.reduce((sum, file) => sum + file.sizeBytes, 0) / 1e8) / 10;

function Contents({ index }: { index: BundleIndex }) {
  const t = useTranslations('editor.artifacts');
  const versions = bundleVersions(index);
  const parts: [string, string | null][] = [
    ['Kubernetes', versions.kubernetes],
    ['containerd', versions.containerd],
    ['CNI', versions.cniPlugins],
    ...Object.entries(versions.networks),
    ['etcd', versions.etcd],
    ['CoreDNS', versions.coredns],
    ['pause', versions.pause],
    [t('architectures'), versions.architectures.join(', ') || null],
    [t('images'), String(index.images.reduce((sum, image) => sum + image.tags.length, 0))],
  ];
  return (
    <Parts>
      {parts.map(([name, version]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{version ? <Mono>{version}</Mono> : <span style={{ color: 'var(--ink3)' }}>{t('absent')}</span>}</dd>
        </div>
      ))}
    </Parts>
  );
}

/** Lists harmless bundle problems. Blocking ones appear as findings at the folder field. */
function Problems() {
  const t = useTranslations('editor.artifacts');
  const { bundle } = useEditor();
  const harmless = (bundle.reading?.problems ?? []).filter(({ code }) =>
    ['file-unlisted', 'image-without-tags', 'image-unnamed'].includes(code),
  );
  if (harmless.length === 0) return null;
  return (
    <Notice tone="note" title={t('unlisted', { count: harmless.length })}>
      {harmless.slice(0, 8).map((problem) => (
        <div key={'path' in problem ? problem.path : problem.code}>
          <Mono>{'path' in problem ? problem.path : ''}</Mono>
        </div>
      ))}
    </Notice>
  );
}

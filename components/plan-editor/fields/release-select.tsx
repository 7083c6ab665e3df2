'use client';
import MenuItem from '@mui/material/MenuItem';
import Select from '@mui/material/Select';
import { useTranslations } from 'next-intl';
import { Field } from '@/components/ui/field';
import { lineOf } from '@/lib/modules/of-plan';
import { releaseOf, versionsOf } from '@/lib/plan/releases/rainbond-releases';
import { type Rainbond, rainbondSchema } from '@/lib/plan/schema';
import { useEditor } from '../editor-context';
import { isUntested } from './tested-choices';
import { UntestedNote } from './untested-mark';

type ReleaseSelectProps = {
  rainbond: Rainbond;
  onChange: (versions: Pick<Rainbond, 'version' | 'installVersion'>) => void;
};

/** Selects a Rainbond release. Sets both chart version and image tag, because not every release has its own chart. */
export function ReleaseSelect({ rainbond, onChange }: ReleaseSelectProps) {
  const t = useTranslations('editor.services.rainbond.release');
  const { readOnly } = useEditor();
  const releases = lineOf(rainbond.kind).releases;
  const usual = rainbondSchema.parse({ kind: rainbond.kind }) as Rainbond;
  const selected = releaseOf(rainbond)?.release ?? '';
  const untested = (release: string) => isUntested('rainbond.release', release);
  const note = (release: string, place: number) => {
    if (release === usual.version && !untested(release)) return t('usual');
    return place === 0 ? t('newest') : '';
  };
  return (
    <div>
      <Field label={t('label')} hint={t('hint')}>
        {({ id, ...described }) => (
          <Select<string>
            id={id}
            fullWidth
            displayEmpty
            readOnly={readOnly}
            inputProps={{ 'aria-label': t('label'), ...described }}
            value={selected}
            onChange={(event) => {
              const chosen = releases.find(({ release }) => release === event.target.value);
              if (chosen) onChange(versionsOf(chosen));
            }}
            sx={{ '& .MuiSelect-select': { display: 'flex', gap: 2 } }}
          >
            <MenuItem value="" disabled>
              {t('other')}
            </MenuItem>
            {releases.map(({ release }, place) => (
              <MenuItem key={release} value={release}>
                <span style={{ flex: 1 }}>{release}</span>
                <span style={{ color: 'var(--ink3)' }}>{note(release, place)}</span>
              </MenuItem>
            ))}
          </Select>
        )}
      </Field>
      {untested(selected) && !isUntested('rainbond', rainbond.kind) && <UntestedNote />}
    </div>
  );
}

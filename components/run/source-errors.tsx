'use client';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { adviceText, causeText } from '@/lib/artifacts/resolve/failure-texts';
import type { SourceError } from '@/lib/runs/ports/downloads-port';

const List = styled('ul')({
  listStyle: 'none',
  margin: '8px 0 0 24px',
  padding: 0,
  maxHeight: 180,
  overflowY: 'auto',
  border: '1px solid var(--line)',
  borderRadius: 8,
  fontSize: 12,
  lineHeight: '18px',
  '& > li': { padding: '7px 12px 8px', borderTop: '1px solid var(--line)' },
  '& > li:first-of-type': { borderTop: 0 },
  '& b': { font: '600 12px/18px var(--mono)', overflowWrap: 'anywhere' },
  '& ul': { listStyle: 'none', margin: 0, padding: 0 },
  '& .url': { font: '400 12px/18px var(--mono)', color: 'var(--ink2)', overflowWrap: 'anywhere' },
  '& .advice': { color: 'var(--ink2)' },
});

/** Lists each failed download with the error from every source that was tried. */
export function SourceErrors({ errors }: { errors: SourceError[] }) {
  const t = useTranslations();
  const files = [...Map.groupBy(errors, ({ path }) => path)];
  return (
    <List tabIndex={0}>
      {files.map(([path, sources]) => (
        <li key={path}>
          {path !== '' && <b>{path}</b>}
          <ul>
            {sources.map((failure) => (
              <li key={`${failure.url} ${failure.code}`}>
                {failure.url !== '' && <span className="url">{failure.url}</span>} {causeText(t, failure)}{' '}
                <span className="advice">{adviceText(t, failure)}</span>
              </li>
            ))}
          </ul>
        </li>
      ))}
    </List>
  );
}

/** Artifacts that an install or a bundle needs but can't download. */
export type MissingArtifactErrors = {
  sources: SourceError[];
  packages: { code: string; values: Record<string, string> }[];
};

export function MissingArtifacts({ sources, packages }: MissingArtifactErrors) {
  const t = useTranslations();
  return (
    <>
      {sources.length > 0 && <SourceErrors errors={sources} />}
      {packages.map((failure) => (
        <p key={`${failure.code} ${JSON.stringify(failure.values)}`}>{causeText(t, failure)}</p>
      ))}
    </>
  );
}

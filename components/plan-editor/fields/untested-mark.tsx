'use client';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';

const Mark = styled('span')({
  marginLeft: 8,
  fontSize: 'var(--smallest)',
  color: 'var(--ink2)',
  whiteSpace: 'nowrap',
  textDecoration: 'underline dotted',
  textUnderlineOffset: 3,
});

/** Not part of the option's accessible name: screen readers get `UntestedNote` as its description. */
export function UntestedMark() {
  const t = useTranslations('editor.untested');
  return (
    <Mark aria-hidden title={t('text')}>
      {t('mark')}
    </Mark>
  );
}

/** The link opens a new tab, to preserve the editor's state. */
export function UntestedNote({ id, hidden }: { id?: string; hidden?: boolean }) {
  const t = useTranslations('editor.untested');
  return (
    <div hidden={hidden} style={{ marginTop: 6, fontSize: 12, color: 'var(--ink3)' }}>
      <span id={id}>{t('text')}</span>{' '}
      <a
        href="/manual/reference/support"
        target="_blank"
        rel="noreferrer"
        style={{ color: 'var(--acc)', textDecoration: 'underline' }}
      >
        {t('link')}
      </a>
    </div>
  );
}

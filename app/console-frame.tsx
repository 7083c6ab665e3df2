import { getLocale } from 'next-intl/server';
import type { ReactNode } from 'react';
import { PassiveNotice } from '@/components/shell/passive-notice';
import { TopBar } from '@/components/shell/top-bar';
import { WindowColumn } from '@/components/ui/page-frame';
import { requireUser } from '@/lib/auth/current-user';
import { allowed } from '@/lib/auth/permissions';
import { languages } from '@/lib/i18n/languages';
import { isPassive } from '@/lib/store/passive';
import { listPlans } from '@/lib/store/plans';
import { slipwayVersion } from '@/lib/version';
import { setLanguage, signOut } from './(auth)/actions';
import { resumeSlipway } from './plans/schedule-actions';

/** Layout for signed-in users: the top bar and the page content. */
export async function SignedInLayout({ children }: { children: ReactNode }) {
  const user = await requireUser('plan:read');
  const [plans, locale, passive] = await Promise.all([listPlans(), getLocale(), isPassive()]);
  return (
    <WindowColumn>
      <TopBar
        version={slipwayVersion()}
        person={{ name: user.name, email: user.email, role: user.role }}
        plans={plans.map(({ id, name, lastRun, installed }) => ({ id, name, lastRun, installed }))}
        language={languages.find((language) => language === locale) ?? 'en'}
        signOut={signOut}
        setLanguage={setLanguage}
      />
      {passive && <PassiveNotice resume={allowed(user, 'backup:write') ? resumeSlipway : null} />}
      {children}
    </WindowColumn>
  );
}

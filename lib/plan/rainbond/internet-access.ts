import type { Plan } from '../schema';

/** Undefined for plans without the field, and for lines that don't have it. */
export const internetAccessOf = ({ rainbond }: Pick<Plan, 'rainbond'>) =>
  'internetAccess' in rainbond ? rainbond.internetAccess : undefined;

export type InternetAccess = NonNullable<ReturnType<typeof internetAccessOf>>;

/** What an installed plan without the field starts from. The app store then stays on or off, as it was. */
export const assumedInternetAccess = ({ artifacts }: Pick<Plan, 'artifacts'>): InternetAccess => ({
  kind: artifacts.kind === 'bundle' ? 'none' : 'direct',
});

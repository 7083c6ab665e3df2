/** The page that makes the folder of an offline site. */
export const bundleAddress = (planId: string): string => `/plans/${planId}/bundle`;

const cured = [
  'plan.bundle.missing',
  'plan.bundle.file',
  'plan.bundle.images',
  'plan.bundle.arch',
  'plan.bundle.checksum',
  'plan.bundle.containerd',
  'bundle.sha256',
];

/** Whether what a rule or a check says of a bundle is gone when the bundle is made anew. */
export const curedByBundle = (id: string): boolean => cured.includes(id);

// Generated from the operations, so that queries need not import them: UPDATE_GOLDEN=1 npx vitest run lib/operations/registry

/** Kinds of runs, by what they leave behind when they succeed. */
export const kindsThatLeave = {
  cluster: ['install', 'restore-platform'],
  'no-rainbond': ['uninstall-rainbond'],
  'other-primary': ['switch-mysql', 'switch-nfs'],
  'fewer-hosts': ['remove-host'],
  'newer-versions': ['patch-components', 'upgrade-kubernetes', 'upgrade-rainbond', 'upgrade-longhorn'],
  'no-cluster': ['reset'],
};

/** Kinds of runs that change nothing in the cluster. */
export const readOnlyKinds = ['back-up-platform', 'back-up-etcd', 'try-etcd-restore', 'back-up-mysql'];

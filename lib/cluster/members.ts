/** Where a replicated service or volume works. */
export type Members = {
  /** The expected number of members, at most one per host. */
  of?: number;
  readyOn?: string[];
  failedOn?: string[];
};

/** Whether every known failure is on one of these hosts. */
export const failsOnlyOn = (hosts: string[], members: Members[]): boolean =>
  members.every(({ failedOn = [] }) => failedOn.every((host) => hosts.includes(host)));

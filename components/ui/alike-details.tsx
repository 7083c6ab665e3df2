'use client';
import { Fragment, type ReactNode } from 'react';
import type { AlikeText } from './use-alike-text';
import { useNameList } from './use-name-list';

type AlikeDetailsProps = {
  details: AlikeText['details'];
  /** Whether the hosts stand in no other text. */
  named: boolean;
  /** A way to the host. */
  host: (name: string) => ReactNode;
};

/** What was found on which hosts: a line for each text, each host with a way to it. */
export function AlikeDetails({ details, named, host }: AlikeDetailsProps) {
  const separator = useNameList()(['', '']);
  return details.map(({ hosts, detail }) => (
    <div key={detail} style={{ whiteSpace: 'pre-line' }}>
      {named && hosts.length > 0 && (
        <>
          {hosts.map((name, index) => (
            <Fragment key={name}>
              {index > 0 && separator}
              {host(name)}
            </Fragment>
          ))}
          {': '}
        </>
      )}
      {detail}
    </div>
  ));
}

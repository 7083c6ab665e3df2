import type { DocumentError } from '../document/document-error';
import type { Plan, PlanHost } from '../schema';
import type { ColumnView } from './columns';

export const importFormats = [
  'slipway',
  'roi',
  'rke',
  'kubekey',
  'sealos',
  'k0sctl',
  'ansible',
  'sshConfig',
  'csv',
] as const;
export type ImportFormat = (typeof importFormats)[number];

/** Why a setting wasn't imported. Letters only; texts: `plan.import.reasons.<reason>`. */
export const importReasons = [
  'aboveTitles',
  'addons',
  'aliases',
  'apiBalancer',
  'backups',
  'becomeAlone',
  'becomeMethod',
  'bootstrap',
  'canalPolicy',
  'cloudProvider',
  'cniOptions',
  'docker',
  'endOfLife',
  'externalEtcd',
  'extraArgs',
  'firstOnly',
  'generatedSecret',
  'heading',
  'hiddenRow',
  'images',
  'insecureTls',
  'jumpHost',
  'keyPassphrase',
  'kubeadmInstead',
  'loopback',
  'lvm',
  'mysqlInCluster',
  'noAddress',
  'nodeLabels',
  'noPlace',
  'notHost',
  'oneEntry',
  'oneLogin',
  'oneRegistry',
  'oneServer',
  'otherCni',
  'otherConnection',
  'otherFamily',
  'otherProxy',
  'otherPurpose',
  'otherSheet',
  'overridden',
  'placeholder',
  'secretInValues',
  'sshAgent',
  'sshArguments',
  'sshCertificate',
  'sshInclude',
  'sshMatch',
  'sshOwn',
  'struckThrough',
  'switchedOff',
  'template',
  'thisMachine',
  'unknownField',
  'unknownGroup',
  'unknownHost',
  'unknownRole',
  'unusable',
  'unusedAddress',
  'vault',
  'virtualIp',
  'windows',
] as const;
export type ImportReason = (typeof importReasons)[number];

/** A setting that wasn't imported. */
export type NotCarriedOver = {
  /** The setting's path in the source file, such as `storage.lvm`. */
  path: string;
  /** 1-based. */
  line: number;
  /** A one-line excerpt, with secrets masked. */
  value: string;
  reason: ImportReason;
};

/** Assumptions made for ambiguous input. Letters only; texts: `plan.import.guesses.<reason>`. */
const guessReasons = [
  'apiAddress',
  'column',
  'commentInValue',
  'curlyQuotes',
  'cutAtHash',
  'encoding',
  'firstAddress',
  'groupVars',
  'headingRoles',
  'hostName',
  'hypervisor',
  'nameAsAddress',
  'pullRegistry',
  'rolesAbove',
  'severalHosts',
  'severalRows',
  'sheet',
  'shortRow',
  'trimmed',
] as const;
export type GuessReason = (typeof guessReasons)[number];

/** An inferred setting. `value` summarises the result in one line. */
export type Guess = { path: string; line: number; value: string; reason: GuessReason };

/** A secret from the file. It is stored as an encrypted credential, whose id is written to `paths` in the plan. */
export type ImportedSecret = {
  /** Proposed name of the credential. */
  name: string;
  /**
   * `private-key-path`: the key's path on the source machine. `named`: a credential's name or id in the Slipway
   * instance that exported the plan.
   */
  kind: 'password' | 'private-key' | 'private-key-path' | 'named';
  value: string;
  /** Empty if there is no sudo password. */
  sudoPassword: string;
  /** The plan fields that use the credential, such as `hosts.0.ssh.credential`. */
  paths: string[];
};

export type Imported = {
  plan: Plan;
  /** Dedicated jump hosts and other machines outside the cluster. Also listed in `notCarriedOver`. */
  nonMembers?: PlanHost[];
  notCarriedOver: NotCarriedOver[];
  guesses: Guess[];
  secrets: ImportedSecret[];
};

export type ImportResult = ({ imported: Imported; errors: [] } | { imported: null; errors: DocumentError[] }) & {
  /** Set for tables, even with errors, which different column choices may resolve. */
  columns?: ColumnView[];
};

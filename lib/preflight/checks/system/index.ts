import { checks } from '@/lib/modules/lists/checks';
import type { CompareCheck, HostCheck } from '../../check';
import { cgroupControllers } from './cgroup';
import { cpuAndMemoryChecks } from './cpu-and-memory';
import { dataFolder, unusedDisk } from './data-folder';
import { mountsAtBoot, unassignedSpace } from './data-mounts';
import { diskFolderChecks } from './disk-folders';
import { rotational } from './disk-rotational';
import { diskSpaceChecks } from './disk-space';
import { moduleChecks } from './modules';
import { osChecks } from './os';
import { securityChecks } from './security';
import { swapOff } from './swap';
import { sysctlChecks } from './sysctl';
import { toolChecks } from './tools';
import { tuningChecks } from './tuning';
import { virtualizationChecks } from './virtualization';

/** Hardware and operating system checks, in display order. */
export const systemChecks: (HostCheck | CompareCheck)[] = [
  ...osChecks,
  ...cpuAndMemoryChecks,
  ...diskSpaceChecks,
  dataFolder,
  mountsAtBoot,
  unusedDisk,
  unassignedSpace,
  ...diskFolderChecks,
  rotational,
  ...Object.values(checks.storage)
    .flat()
    .filter((each) => 'kind' in each)
    .filter(({ group }) => group !== 'state'),
  swapOff,
  ...securityChecks,
  cgroupControllers,
  ...moduleChecks,
  ...sysctlChecks,
  ...tuningChecks,
  ...toolChecks,
  ...virtualizationChecks,
];

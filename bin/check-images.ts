import { spawnSync } from 'node:child_process';
import { checkCommands, imageRequirements } from './images/programs';

/**
 * Checks that published images contain the programs that our scripts call. The lab builds its own images, so it can't
 * detect this. Needs Docker, and downloads several gigabytes.
 */

function succeedsIn(image: string, [program = '', ...words]: string[]): boolean {
  const run = ['run', '--rm', '--quiet', '--network=none', `--entrypoint=${program}`, image, ...words];
  const { status, error } = spawnSync('docker', run, { stdio: 'inherit' });
  if (error) throw new Error(`Can't run docker, which this check needs: ${error.message}`);
  return status === 0;
}

const images = [...imageRequirements()];
const failed = images.filter(([image, requirements]) => {
  process.stdout.write(`── ${image}\n`);
  return !checkCommands(requirements).every((command) => succeedsIn(image, command));
});
for (const [image] of failed) process.stdout.write(`FAILED ${image}\n`);
process.stdout.write(`${images.length - failed.length} passed, ${failed.length} failed\n`);
if (failed.length > 0) process.exitCode = 1;

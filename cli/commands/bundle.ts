import { invalidExtraPackage, withExtraPackages } from '@/lib/artifacts/bundle/extra-packages';
import { listArtifactsForPlatforms } from '@/lib/artifacts/bundle/list-for-platforms';
import { makeBundle } from '@/lib/artifacts/bundle/make-bundle';
import { countUnrelatedEntries } from '@/lib/artifacts/bundle/unrelated-entries';
import { DownloadProgress } from '../artifacts/download-progress';
import { knownDistributions, platformsOf, withRepositories } from '../artifacts/platforms';
import { reportDownloadFailures } from '../artifacts/source-failures';
import { readSources } from '../artifacts/sources';
import { type Command, type CommandContext, exitCodes, reasonOf, UnreadableError } from '../command';
import { readFacts, readPlan } from '../read-files';

/** Creates the bundle folder for an offline install. Runs on any machine that can reach the download sources. */
const command: Command = {
  arguments: 1,
  options: {
    out: { type: 'string' },
    mirrors: { type: 'string' },
    secrets: { type: 'string' },
    facts: { type: 'string' },
    distribution: { type: 'string', multiple: true },
    repository: { type: 'string', multiple: true },
    package: { type: 'string', multiple: true },
    architecture: { type: 'string', multiple: true },
    json: { type: 'boolean' },
  },
  async run(context, [file = ''], options) {
    const { translate, tell, print } = context;
    const { out } = options;
    const json = options.json === true;
    const plan = withRepositories(context, options, (await readPlan(context, file)).plan);
    if (typeof out !== 'string') throw new UnreadableError(translate('cli.optionMissing', { option: '--out' }));
    const facts = typeof options.facts === 'string' ? await readFacts(context, options.facts) : {};
    const platforms = platformsOf(context, options, plan);
    if (platforms.length === 0 && !plan.hosts.some(({ name }) => facts[name]))
      throw new UnreadableError(translate('cli.bundle.noHosts', { known: knownDistributions() }));
    const extra = Array.isArray(options.package) ? options.package.join(' ') : '';
    const list = withExtraPackages(listArtifactsForPlatforms(plan, facts, platforms), extra);
    const found = invalidExtraPackage(
      extra,
      list.packages.map(({ distribution }) => distribution),
    );
    if (found) throw new UnreadableError(`--package: ${translate('bundle.extra.invalid', { found })}`);
    const sources = await readSources(context, plan, options);
    const folder = await bundleFolder(context, out);

    const progress = new DownloadProgress(context);
    const signal = context.interrupted();
    try {
      const { files, images } = await makeBundle(folder, list, { sources, signal, onProgress: progress.show });
      progress.clear();
      const bytes = files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
      const packages = files.filter(({ path }) => /^packages\/.+\.(deb|rpm)$/.test(path)).length;
      if (json) print(JSON.stringify({ folder, bytes, files, images: images.flatMap(({ tags }) => tags) }, null, 2));
      else
        print(
          translate('cli.bundle.made', { folder: out, files: files.length, images: images.length, packages, bytes }),
        );
      return exitCodes.done;
    } catch (error) {
      progress.clear();
      if (!signal.aborted) return reportDownloadFailures(context, error, json);
      tell(translate('cli.bundle.interrupted', { folder: out }));
      return exitCodes.blocked;
    }
  },
};
export default command;

async function bundleFolder(context: CommandContext, folder: string): Promise<string> {
  const target = context.resolve(folder);
  const found = await countUnrelatedEntries(target).catch((error: unknown) => {
    throw new UnreadableError(context.translate('cli.noFolder', { path: folder, reason: reasonOf(error) }));
  });
  if (found > 0) throw new UnreadableError(context.translate('cli.bundle.notEmpty', { folder, found }));
  return target;
}

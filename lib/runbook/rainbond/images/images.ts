import { type BundleImage, isForHost } from '../../bundle-images';
import { imageImport } from '../../image-import';
import { unpinStep } from '../../image-pins';
import type { Step } from '../../runbook';
import { step } from '../../step';
import type { RainbondNode, RainbondTarget } from '../target';

const action = 'rainbond-images';

const imagesFor = ({ bundledImages }: RainbondTarget, { images }: RainbondNode): BundleImage[] =>
  images ? bundledImages.filter((image) => isForHost(image, images.architecture)) : [];

/** Imports Rainbond's bundled images into a node's containerd. Null if there are none or no step runs on the node. */
export function rainbondImages(target: RainbondTarget, node: RainbondNode): Step | null {
  const images = imagesFor(target, node);
  if (!node.images || images.length === 0) return null;
  const { zstd, ctr, after } = node.images;
  const parts = imageImport(action, images, { zstd, ctr, pin: target.plan.kubernetes.pinImages });
  return step({
    ...parts,
    action,
    host: node.name,
    phase: 'rainbond',
    needs: after,
    deadlineSeconds: { act: 1800 },
    estimateSeconds: Math.max(2, parts.estimateSeconds),
  });
}

/** Unpins replaced Rainbond images after an upgrade. */
export function unpinRainbondImages(target: RainbondTarget, needs: string[]): Step[] {
  if (!target.plan.kubernetes.pinImages) return [];
  return target.nodes.flatMap((node) => {
    const current = imagesFor(target, node).flatMap(({ tags }) => tags);
    if (!node.images || current.length === 0) return [];
    return [{ ...unpinStep(node.name, node.images.ctr, current, needs), phase: 'proof' }];
  });
}

/** Returns the IDs of the steps that import Rainbond's images on all eligible nodes. */
export function imageStepIds(target: RainbondTarget): string[] {
  return target.nodes.flatMap((node) => (imagesFor(target, node).length > 0 ? [`${action}/${node.name}`] : []));
}

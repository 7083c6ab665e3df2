/** Smaller differences are drift. */
const smallestStepMs = 2_000;

/** The returned function gives the milliseconds by which the system clock was set since its previous call, or 0. */
export function clockStepDetector(): () => number {
  const readOffset = () => Math.round(Date.now() - performance.now());
  let offset = readOffset();
  return () => {
    const step = readOffset() - offset;
    offset += step;
    return Math.abs(step) < smallestStepMs ? 0 : step;
  };
}

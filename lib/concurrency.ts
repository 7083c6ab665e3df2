/** Processes the items in order, with at most `atOnce` running concurrently. After a failure, it starts no more and waits for the rest. */
export async function forEachWithConcurrency<T>(
  items: T[],
  atOnce: number,
  work: (item: T) => Promise<void>,
): Promise<void> {
  const waiting = items.values();
  const errors: unknown[] = [];
  await Promise.all(
    Array.from({ length: atOnce }, async () => {
      for (const item of waiting) if (errors.length === 0) await work(item).catch((error) => errors.push(error));
    }),
  );
  if (errors.length > 0) throw errors[0];
}

/** Merges non-empty queues in random order, but keeps the order within each. Calls `random` once per item. */
export function interleave<T>(queues: readonly (readonly T[])[], random: () => number): T[] {
  const count = queues.length;
  // A Fenwick tree, which finds the nth non-empty queue in O(log n) time.
  const nonEmptyQueueTree = [0];
  const taken: number[] = [];
  for (let i = 1; i <= count; i++) {
    nonEmptyQueueTree.push(i & -i);
    taken.push(0);
  }
  const firstStride = 1 << (31 - Math.clz32(count));
  const merged: T[] = [];
  for (let left = count; left > 0; ) {
    let skip = Math.floor(random() * left);
    let at = 0;
    for (let stride = firstStride; stride > 0; stride >>= 1) {
      if (at + stride > count) continue;
      const within = nonEmptyQueueTree[at + stride] as number;
      if (within > skip) continue;
      skip -= within;
      at += stride;
    }
    const queue = queues[at] as readonly T[];
    const next = taken[at] as number;
    merged.push(queue[next] as T);
    taken[at] = next + 1;
    if (next + 1 < queue.length) continue;
    left--;
    for (let i = at + 1; i <= count; i += i & -i) nonEmptyQueueTree[i] = (nonEmptyQueueTree[i] as number) - 1;
  }
  return merged;
}

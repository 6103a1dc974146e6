const shardCount = 64;

/** An immutable map. An update copies only one small shard, so it stays cheap with thousands of znodes. */
export class ShardedMap<V> {
  static readonly empty: ShardedMap<never> = new ShardedMap<never>(
    Array.from({ length: shardCount }, () => new Map<string, never>()),
    0,
  );

  readonly #shards: readonly ReadonlyMap<string, V>[];
  readonly size: number;

  private constructor(parts: readonly ReadonlyMap<string, V>[], size: number) {
    this.#shards = parts;
    this.size = size;
  }

  get(key: string): V | undefined {
    return this.#shards[shardOf(key)]?.get(key);
  }

  with(key: string, value: V): ShardedMap<V> {
    const part = new Map(this.#shards[shardOf(key)]);
    const size = part.has(key) ? this.size : this.size + 1;
    return new ShardedMap(this.#shards.with(shardOf(key), part.set(key, value)), size);
  }

  without(key: string): ShardedMap<V> {
    if (this.get(key) === undefined) return this;
    const part = new Map(this.#shards[shardOf(key)]);
    part.delete(key);
    return new ShardedMap(this.#shards.with(shardOf(key), part), this.size - 1);
  }

  *entries(): Generator<[string, V]> {
    for (const part of this.#shards) if (part.size > 0) yield* part;
  }

  *values(): Generator<V> {
    for (const part of this.#shards) if (part.size > 0) yield* part.values();
  }
}

function shardOf(key: string): number {
  let hash = 0;
  for (let at = 0; at < key.length; at++) hash = (hash * 31 + key.charCodeAt(at)) | 0;
  return hash & (shardCount - 1);
}

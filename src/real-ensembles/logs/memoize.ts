const maxEntries = 1000;
const maxKeyLength = 1000;

/** Caches the results of a string function. Logs repeat the same names, addresses and exceptions many times. */
export function memoize<T>(compute: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => {
    const cached = cache.get(text);
    if (cached !== undefined) return cached;
    const result = compute(text);
    if (cache.size === maxEntries) cache.clear();
    if (text.length <= maxKeyLength) cache.set(text, result);
    return result;
  };
}

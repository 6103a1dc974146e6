const maxEntries = 1000;
const maxKeyLength = 1000;

/** Caches the results of a string function. Logs repeat the same names, addresses and exceptions many times. */
export function memoize<T>(of: (text: string) => T): (text: string) => T {
  const known = new Map<string, T>();
  return (text) => {
    const before = known.get(text);
    if (before !== undefined) return before;
    const made = of(text);
    if (known.size === maxEntries) known.clear();
    if (text.length <= maxKeyLength) known.set(text, made);
    return made;
  };
}

/** So many texts are remembered at a time, and none that is longer. */
const most = 1000;
const longest = 1000;

/** The same function of a text, which works each result out once: in a log the same names, addresses and exceptions come again and again. */
export function memoize<T>(of: (text: string) => T): (text: string) => T {
  const known = new Map<string, T>();
  return (text) => {
    const before = known.get(text);
    if (before !== undefined) return before;
    const made = of(text);
    if (known.size === most) known.clear();
    if (text.length <= longest) known.set(text, made);
    return made;
  };
}

/**
 * Of lists and objects, in JSON and YAML. JSON.stringify and every recursive reader overflow the stack on deep values.
 */
export const maxDepth = 64;

export function isJsonTooDeep(text: string): boolean {
  if (countBrackets(text, "{") + countBrackets(text, "[") <= maxDepth) return false;
  let depth = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const char = text[at];
    if (char === '"') isInString = !isInString;
    else if (isInString) at += char === "\\" ? 1 : 0;
    else if (char === "]" || char === "}") depth--;
    else if ((char === "[" || char === "{") && ++depth > maxDepth) return true;
  }
  return false;
}

/** Stops once the count exceeds `maxDepth`. */
function countBrackets(text: string, bracket: string): number {
  let count = 0;
  for (let at = text.indexOf(bracket); at >= 0 && count <= maxDepth; at = text.indexOf(bracket, at + 1)) count++;
  return count;
}

/** Returns undefined if the text is not JSON or is too deep. */
export function parseShallowJson(text: string): unknown {
  try {
    return isJsonTooDeep(text) ? undefined : JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** A value that contains itself is too deep. An object that is referenced several times is measured only once. */
export function isValueTooDeep(value: unknown): boolean {
  const heights = new Map<object, number>();
  const measure = (part: unknown, depth: number): number => {
    if (typeof part !== "object" || part === null) return 0;
    if (depth >= maxDepth) return Number.POSITIVE_INFINITY;
    let height = heights.get(part);
    if (height === undefined) {
      height = 1 + Object.values(part).reduce<number>((max, item) => Math.max(max, measure(item, depth + 1)), 0);
      heights.set(part, height);
    }
    return height;
  };
  return measure(value, 0) > maxDepth;
}

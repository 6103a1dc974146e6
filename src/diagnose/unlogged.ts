/** ZooKeeper's own layout, and the frames of exceptions. */
const logged = [" - INFO  [", " - WARN  [", " - DEBUG [", " - TRACE [", "\tat "];
/** A list of members may go on below it, without being a configuration. */
const listed = /\bserver\.\d+=/;

/**
 * The text with an empty line for each that a server logged: these are most of a long one, and what stands beside them is not
 * sought there. The others keep their numbers.
 */
export function blankOutLogLines(text: string): string {
  let rest = "";
  let kept = 0;
  for (let start = 0; start < text.length; ) {
    const next = text.indexOf("\n", start);
    const end = next < 0 ? text.length : next;
    const line = text.slice(start, end);
    if (logged.some((mark) => line.includes(mark)) && !listed.test(line)) {
      rest += text.slice(kept, start);
      kept = end;
    }
    start = end + 1;
  }
  return kept === 0 ? text : rest + text.slice(kept);
}

/**
 * Transforms a log line by line.
 *
 * @param chunks the input; each is consumed before the next is requested, and an empty one signals idle input
 * @param take returns the output for a line, including any line breaks; lines have one character per byte
 * @param held returns any output that `take` is still holding back at the end of the log
 */
export async function* mapLines(
  chunks: AsyncIterable<Uint8Array>,
  take: (line: string) => string,
  held: () => string,
): AsyncGenerator<Uint8Array> {
  let rest = "";
  for await (const chunk of chunks) {
    const lines = (rest + Buffer.from(chunk).toString("latin1")).split("\n");
    rest = lines.pop() ?? "";
    const text = lines.map(take).join("");
    if (text !== "" || chunk.length === 0) yield Buffer.from(text, "latin1");
  }
  const last = (rest === "" ? "" : take(rest).replace(/\n$/, "")) + held();
  if (last !== "") yield Buffer.from(last, "latin1");
}

/**
 * A log with each line made into something else.
 *
 * @param pieces the log; each piece is used before the next is asked for. An empty one says that nothing more comes for now
 * @param take what becomes of a line, its line break included where there is to be one; lines have a character for each byte
 * @param held what `take` has not given back yet, when all lines were taken
 */
export async function* mapLines(
  pieces: AsyncIterable<Uint8Array>,
  take: (line: string) => string,
  held: () => string,
): AsyncGenerator<Uint8Array> {
  let rest = "";
  for await (const piece of pieces) {
    const lines = (rest + Buffer.from(piece).toString("latin1")).split("\n");
    rest = lines.pop() ?? "";
    const text = lines.map(take).join("");
    if (text !== "" || piece.length === 0) yield Buffer.from(text, "latin1");
  }
  const last = (rest === "" ? "" : take(rest).replace(/\n$/, "")) + held();
  if (last !== "") yield Buffer.from(last, "latin1");
}

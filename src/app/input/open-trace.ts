import { addFileToError } from "../../errors/trace-error.ts";
import type { Source } from "../../protocols/api/protocol-service.ts";
import { extractJsonLines, stripPasteArtifacts } from "../../text/pasted-text.ts";
import { isHeader } from "../../trace/format/protocol-events.ts";
import type { Gap } from "../../trace/read/missing-lines.ts";

/** As much of a text as tells a trace from a cluster description, in UTF-16 units. */
const headLength = 4096;
/**
 * A top-level object whose fields up to `type` hold nothing nested, or one that begins with `cluster`, as sorted fields do: no
 * description has either field.
 */
const looksLikeTrace =
  /^\s*(?:\[\s*)?\{\s*(?:"cluster"\s*:|(?:"[^"]*"\s*:\s*(?:"[^"]*"|[^"{}[\],]*)\s*,\s*)*"type"\s*:)/;

/** Whether a text begins as a trace does. */
export function startsLikeTrace(head: string): boolean {
  return looksLikeTrace.test(extractJsonLines(stripPasteArtifacts(head.replace(/^\uFEFF/, ""))));
}

/** A text that comes in pieces, after a look at its beginning: is it a trace, or else a description? */
export async function detectTrace(
  chunks: AsyncIterator<string>,
): Promise<{ readonly isTrace: boolean; readonly text: AsyncIterable<string> }> {
  let head = "";
  while (head.trimStart().length < headLength) {
    const next = await chunks.next();
    if (next.done) break;
    head += next.value;
  }
  return {
    isTrace: startsLikeTrace(head),
    text: joined(head, chunks),
  };
}

/**
 * Reads as much of a trace as says what protocol it is of.
 *
 * @param name for messages
 * @param brief whether single notifications do not matter
 * @param onGap is told, behind the last line, that lines are missing between others
 * @throws InputError when it is no trace
 */
export async function openTrace(
  name: string,
  text: AsyncIterable<string>,
  brief: boolean,
  onGap: (gap: Gap) => void,
): Promise<Source> {
  // Loaded only here: what validates a trace takes its time to set up.
  const [{ readTraceInBatches }, { watchForGaps }, { eventSchemas }] = await Promise.all([
    import("../../trace/read/read-trace.ts"),
    import("../../trace/read/missing-lines.ts"),
    import("../protocols/event-schemas.ts"),
  ]);
  const unwanted = brief ? new Set(["send", "receive"]) : undefined;
  const batches = watchForGaps(readTraceInBatches(text, unwanted, eventSchemas), onGap);
  try {
    for (let next = await batches.next(); !next.done; next = await batches.next()) {
      const [first] = next.value;
      if (!first || !isHeader(first.line)) continue;
      return { kind: "trace", name, protocol: first.line.protocol, lines: joined(next.value, batches) };
    }
  } catch (error) {
    throw addFileToError(name, error);
  }
  throw new Error("a trace was read to its end without a header");
}

async function* joined<T>(head: T, rest: AsyncIterator<T>): AsyncGenerator<T> {
  try {
    yield head;
    for (let next = await rest.next(); !next.done; next = await rest.next()) yield next.value;
  } finally {
    // Who reads no further lets go of the file.
    await rest.return?.();
  }
}

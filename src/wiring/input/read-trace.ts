import { addFileToError } from "../../core/errors/input-error.ts";
import type { AnyLine, AnyResult } from "../../core/trace/format/protocol-events.ts";
import { isResult } from "../../core/trace/format/protocol-events.ts";
import type { ProtocolService } from "../explain.ts";
import { loadProtocol } from "../protocols/load-protocol.ts";
import type { Context } from "./caller.ts";
import { readInputChunks } from "./load-scenario.ts";
import { openTrace } from "./open-trace.ts";

interface TraceConsumer {
  line(line: AnyLine): void;
}

/** Passes each line to a consumer, and returns the last one. */
export async function readTraceFile(
  file: string,
  { io, notify }: Context,
  createConsumer: (protocol: ProtocolService) => Promise<TraceConsumer>,
): Promise<AnyResult> {
  let result: AnyResult | undefined;
  try {
    const source = await openTrace(file, readInputChunks(file, io), false, (gap) => notify({ kind: "trace-gap", gap }));
    const consumer = await createConsumer(await loadProtocol(source.protocol));
    for await (const batch of source.lines) {
      for (const { line } of batch) {
        consumer.line(line);
        if (isResult(line)) result = line;
      }
    }
  } catch (error) {
    throw addFileToError(file, error);
  }
  if (!result) throw new Error("a trace was read to its end without a result");
  return result;
}

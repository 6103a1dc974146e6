/** Helpers that create traces and read them back. */

import { TraceError } from "../../../src/core/errors/input-error.ts";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import { encodeLine } from "../../../src/core/trace/format/encode-as-ndjson.ts";
import type { TraceLine } from "../../../src/core/trace/format/events.ts";
import { readTrace } from "../../../src/library/traces.ts";
import { readScenario } from "../../../src/wiring/protocols/parse-scenario.ts";

/** Simulates a scenario and returns the lines of its trace as objects. */
export async function linesOf(description: object): Promise<TraceLine[]> {
  const cluster = await readScenario(JSON.stringify(description), "cluster.json");
  const lines: TraceLine[] = [traceHeader(cluster)];
  const result = simulate(cluster, (event) => lines.push(event));
  return [...lines, result];
}

export function ndjson(lines: readonly TraceLine[]): string {
  return lines.map(encodeLine).join("");
}

export async function read(...chunks: string[]): Promise<TraceLine[]> {
  const lines: TraceLine[] = [];
  for await (const line of readTrace(chunks)) lines.push(line);
  return lines;
}

/** Reads a trace and returns its error in the form `3:vote.zxid: message`, or an empty string if it is valid. */
export async function readTraceError(text: string): Promise<string> {
  try {
    await read(text);
  } catch (error) {
    if (error instanceof TraceError) return `${error.line}:${error.path}: ${error.message}`;
    throw error;
  }
  return "";
}

/** A small scenario whose trace has a line of nearly every type. */
export const sampleScenario = {
  title: "Leader 3 and server 5 fail",
  servers: [8, 8, 8, 7, 7].map((zxid, index) => ({ sid: index + 1, zxid })),
  leader: 3,
  steps: [{ fail: [3, 5] }, { write: 2 }, { fail: [1], for: 2900 }],
};

/**
 * The traces on which the output is checked: seeded random simulations, and logs of real servers, both complete and
 * shortened.
 */

import type { TraceEvent, TraceLine } from "../../../src/core/trace/format/events.ts";
import type { ZooKeeperView } from "../../../src/core/trace/trace-view.ts";
import { TraceView } from "../../../src/core/trace/trace-view.ts";
import { readScenario } from "../../../src/wiring/protocols/parse-scenario.ts";
import { configOf, type Logs, logsOf, recorded } from "../../real-ensembles/replay/support/trace-logs.ts";
import { linesOf } from "../explain/build-trace.ts";
import { createRandom } from "./scenarios.ts";

/** The seeds to try. `REFEREE_RUNS=5000` tries more. */
export const seeds = Array.from({ length: Number(process.env["REFEREE_RUNS"] ?? 300) }, (_, at) => at + 1);

export async function simulateScenario(scenario: object): Promise<TraceLine[]> {
  return linesOf(await readScenario(JSON.stringify(scenario), "scenario.json"));
}

export interface LogSet {
  readonly name: string;
  readonly logs: Logs;
  /** The text of a zoo.cfg, if the recording has one with members. */
  readonly config: string | undefined;
}

/** Returns a recording, its last 200 lines, and three versions in which some logs lack their start. */
export function listShortenedVersions(name: string): LogSet[] {
  const [whole, config] = [logsOf(name), configOf(name)];
  const draw = createRandom(recorded.indexOf(name) + 1);
  const cut = (label: string, dropped: (lines: number, file: number) => number): LogSet => {
    const files = Object.entries(whole).map(([file, text], at) => {
      const lines = text.split("\n");
      return [file, lines.slice(dropped(lines.length, at)).join("\n")];
    });
    return { name: `${name}, ${label}`, logs: Object.fromEntries(files), config };
  };
  return [
    cut("whole", () => 0),
    cut("last 200 lines", (lines) => Math.max(0, lines - 200)),
    cut("odd logs cut", (lines, file) => (file % 2 === 0 ? draw(lines) : 0)),
    cut("even logs cut", (lines, file) => (file % 2 === 1 ? draw(lines) : 0)),
    cut("all logs cut", (lines) => draw(lines)),
  ];
}

/**
 * Returns a trace view as the program builds it, with the original line numbers. `keepsReceived` keeps `receive`
 * events, as only the web page does.
 */
export function viewOfLines(lines: readonly TraceLine[], keepsReceived = false): ZooKeeperView {
  const [header, result] = [lines[0], lines.at(-1)];
  if (header?.type !== "trace" || result?.type !== "result") throw new Error("the trace is incomplete");
  const skipped = ["trace", "result", "send", "timeout", ...(keepsReceived ? [] : ["receive"])];
  const kept = lines.flatMap((event, at) => (skipped.includes(event.type) ? [] : [{ event, line: at + 1 }]));
  const events = kept.map(({ event }) => event as TraceEvent);
  return new TraceView(
    { header, events, result },
    kept.map(({ line }) => line),
  );
}

import type { Block } from "../../../src/core/render/document.ts";
import type { ElectionTable } from "../../../src/core/render/election-table/table.ts";
import type { ProtocolTrace } from "../../../src/core/trace/format/protocol-events.ts";

/** A server's state at the end of a run, as the last row of the election table must show it. */
type FinalState = "leads" | "down" | "paused" | "other";

/**
 * Reads each server's final state from the last row of the election table that has cells: leading, not running, paused,
 * or anything else.
 */
export function readLastRowStates(blocks: readonly Block[], leads: RegExp): Map<string, FinalState> {
  const electionTable = blocks.find(
    (block): block is Block & { readonly electionTable: ElectionTable } => block.kind === "election-table",
  )?.electionTable;
  if (!electionTable) throw new Error("there is no election table");
  const last = electionTable.rows.findLast(({ cells }) => cells.length > 0);
  return new Map(
    electionTable.columns.map((name, column): [string, FinalState] => {
      const text = last?.cells[column]?.text ?? "";
      if (leads.test(text)) return [name, "leads"];
      if (text === "paused") return [name, "paused"];
      return [name, ["down", "off", "stopped"].includes(text) ? "down" : "other"];
    }),
  );
}

/**
 * Returns each server's true final state, from the trace's result line. Which servers are paused is taken from the
 * scenario steps.
 */
export function readResultStates({ events, result }: ProtocolTrace): Map<string, FinalState> {
  const paused = new Set<unknown>();
  for (const event of events) {
    if (event.type !== "step" || !("action" in event)) continue;
    const { pause, resume, fail } = event.action as Record<string, unknown[] | undefined>;
    for (const sid of pause ?? []) paused.add(sid);
    for (const sid of [...(resume ?? []), ...(fail ?? [])]) paused.delete(sid);
  }
  const sorted = [...(result?.servers ?? [])].sort((a, b) => a.sid - b.sid);
  return new Map(
    sorted.map(({ sid, state }): [string, FinalState] => {
      if (state === "DOWN") return [`S${sid}`, "down"];
      if (paused.has(sid)) return [`S${sid}`, "paused"];
      return [`S${sid}`, state === "LEADING" ? "leads" : "other"];
    }),
  );
}

import type { ElectionTableCell } from "../../../../render/election-table/table.ts";
import type { Occurrence } from "../../../../trace/leaderships.ts";
import type { Range } from "../../../../trace/trace-view.ts";
import type { ProtocolRow } from "../../../step-rows.ts";
import type { PingRoundEvent } from "../../algorithm/events.ts";
import type { ZenElectionTableMessages } from "../../election-table.en.ts";
import { listZenEvents, type ZenTrace } from "../../explain/events-to-explanation-entries.ts";

/** Each node chooses on its own timer. Choices that are less than this far apart count as one attempt. */
const sameAttemptMs = 1_000;

type Ping = Occurrence<PingRoundEvent & { readonly t: number }>;

/** One row per attempt. Consecutive identical attempts share a row. */
export function buildAttemptRows(
  trace: ZenTrace,
  range: Range,
  eligible: number,
  words: ZenElectionTableMessages,
  check: string,
): ProtocolRow[] {
  const attempts: Ping[][] = [];
  for (const one of listZenEvents(trace, range)) {
    // Joining an existing master is not an election attempt.
    if (one.event.type !== "pinged" || one.event.why === "named") continue;
    const ping = one as Ping;
    const last = attempts.at(-1);
    const isSame =
      last &&
      ping.event.t - (last[0]?.event.t ?? 0) < sameAttemptMs &&
      last.every(({ event }) => event.sid !== ping.event.sid);
    if (isSame) last.push(ping);
    else attempts.push([ping]);
  }
  const rows: (ProtocolRow & { readonly looks: string; readonly first: number })[] = [];
  attempts.forEach((pings, at) => {
    const row = rowOf(pings, at + 1, eligible, words, check);
    const before = rows.at(-1);
    if (before?.looks !== row.looks) rows.push(row);
    else rows[rows.length - 1] = { ...before, label: words.attempts(before.first, at + 1) };
  });
  return rows;
}

export function describeChoice({ chosen }: Pick<PingRoundEvent, "chosen">, words: ZenElectionTableMessages): string {
  return chosen === null ? words.nobody : words.chooses(chosen);
}

function rowOf(
  pings: readonly Ping[],
  number: number,
  eligible: number,
  words: ZenElectionTableMessages,
  check: string,
) {
  const cells = new Map(
    pings.map(({ event }): [number, ElectionTableCell] => {
      return [event.sid, { text: describeChoice(event, words) }];
    }),
  );
  const maxNodesSeen = Math.max(...pings.map(({ event }) => event.sees.length));
  const decides = pings.some(({ event }) => event.sees.length >= event.need);
  return {
    index: pings[0]?.index ?? 0,
    label: words.attempts(number, number),
    cells,
    count: words.count(maxNodesSeen, eligible, decides ? check : undefined),
    decides,
    first: number,
    looks: JSON.stringify([[...cells].sort(([a], [b]) => a - b), maxNodesSeen]),
  };
}

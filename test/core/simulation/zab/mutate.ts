/** Generates copies of a trace that each have one error in their Zab events. */
import type {
  PhaseEvent,
  ResultEvent,
  TraceEvent,
  TraceLine,
  ZxidRange,
} from "../../../../src/core/trace/format/events.ts";

interface Mutated {
  /** A description of the change to the trace, for the message of a failing test. */
  readonly what: string;
  readonly lines: readonly TraceLine[];
}

const zabEventTypes = new Set<string>(["phase", "epoch", "refuse", "propose", "logged", "commit"]);

export function mutateTrace(lines: readonly TraceLine[]): Mutated[] {
  return lines.flatMap((line, at): Mutated[] => {
    const place = (change: string) => `${change}: ${text(line)}`;
    const put = (change: string, ...instead: TraceLine[]) => ({
      what: place(change),
      lines: lines.toSpliced(at, 1, ...instead),
    });
    if (line.type === "result") return mutateResult(line).map(([change, other]) => put(change, other));
    if (!zabEventTypes.has(line.type)) return [];
    const event = line as ZabEvent;
    return [
      ...(isRepeatedOnNextLine(lines, at) ? [] : [put("left out")]),
      put("told twice", event, event),
      ...mutateFields(event).map(([change, other]) => put(change, other)),
      ...moveEarlier(lines, at).map((swapped) => ({ what: place("told sooner"), lines: swapped })),
    ];
  });
}

type ZabEvent = Extract<TraceEvent, { type: "phase" | "epoch" | "refuse" | "propose" | "logged" | "commit" }>;
type Change = readonly [what: string, event: TraceLine];

/**
 * Returns altered copies of a Zab event: each number increased and decreased by one, and other fields given different
 * values.
 */
function mutateFields(event: ZabEvent): Change[] {
  if (event.type === "phase") return mutatePhase(event);
  const changes: Change[] = [];
  for (const field of ["sid", "leader", "epoch", "was", "count", "zxid", "currentEpoch", "from"] as const) {
    const value = (event as unknown as Record<string, unknown>)[field];
    for (const [sign, other] of neighbours(value)) changes.push([`${field} ${sign}`, { ...event, [field]: other }]);
  }
  if (event.type === "epoch") {
    const file = event.file === "acceptedEpoch" ? "currentEpoch" : "acceptedEpoch";
    changes.push(["the other file", { ...event, file }]);
    for (const [at, one] of (event.heard ?? []).entries()) {
      const heard = event.heard ?? [];
      changes.push([`heard ${one.sid} more`, { ...event, heard: heard.with(at, { ...one, epoch: one.epoch + 1 }) }]);
    }
    if (event.heard) changes.push(["heard one", { ...event, heard: event.heard.slice(0, 1) }]);
  }
  if (event.type === "commit") {
    changes.push(["no quorum", { ...event, servers: event.servers.filter((sid) => sid === event.sid) }]);
    changes.push(["not the leader", { ...event, servers: event.servers.filter((sid) => sid !== event.sid) }]);
    changes.push(["one more", { ...event, servers: [...event.servers, 99] }]);
  }
  return changes;
}

function mutatePhase(event: PhaseEvent): Change[] {
  const { detail } = event;
  const changed = (what: string, change: object): Change => [what, { ...event, detail: { ...detail, ...change } }];
  const changes: Change[] = [];
  for (const field of ["leader", "epoch", "zxid", "from"] as const) {
    for (const [sign, other] of neighbours(detail[field]))
      changes.push(changed(`${field} ${sign}`, { [field]: other }));
  }
  for (const phase of ["discovery", "synchronization", "broadcast"] as const) {
    if (phase !== event.phase) changes.push([`as ${phase}`, { ...event, phase }]);
  }
  const { mode, why, discarded = [], received = [] } = detail;
  if (!mode) return changes;
  for (const other of ["DIFF", "TRUNC", "SNAP"] as const)
    if (other !== mode) changes.push(changed(other, { mode: other }));
  for (const other of [
    "same",
    "behind",
    "new-epoch",
    "ahead",
    "diverged",
    "other-epoch",
    "too-far",
    "unknown",
  ] as const) {
    if (other !== why) changes.push(changed(other, { why: other }));
  }
  changes.push(changed("drops more", { discarded: [...discarded, [1n, 1n] satisfies ZxidRange] }));
  changes.push(changed("gets more", { received: [...received, [1n, 1n] satisfies ZxidRange] }));
  if (discarded.length > 0) changes.push(changed("drops nothing", { discarded: [] }));
  if (received.length > 0) changes.push(changed("gets nothing", { received: [] }));
  return changes;
}

function neighbours(value: unknown): (readonly [string, unknown])[] {
  if (typeof value === "bigint")
    return value > 0n
      ? [
          ["more", value + 1n],
          ["less", value - 1n],
        ]
      : [["more", value + 1n]];
  if (typeof value === "number")
    return value > 0
      ? [
          ["more", value + 1],
          ["less", value - 1],
        ]
      : [["more", value + 1]];
  return [];
}

function mutateResult(result: ResultEvent): Change[] {
  return result.servers.flatMap((server, at) =>
    (["lastZxid", "acceptedEpoch", "currentEpoch"] as const).flatMap((field) =>
      neighbours(server[field]).map(([sign, other]): Change => {
        const servers = result.servers.with(at, { ...server, [field]: other });
        return [`${field} of ${server.sid} ${sign}`, { ...result, servers }];
      }),
    ),
  );
}

/**
 * Returns a copy of the trace in which the event at index `at` is moved before the same server's previous Zab event.
 */
function moveEarlier(lines: readonly TraceLine[], at: number): TraceLine[][] {
  const event = lines[at] as ZabEvent;
  const before = lines.findLastIndex(
    (line, index) => index < at && zabEventTypes.has(line.type) && "sid" in line && line.sid === event.sid,
  );
  if (before < 0) return [];
  return [lines.toSpliced(at, 1).toSpliced(before, 0, event)];
}

/** Whether the next trace line is identical to this one, so that removing one of them cannot be detected. */
function isRepeatedOnNextLine(lines: readonly TraceLine[], at: number): boolean {
  return text(lines[at]) === text(lines[at + 1]);
}

function text(line: TraceLine | undefined): string {
  return JSON.stringify(line, (_, value: unknown) => (typeof value === "bigint" ? `0x${value.toString(16)}` : value));
}

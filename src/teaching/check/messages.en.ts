import { formatThousands } from "../../core/messages/format-numbers.ts";
import { anyServer, list, plural, servers } from "../../core/messages/grammar.en.ts";
import type { CheckBounds, PropertyName } from "./result-types.ts";

const count = (n: number, noun: string) => `${formatThousands(n)} ${noun}${n === 1 ? "" : "s"}`;

function describeDelays({ wait, slow }: CheckBounds): string {
  if (slow !== undefined)
    return `at most ${plural(slow, "connection is", "connections are")} slow, and the others deliver promptly, in a fixed order`;
  return {
    any: "any message delay",
    own: "a server keeps waiting for votes while a message is on its way to it",
    all: "all servers keep waiting for votes while any message is on its way",
  }[wait];
}

function describeFaults({ faults: { loss, timeout, crash } }: CheckBounds): string {
  const allowed = [
    ...(loss > 0 ? [plural(loss, "lost message")] : []),
    ...(timeout > 0 ? [plural(timeout, "timeout")] : []),
    ...(crash > 0 ? [plural(crash, "crash", "crashes")] : []),
  ];
  return allowed.length === 0 ? "no faults" : `at most ${list(allowed)}`;
}

/** `step` is undefined if the scenario has only one step. */
function describePlace(voters: readonly number[], step: number | undefined): string {
  return `${step === undefined ? "" : ` in step ${step}`}${voters.length === 0 ? "" : ` among ${servers(voters)}`}`;
}

export const messages = {
  election: (voters: readonly number[], step: number | undefined) => `Election${describePlace(voters, step)}:`,
  winners: (sids: readonly number[], complete: boolean): string => {
    if (!complete)
      return sids.length === 0
        ? "no winner was found."
        : `${anyServer(sids)} can win. Other servers may also be able to win.`;
    return sids.length === 1 ? `only S${sids[0]} can win, under the assumptions below.` : `${anyServer(sids)} can win.`;
  },
  noWinner: (voters: readonly number[], step: number | undefined) =>
    `No server can win the election${describePlace(voters, step)}, under the assumptions below.`,
  searched: (states: number) => `Searched all ${count(states, "election state")}.`,
  stopped: (states: number, depth: number) =>
    `Incomplete: the search stopped after ${count(states, "state")}, at a depth of ${count(depth, "move")}.`,
  walked: (walks: number, seed: number) =>
    `Incomplete: the search tried only ${count(walks, "random message order")} (seed ${seed}).`,
  bounds: (bounds: CheckBounds) => `Assumptions: ${describeDelays(bounds)}; ${describeFaults(bounds)}.`,
  scope: "This covers one election's vote, and not the synchronization after it.",
  /** Replaces `scope`. The default report must fit on 24 rows, so this has at most two. */
  knownBehaviour:
    "This is known behaviour of ZooKeeper's election. An elected server cannot commit until a quorum accepts its epoch (not searched here; see simulate two-elected).",
  wipedDisk: "A wiped server has forgotten which epochs it accepted, so the synchronization may not make this safe.",
  ignoresNetwork: "In this election, the assumptions replace the scenario's latency and message loss.",
  ignoresOption: (option: string, step: number) =>
    `note: ${option} has no effect on the election that check searches${step > 1 ? `, only on the steps before step ${step}` : ""}`,

  verdicts: { violated: "VIOLATED", holds: "holds under assumptions", unknown: "no violation found" },
  properties: {
    agreement: "all servers choose the same leader",
    "one-leader": "at most one new leader exists at a time",
    "best-vote": "the leader has the newest data in a quorum",
  } satisfies Record<PropertyName, string>,

  run: (property: PropertyName, moves: number, isShortest: boolean) =>
    `${property} fails in ${count(moves, "move")}${isShortest ? "" : " (a shorter example may exist)"}:`,
  lost: (from: number, to: number) => `A vote from S${from} to S${to} is lost.`,
  late: (from: readonly number[], to: number, better: number) =>
    from.length === 1
      ? `S${to} learns too late that S${from[0]} votes for S${better}.`
      : `S${to} learns too late that ${servers(from)} vote for S${better}.`,
  decidesEarly: (sid: number, better: number) => `S${sid} decides before it gets any vote for S${better}.`,
  /** Labels a row of votes that is not one round. */
  later: "later",
  /** `changed` is undefined if changed votes are bold. */
  marks: (changed: string | undefined, quorum: string) =>
    `${changed ?? "Bold"} marks a change, and ${quorum} a quorum.`,
  risksData: "Too many servers have newer data than the leader, so the leader may lack committed writes.",
  traceHint: (command: string) => `For the whole run, add: ${command}`,
  slowHint:
    "A property may still fail with more slow connections. To look for such a case in random message orders, try --walks 100000.",
  incompleteHint: "To search further, raise --states, or try --slow 2 or --walks 100000.",

  noCounterexample: (property: PropertyName) => `the search found no violation of the ${property} property.`,
  searching: (states: number, depth: number, megabytes: number) =>
    `${count(states, "state")}, depth ${depth}, ${megabytes} MB`,
  walking: (done: number, of: number) => `${formatThousands(done)} of ${count(of, "random order")}`,
};

export type CheckMessages = typeof messages;

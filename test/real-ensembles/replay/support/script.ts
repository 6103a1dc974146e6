/** Replays a few log records that a test lists. No text is parsed, so a case is cheap, and has exactly these records. */
import type {
  Header,
  PeerState,
  ResultEvent,
  TraceEvent,
  TraceLine,
} from "../../../../src/core/trace/format/events.ts";
import type { Member } from "../../../../src/real-ensembles/logs/membership/members.ts";
import type { MemberChange } from "../../../../src/real-ensembles/logs/membership/reconfiguration-history.ts";
import type { Entry, LoggedVote } from "../../../../src/real-ensembles/logs/records.ts";
import type { TimedRecord } from "../../../../src/real-ensembles/logs/server-states/timed-record.ts";
import { ReplayCounters } from "../../../../src/real-ensembles/replay/counters.ts";
import { ElectionFinder, type ElectionListener } from "../../../../src/real-ensembles/replay/find-elections.ts";
import type { EnsembleInfo } from "../../../../src/real-ensembles/replay/log-trace.ts";
import { AllElections } from "../../../../src/real-ensembles/replay/select-elections.ts";

type EntryOf<Kind> = Extract<Entry, { kind: Kind }>;
export type VoteDetails = Partial<
  LoggedVote & Pick<EntryOf<"notification">, "state" | "myState" | "release" | "unversioned">
>;

interface Line extends Pick<TimedRecord, "processNumber" | "died"> {
  readonly sid: number;
  readonly entry: Entry;
  readonly cause?: string | undefined;
  readonly change?: Omit<MemberChange, "record" | "ms">;
}

/** A number sets the clock, in ms. Each line takes 1 ms. At "idle", live logs wait for more lines. */
export type Script = Line | number | "idle" | readonly Script[];

/** Writes the lines of one process. Unless a test says otherwise, all servers have the same data. */
function logOf(sid: number, processNumber = 0) {
  const logs = (entry: Entry, more?: Partial<Line>): Line => ({ sid, processNumber, entry, ...more });
  const is = (state: PeerState) => logs({ kind: "state", state });
  const hears = (from: number, leader: number | null, details: VoteDetails = {}) => {
    const { zxid = 0n, peerEpoch = 0, electionEpoch = 1, ...rest } = details;
    const vote = { leader, zxid, peerEpoch, electionEpoch };
    return logs({ kind: "notification", from, vote, state: "LOOKING", myState: "LOOKING", release: "3.6.0", ...rest });
  };
  const hearsReport = (from: number, leader: number, details?: VoteDetails) =>
    hears(from, leader, { state: from === leader ? "LEADING" : "FOLLOWING", ...details });
  const looks = (zxid: bigint | null = 0n) => logs({ kind: "look", zxid });
  const votes = (details?: VoteDetails) => [looks(details?.zxid), hears(sid, sid, details)];
  const adopts = (leader: number, details?: VoteDetails) => [
    hears(leader, leader, details),
    hears(sid, leader, details),
  ];
  return {
    logs,
    is,
    hears,
    hearsReport,
    looks,
    votes,
    adopts,
    starts: () => logs({ kind: "start" }),
    exits: () => logs({ kind: "exit", code: 1 }),
    timesOut: (next = 400) => logs({ kind: "timeout", next }),
    enters: (state: PeerState, phase: EntryOf<"phase">["phase"], mode: EntryOf<"phase">["mode"] = null) =>
      logs({ kind: "phase", state, phase, mode }),
    syncs: (zxid: bigint | null, mode: EntryOf<"sync">["mode"] = "DIFF") => logs({ kind: "sync", mode, zxid }),
    hasQuorum: (sids: number[], epoch = 1) => logs({ kind: "quorum", sids, zxid: BigInt(epoch) << 32n }),
    accepts: (learner: number, role: EntryOf<"learner">["role"] = null) =>
      logs({ kind: "learner", sid: learner, role }),
    leaves: (cause?: string) => logs({ kind: "left", role: "FOLLOWING", reason: "" }, { cause }),
    resigns: (reason: string) => logs({ kind: "left", role: "LEADING", reason }),
    seesCrash: (to: number) => logs({ kind: "broken", to }, { died: [to] }),
    reconfigures: (voters: number[], observers: number[] = [], isGuess = false) =>
      logs({ kind: "reconfigured" }, { change: { voters, observers, isGuess } }),
    elects: (leader: number, details?: VoteDetails) => [votes(details), adopts(leader, details), is("FOLLOWING")],
    winsWith: (voter: number, details?: VoteDetails) => [votes(details), hears(voter, sid, details), is("LEADING")],
    joins: (leader: number, follower: number, details?: VoteDetails) => [
      votes(),
      hearsReport(follower, leader, details),
      hearsReport(leader, leader, details),
      is("FOLLOWING"),
    ],
  };
}

export const S1 = logOf(1);
export const S2 = logOf(2);
export const S3 = logOf(3);
export const S4 = logOf(4);
/** Another process with the same myid. */
export const twinOf = (sid: number) => logOf(sid, 1);

/** The votes of the election after the first leader's term. */
export const second = { electionEpoch: 2, peerEpoch: 1 };
export const asFollower = { myState: "FOLLOWING" } as const;
export const asLeader = { myState: "LEADING" } as const;

/** An election in the logs of both servers. */
export function election(leader: number, follower: number, details?: VoteDetails): Script {
  const [winner, voter] = [logOf(leader), logOf(follower)];
  const votes = [winner.votes(details), voter.votes(details), voter.adopts(leader, details)];
  return [votes, winner.hears(follower, leader, details), winner.is("LEADING"), voter.is("FOLLOWING")];
}

export const voters = (...sids: number[]): Member[] =>
  sids.map((sid) => ({ sid, role: "participant", inferred: false }));
export const ofFive = { members: voters(1, 2, 3, 4, 5) };
export const withObserver = { members: [...voters(1, 2, 3), { sid: 4, role: "observer", inferred: false } as const] };

/** The ensemble has the voters 1 to 3, unless `known` says otherwise. */
export function openScript(script: Script, known: Partial<EnsembleInfo> = {}) {
  const steps: (TimedRecord | "idle")[] = [];
  const changes: MemberChange[] = [];
  const withLog = new Set<number>();
  let ms = 0;
  for (const step of flatten(script)) {
    if (typeof step === "number") ms = step;
    else if (step === "idle") steps.push(step);
    else {
      const { sid, entry, cause, change, ...rest } = step;
      const record = { file: `${sid}.log`, line: steps.length + 1, stream: sid, sid, at: `${ms}`, ms, entry, cause };
      steps.push({ record, ms, ...rest });
      if (change) changes.push({ ...change, record, ms });
      withLog.add(sid);
      ms++;
    }
  }
  const history =
    changes.length > 0 ? { first: { voters: [1, 2, 3], observers: [] }, changes, unmentioned: [] } : undefined;
  const defaults = { isKnown: () => true, wasRefused: () => false, files: [], skew: new Map(), timing: {} };
  const ensemble: EnsembleInfo = { members: voters(1, 2, 3), history, ...defaults, ...known };
  const read = (listener: ElectionListener) => {
    const waits = { minNotificationInterval: 200, maxNotificationInterval: 60_000, finalizeWait: 200 };
    const finder = new ElectionFinder(ensemble, withLog, waits, listener);
    for (const step of steps) {
      if (step === "idle") finder.pause();
      else finder.add([step]);
    }
    return finder.finish();
  };
  return { ensemble, read };
}

function flatten(script: Script): (Line | number | "idle")[] {
  return Array.isArray(script) ? script.flatMap(flatten) : [script as Line | number | "idle"];
}

/** The data of `trace --list` and `trace --replay`. */
export function check(script: Script, known?: Partial<EnsembleInfo>, counters = new ReplayCounters(() => true)) {
  const olderLists = openScript(script, known).read(counters);
  if (olderLists) counters.skipOlderLists(olderLists);
  return counters;
}

/** The output of `trace --all`. In the summaries, a "?" marks what is inferred. */
export function trace(script: Script, known?: Partial<EnsembleInfo>) {
  const { ensemble, read } = openScript(script, known);
  const lines: TraceLine[] = [];
  const all = new AllElections(
    ensemble,
    (line) => lines.push(line),
    () => {},
  );
  read(all);
  all.finish();
  const result = lines.at(-1) as ResultEvent;
  const events = <Type extends TraceEvent["type"]>(type: Type, sid?: number) =>
    lines.filter((line) => line.type === type && (sid === undefined || ("sid" in line && line.sid === sid))) as Extract<
      TraceEvent,
      { type: Type }
    >[];
  const mark = (state: string, inferred: unknown) => (inferred ? `${state}?` : state);
  return {
    header: lines[0] as Header,
    result,
    events,
    statesOf: (sid: number) =>
      events("state", sid)
        .map(({ to, inferred }) => mark(to, inferred))
        .join(" "),
    finalStates: result.servers.map(({ state, inferred }) => mark(state, inferred)),
  };
}

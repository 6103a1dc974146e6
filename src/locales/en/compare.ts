import type { Group, NarratedDifference } from "../../compare/difference.ts";
import type { Row, Runs } from "../../compare/row.ts";
import type { Support } from "../../trace/cluster/quorum.ts";
import { groupByWatchPattern } from "../shared/watch-patterns.ts";
import { splitWriteOutcomes } from "../shared/write-outcomes.ts";
import { list, plural } from "./grammar.ts";

/** Words for each kind of difference that is told; the type holds all languages to it. */
type Told = {
  readonly [K in NarratedDifference["kind"]]: (difference: Extract<NarratedDifference, { kind: K }>) => string;
};

const fates = {
  kept: "kept",
  lost: "lost",
  split: "kept in part",
  open: "not decided yet",
};

/** "kept under raft and zookeeper, lost under curator" */
function under<T>(groups: readonly Group<T>[], text: (is: T) => string): string {
  return groups.map(({ protocols, is }) => `${text(is)} under ${list(protocols)}`).join(", ");
}

function shortText({ unit, have, need, of }: Support): string {
  const what = unit === "groups" ? "groups have their majority" : "servers are up";
  return `${have} of ${of} ${what}, and ${need} are needed`;
}

const difference: Told = {
  nobody: ({ without, short, split, elsewhere }) => {
    const why = short ? shortText(short) : split && "no side of the split network has a majority";
    const text = `No leader under ${list(without)}${why ? `: ${why}` : ""}.`;
    if (!short || elsewhere.length === 0) return text;
    const [have, need] = elsewhere.length === 1 ? ["has one: it asks", "needs"] : ["have one: they ask", "need"];
    return `${text} ${list(elsewhere)} ${have} a ZooKeeper that runs elsewhere, and ${need} no majority of these servers.`;
  },
  sessions: ({ waiting: { protocols } }) =>
    `${list(protocols)} ${protocols.length === 1 ? "waits" : "wait"} for the failed server's ZooKeeper session to expire (a setting, sessionTimeout).`,
  two: ({ unguarded, refused, both }) =>
    [
      ...(refused.length > 0 ? [`Under ${list(refused)} the other servers refuse the old leader.`] : []),
      ...(unguarded.length > 0
        ? [`Under ${list(unguarded)} an old leader can still write to other systems: they must refuse it (fencing).`]
        : []),
      ...(both.length > 0
        ? [`Under ${list(both)} two masters both go on if minimum_master_nodes is less than a majority.`]
        : []),
    ].join(" "),
  writes: ({ fates: groups }) => {
    const { uncommitted, committed } = splitWriteOutcomes(groups);
    return [
      ...(uncommitted.length > 0
        ? [`Writes not committed when the leader failed: ${under(uncommitted, (fate) => fates[fate])}.`]
        : []),
      ...(committed.length > 0 ? [`Committed writes are lost under ${list(committed)}.`] : []),
    ].join(" ");
  },
  chance: ({ protocols }) =>
    `Who leads is chance under ${list(protocols.map(({ protocol }) => protocol))}: see how often, below.`,
  watches: ({ groups }) => {
    const [herd, line] = groupByWatchPattern(groups);
    return `Under ${list(herd)} all servers watch one znode, and all wake when it goes (herd effect); under ${list(line)} each watches the one before it.`;
  },
};

/** Every text of a comparison, in English. The other languages have the same keys. */
export const en = {
  columns: {
    protocol: "protocol",
    leader: "leader",
    eligible: "could win",
    without: "no leader",
    service: "no service",
    two: "2 leaders",
    write: "write",
    messages: "messages",
    watches: "watches",
    attempts: "tries",
    decides: "Who is elected",
    runs: "runs",
    /** Above the buckets of a histogram. */
    histogram: "ms without a leader",
  },
  /** What the columns tell, as far as their names leave it open. */
  meaning: {
    without: "time in which no server believed it was the leader",
    service: "time after a failure in which no leader could do its work",
    two: "time in which more than one server believed it was the leader",
    /** Of a dash. */
    eligible: "-: the leader was not replaced",
    write: "writes that were not committed when the leader failed",
    /** What some cells of that column say. */
    writes: { none: "-: there were none", outside: "elsewhere: the protocol only elects" },
  },
  /** Of what would have gone on without one of these steps. */
  ofSteps: (steps: readonly number[]) => `To step ${steps.join(", ")}: until something that step did.`,
  /** Of several runs, which one a table tells of. */
  ofSeed: (seed: number) => `The two tables are of seed ${seed}.`,
  /** A leader in brackets. */
  believing: "In brackets: still believes it is the leader, but is not.",
  nobody: "none",
  nothing: "-",
  toTheEnd: "to the end",
  never: "never",
  /** Until something that a step did; the first is 1. */
  toStep: (step: number) => `to step ${step}`,
  attempts: (count: number, unit: NonNullable<Row["attempts"]>["unit"]) => plural(count, unit),
  write: {
    kept: "kept",
    lost: "lost",
    split: "split",
    "committed-lost": "committed, lost",
    open: "open",
    none: "-",
    outside: "elsewhere",
  } satisfies Record<Row["write"], string>,
  /** By which rule ZooKeeper's own election decides. */
  zookeeper: "the server with the highest epoch, then zxid, then sid (3.4 to 3.9)",

  differences: "What differs",
  /** Of several runs, from which one differences are told. */
  withSeed: (seed: number) => `with seed ${seed}`,
  difference,

  runs: (count: number, first: number, last: number) =>
    count === 1 ? `1 run, seed ${first}` : `${count} runs, seeds ${first} to ${last}`,
  medianAndWorst: "median / worst, times in ms",
  single: (protocols: readonly string[]) =>
    `Chance has no say under ${list(protocols)}: every run is the same, and one was made.`,
  /** Something was drawn, and still every run came to the same. */
  alike: (protocols: readonly string[]) =>
    `Chance changes nothing under ${list(protocols)}: every run has the same leader and the same time without one.`,
  /** Who led in how many runs. */
  led: (leaders: Runs["leaders"]) =>
    leaders.map(({ leader, runs }) => `${leader === null ? "no leader" : `leader S${leader}`}: ${runs}`).join(", "),
  /** What became in how many runs of the writes that were not committed. */
  became: (writes: Runs["writes"]): string =>
    `write: ${writes.map(({ write, runs }) => `${en.write[write]} ${runs}`).join(", ")}`,

  /** While runs are made, of one protocol. */
  running: (protocol: string, done: number, of: number) => `${protocol}: ${done} of ${of} runs`,
  leftOut: (protocol: string, why: string) =>
    `note: ${protocol} has no use for this description, and is left out: ${why}`,
};

/** What a language must provide. */
export type CompareMessages = typeof en;

/** The scenarios that run both on real systems and in the simulation, and the format of a recorded run. */
import { readFileSync } from "node:fs";
import { parse } from "yaml";

export interface Step {
  readonly fail?: readonly number[];
  readonly pause?: readonly number[];
  readonly resume?: readonly number[];
  readonly partition?: readonly (readonly number[])[];
  readonly cut?: readonly { readonly from: number; readonly to: number }[];
  readonly heal?: true;
  readonly command?: { readonly close: readonly number[] };
  readonly for?: number;
}

/** The fields of a scenario that the recorder can act on. */
export interface Scenario {
  readonly protocol: "etcd" | "curator" | "znode-race";
  readonly servers: number | readonly { readonly sid: number; readonly zxid: string }[];
  readonly leader: number;
  readonly steps: readonly Step[];
  readonly network?: { readonly latency: number };
  readonly raft?: { readonly preVote?: boolean; readonly checkQuorum?: boolean };
  readonly curator?: { readonly recipe?: string; readonly sessionTimeout?: number; readonly turnMs?: number };
  readonly "znode-race"?: { readonly partitions?: number };
}

export interface Situation {
  readonly scenario: Scenario;
  readonly runs: number;
  /** Real selectors take turns for ever, so their run ends after this many elections. */
  readonly elections?: number;
  /** How many seeds the test simulates. Default: 200. */
  readonly seeds?: number;
  /** How far the medians may differ, if that is more than usual. docs/accuracy.md reports the gap. */
  readonly knownGapMs?: number;
  /** A paused server whose notifications are not compared. One races with the close of its session, and is never read. */
  readonly unreadWatchesOf?: number;
}

/** Times are in ms from the first step. */
export interface Run {
  /** When each step began. */
  readonly steps: readonly number[];
  readonly end: number;
  /** Each time that a server began or ceased to believe that it leads. A crash or a pause is not listed. */
  readonly roles: readonly (readonly [t: number, sid: number, leads: boolean])[];
  /** The number of watch notifications that ZooKeeper sent, by sid. */
  readonly watches?: Readonly<Record<number, number>>;
  /** The longest time between two pings of an idle client. */
  readonly pingMs?: number;
}

export const recordingFile = "fixtures/oracle/other-systems.ndjson";

export function sidsOf({ servers }: Scenario): number[] {
  return typeof servers === "number" ? Array.from({ length: servers }, (_, i) => i + 1) : servers.map(({ sid }) => sid);
}

export function sessionMsOf({ protocol, curator }: Scenario): number {
  return curator?.sessionTimeout ?? (protocol === "curator" ? 40_000 : 6000);
}

function etcd(scenario: Omit<Scenario, "protocol">, runs = 24): Situation {
  return { scenario: { protocol: "etcd", ...scenario }, runs };
}

function latch(steps: readonly Step[], runs = 24): Situation {
  return { scenario: { protocol: "curator", curator: { sessionTimeout: 6000 }, servers: 3, leader: 1, steps }, runs };
}

function builtin(name: string, runs = 10): Situation {
  return { scenario: parse(readFileSync(`fixtures/scenarios/${name}.yaml`, "utf8")), runs };
}

const three = { servers: 3, leader: 1 };
const noPreVote = { raft: { preVote: false } };
const heal = { heal: true, for: 12_000 } as const;

const staleFollower = {
  servers: [8, 8, 8, 7, 7].map((counter, index) => ({ sid: index + 1, zxid: `1:${counter}` })),
  leader: 3,
  steps: [{ fail: [3, 5], for: 12_000 }],
};
const sides = [
  [4, 5],
  [1, 2, 3],
];
const leaderIsolated = { servers: 5, leader: 5, steps: [{ partition: sides, for: 6000 }, heal] };
const followerReturns = { ...three, steps: [{ partition: [[1, 2], [3]], for: 6000 }, heal] };
const oneLink = [
  { from: 1, to: 3 },
  { from: 3, to: 1 },
];

export const situations: Readonly<Record<string, Situation>> = {
  "etcd-leader-killed": etcd({ ...three, steps: [{ fail: [1], for: 6000 }] }),
  "etcd-leader-paused": etcd({
    ...three,
    steps: [
      { pause: [1], for: 6000 },
      { resume: [1], for: 3000 },
    ],
  }),
  "etcd-stale-follower": etcd(staleFollower, 50),
  "etcd-stale-follower-no-pre-vote": { ...etcd({ ...staleFollower, ...noPreVote }, 50), knownGapMs: 700 },
  "etcd-leader-isolated": etcd(leaderIsolated),
  "etcd-leader-isolated-no-pre-vote": etcd({ ...leaderIsolated, ...noPreVote }),
  "etcd-followers-killed": etcd({ ...three, steps: [{ fail: [2, 3], for: 4000 }] }),
  "etcd-link-cut-no-pre-vote": etcd({ ...three, ...noPreVote, steps: [{ cut: oneLink, for: 8000 }] }),
  "etcd-follower-returns": etcd(followerReturns),
  "etcd-follower-returns-no-pre-vote": etcd({ ...followerReturns, ...noPreVote }),
  "etcd-follower-paused-no-pre-vote": etcd({
    ...three,
    ...noPreVote,
    steps: [
      { pause: [3], for: 4000 },
      { resume: [3], for: 3000 },
    ],
  }),

  "latch-leader-killed": latch([{ fail: [1] }]),
  "latch-short-pause": latch([{ pause: [1], for: 4500 }, { resume: [1] }]),
  "latch-short-partition": latch([{ partition: [[1], [2, 3]], for: 1900 }, { heal: true }], 10),
  "latch-waiter-closes": latch([{ command: { close: [2] } }, { command: { close: [1] } }], 10),
  "latch-closes": builtin("latch-closes"),
  "latch-middle-fails": builtin("latch-middle-fails"),
  "latch-suspended": builtin("latch-suspended"),
  "latch-without-herd": builtin("latch-without-herd"),
  "selector-in-turns": { ...builtin("selector-in-turns"), elections: 5 },
  "znode-herd": { ...builtin("znode-herd"), seeds: 20 },
  "znode-race-leader-fails": builtin("znode-race-leader-fails"),
  "znode-race-split-brain": { ...builtin("znode-race-split-brain", 24), unreadWatchesOf: 1 },
};

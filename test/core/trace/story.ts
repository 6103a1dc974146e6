/** Builds short traces event by event, for the cases that no simulation or recording has. */
import { initialServerStates } from "../../../src/core/trace/cluster/servers.ts";
import type {
  Header,
  PhaseEvent,
  ResultEvent,
  ServerState,
  StateReason,
  TraceCluster,
  TraceEvent,
  TraceServer,
} from "../../../src/core/trace/format/events.ts";
import { TraceView, type ZooKeeperView } from "../../../src/core/trace/trace-view.ts";

/** An event without its defaults, or several. */
export type Story = readonly (Record<string, unknown> | Story)[];

export interface Setting {
  /** A count, or the fields of S1, S2 and so on. Default: 3. */
  readonly servers?: number | readonly Partial<TraceServer>[];
  readonly leader?: number;
  readonly cluster?: object;
  readonly header?: Partial<Header>;
  /** Null for a truncated trace. */
  readonly result?: object | null;
}

export const inLogs = { header: { source: "log" } } as const;

export function clusterOf({ servers = 3, leader, cluster }: Setting): TraceCluster {
  const fields = typeof servers === "number" ? Array.from({ length: servers }, () => ({})) : servers;
  const defaults = { zxid: 0n, epoch: 0, electionEpoch: 0, role: "participant" } as const;
  return {
    servers: fields.map((own, at) => ({ sid: at + 1, ...defaults, ...own })),
    leader: leader ?? null,
    ...cluster,
  };
}

/** Unless an event says otherwise, it comes 10 ms after the last one, and changes from the server's last state. */
export function tell(setting: Setting, ...story: Story): ZooKeeperView {
  const cluster = clusterOf(setting);
  const header: Header = {
    type: "trace",
    version: 1,
    source: "simulation",
    protocol: "zookeeper",
    cluster,
    ...setting.header,
  };
  const states = initialServerStates(cluster);
  let t = 0;
  const events = flatten(story).map((fields) => {
    const event = { t: t + 10, ...fields } as TraceEvent;
    t = event.t;
    if (event.type !== "state") return event;
    const from = states.get(event.sid) ?? "DOWN";
    states.set(event.sid, event.to);
    return { ...event, from: event.from ?? from };
  });
  if (setting.result === null) return new TraceView({ header, events, result: undefined });
  const servers = [...states].map(([sid, state]) => ({ sid, state }));
  const result = { type: "result", leader: null, t: t + 10, servers, ...setting.result } as unknown as ResultEvent;
  return new TraceView({ header, events, result });
}

function flatten(story: Story): object[] {
  return story.flatMap((part) => (Array.isArray(part) ? flatten(part) : [part]));
}

export const voteFor = (leader: number | null, zxid = 0n) => ({ leader, zxid, peerEpoch: 0 });

export const step = (action: object, more = {}) => ({ type: "step", index: 0, action, ...more });
export const settled = (leader: number | null, more = {}) => ({ type: "settled", leader, ...more });
export const members = (...voters: number[]) => ({ type: "members", voters });

export function state(sid: number, to: ServerState, reason: StateReason, more = {}) {
  return { type: "state", sid, to, reason, electionEpoch: 1, ...more };
}

export const starts = (...sids: number[]) => sids.map((sid) => state(sid, "LOOKING", "start"));
export const crashes = (...sids: number[]) => sids.map((sid) => state(sid, "DOWN", "crash"));
export const looks = (...sids: number[]) => sids.map((sid) => state(sid, "LOOKING", "leader-lost"));

/** A vote for oneself, or for nobody, is the initial one. */
export function votes(sid: number, leader: number | null, more = {}) {
  const by = (leader ?? sid) === sid ? "initial" : "sid";
  return { type: "vote", sid, electionEpoch: 1, vote: voteFor(leader), by, ...more };
}

export function decides(sid: number, leader: number, more = {}) {
  return {
    type: "decide",
    sid,
    leader,
    electionEpoch: 1,
    via: "quorum",
    vote: voteFor(leader),
    supporters: [],
    ...more,
  };
}

export function enters(sid: number, phase: PhaseEvent["phase"], leader: number, detail = {}) {
  return { type: "phase", sid, phase, detail: { leader, ...detail } };
}

/** Two events each. */
export const wins = (sid: number, more = {}) => [decides(sid, sid, more), state(sid, "LEADING", "elected")];
export const follows = (sid: number, leader: number) => [decides(sid, leader), state(sid, "FOLLOWING", "elected")];

export const serves = (sid: number) => enters(sid, "broadcast", sid);

/** Generates random clusters that are quick to simulate, with networks and scenario steps of every kind. */
import * as fc from "fast-check";
import { QuorumVerifier } from "../../../src/core/election/quorum.ts";
import type { Cluster, Server, Step, Timing } from "../../../src/core/scenario/model/cluster.ts";
import { defaultCommitLogCount, defaultTiming } from "../../../src/core/scenario/model/defaults.ts";
import { type Condition, possibleSteps } from "../scenario/arbitrary.ts";

const maxServers = 9;
const zxid = fc.constantFrom(0n, 1n, 2n, (1n << 32n) + 1n, (1n << 32n) + 2n, 2n ** 53n + 1n, 2n ** 53n + 2n);

const server = fc.record({
  sid: fc.nat(11),
  zxid,
  epoch: fc.nat(3),
  ahead: fc.constantFrom(0, 0, 0, 1, 2),
  electionEpoch: fc.oneof(fc.constant(0), fc.nat(3)),
  role: fc.constantFrom<Server["role"][]>("participant", "participant", "participant", "observer"),
  weight: fc.constantFrom(0, 1, 1, 2, 3),
  group: fc.nat(2),
});

/**
 * Generates servers in sid order, of which the first is a participant. Either all participants have weights and groups,
 * or none has.
 */
export const servers: fc.Arbitrary<Server[]> = fc
  .tuple(
    fc.uniqueArray(server, { minLength: 1, maxLength: maxServers, selector: ({ sid }) => sid }),
    fc.constantFrom(false, false, true),
  )
  .map(([list, hierarchical]) =>
    list
      .map(({ weight, group, role, ahead, ...plain }, index): Server => {
        const server = { ...plain, acceptedEpoch: plain.epoch + ahead };
        if (role === "observer" && index > 0) return { ...server, role };
        return { ...server, role: "participant", ...(hierarchical && { weight, group }) };
      })
      .sort((a, b) => a.sid - b.sid),
  );

export function verifierOf(list: readonly Server[]): QuorumVerifier {
  const voters = list.filter(({ role }) => role === "participant");
  return new QuorumVerifier(voters.map(({ sid, weight = 1, group = 0 }) => ({ sid, weight, group })));
}

const latency = fc.oneof(
  fc.constant({ min: 1, max: 1 }),
  fc.constantFrom(0, 20, 300).map((ms) => ({ min: ms, max: ms })),
  fc.tuple(fc.nat(20), fc.nat(40)).map(([min, more]) => ({ min, max: min + more })),
  fc.constant({ min: 1, max: 600 }),
);

/**
 * Generates network settings. If the waits are shorter than the latency, elections may repeat forever, as they would
 * with real servers.
 */
const network = fc.record({ latency, loss: fc.constantFrom(0, 0, 0, 0.1, 0.3), seed: fc.nat(1000) });

const timing: fc.Arbitrary<Timing> = fc.record({
  tickTime: fc.constantFrom(200, 2000),
  initLimit: fc.constantFrom(5, 10),
  syncLimit: fc.constantFrom(2, 5),
  finalizeWait: fc.constantFrom(50, 200),
  minNotificationInterval: fc.constantFrom(50, 200),
  maxNotificationInterval: fc.constantFrom(400, 60_000),
});

const ms = fc.oneof(fc.nat(30), fc.nat(500), fc.constantFrom(1000, 12_000));
const stepRequest = fc.record({
  kind: fc.nat(8),
  picks: fc.array(fc.boolean(), { minLength: maxServers, maxLength: maxServers }),
  ms,
  limit: fc.option(ms),
});

/**
 * A generated cluster, with the condition (such as up, down or paused) in which its scenario steps leave each server.
 */
export interface Run {
  readonly cluster: Cluster;
  readonly conditions: ReadonlyMap<number, Condition>;
}

type StepRequest = Parameters<typeof possibleSteps>[1][number];

/** The numbers that `possibleSteps` gives to the kinds of step. */
const kinds = { start: 0, fail: 1, restart: 2, pause: 3, resume: 4, partition: 5, heal: 6 };

function requestStep(kind: keyof typeof kinds, picks = new Array<boolean>(maxServers).fill(true)): StepRequest {
  return { kind: kinds[kind], picks, ms: 0, limit: null };
}

/**
 * Purely random steps seldom elect anybody. So most runs have a plot: they begin with a reason for an election, and
 * all faults end once, before the last `stepsAfterRecovery` random steps. The other runs keep the odd cases.
 */
const plot = fc.option(
  fc.record({
    leaderFault: fc.constantFrom("fail", "fail", "pause", "partition"),
    stepsAfterRecovery: fc.nat(3),
  }),
  { freq: 8 },
);

/** Generates runs with up to `maxSteps` random steps, apart from those of the plot. */
export function runOf({ maxSteps = 10 } = {}): fc.Arbitrary<Run> {
  const parts = {
    servers,
    inOffice: fc.constantFrom(false, false, true),
    until: fc.constantFrom<Cluster["until"][]>("established", "established", "elected"),
    atOnce: fc.constantFrom(true, true, true, false),
    wishes: fc.array(stepRequest, { minLength: Math.min(3, maxSteps), maxLength: maxSteps, size: "max" }),
    plot,
    network,
    timing: fc.oneof(fc.constant(defaultTiming), timing),
  };
  return fc.record(parts).map(({ servers: any, inOffice, until, atOnce, wishes, plot, network, timing }): Run => {
    const startables = until === "elected" ? any : any.map(makeStartable);
    const leader = inOffice ? pickInitialLeader(startables) : null;
    const servers = until === "elected" ? startables : raiseEpochsToLeader(leader, startables);
    const requests = leader === null && atOnce ? [requestStep("start")] : [];
    if (plot) {
      const onlyLeader = servers.map(({ sid }) => sid === leader);
      if (leader !== null) requests.push(requestStep(plot.leaderFault, onlyLeader));
      requests.push(...insertRecovery(wishes, plot.stepsAfterRecovery));
    } else requests.push(...wishes);
    const conditions = new Map<number, Condition>(servers.map(({ sid }) => [sid, leader === null ? "absent" : "up"]));
    const steps = possibleSteps(conditions, requests).map((step) => completePartition(step, servers));
    return {
      cluster: {
        servers,
        leader,
        commitLogCount: defaultCommitLogCount,
        until,
        steps: steps.length > 0 ? steps : [{ action: { kind: "wait", ms: 1 } }],
        network,
        timing: network.latency.max > 60 || network.loss > 0 ? defaultTiming : timing,
      },
      conditions,
    };
  });
}

function insertRecovery(requests: readonly StepRequest[], stepsAfter: number): StepRequest[] {
  const recovery = (["heal", "resume", "restart", "start"] as const).map((kind) => requestStep(kind));
  return requests.toSpliced(requests.length - stepsAfter, 0, ...recovery);
}

/**
 * Raises all servers' epochs to at least the initial leader's, because its followers have written that epoch
 * (Learner.syncWithLeader, NEWLEADER).
 */
export function raiseEpochsToLeader(leader: number | null, servers: readonly Server[]): Server[] {
  const least = servers.find(({ sid }) => sid === leader)?.epoch ?? 0;
  const atLeast = (epoch: number) => Math.max(epoch, least);
  return servers.map((one) => ({ ...one, epoch: atLeast(one.epoch), acceptedEpoch: atLeast(one.acceptedEpoch) }));
}

/**
 * Raises a server's epochs to at least the epoch of its zxid, because ZooKeeper refuses to start otherwise
 * (QuorumPeer.loadDataBase).
 */
export function makeStartable(server: Server): Server {
  const epoch = Math.max(server.epoch, Number(server.zxid >> 32n));
  return { ...server, epoch, acceptedEpoch: Math.max(server.acceptedEpoch, epoch) };
}

/**
 * Returns the sid of a server that can be the initial leader, or null if even all servers together are not a quorum.
 */
function pickInitialLeader(list: readonly Server[]): number | null {
  const verifier = verifierOf(list);
  if (!verifier.containsQuorum(list.map(({ sid }) => sid))) return null;
  return list.find(({ role, weight }) => role === "participant" && weight !== 0)?.sid ?? null;
}

/** Completes a `partition` step so that every server is on one of its two sides. */
function completePartition(step: Step, list: readonly Server[]): Step {
  if (step.action.kind !== "partition") return step;
  const [side = []] = step.action.groups;
  const rest = list.map(({ sid }) => sid).filter((sid) => !side.includes(sid));
  return { ...step, action: { kind: "partition", groups: rest.length > 0 ? [side, rest] : [side] } };
}

/** Short helpers for building transaction logs and histories, and for describing what Zab leaders and learners do. */
import { QuorumVerifier } from "../../../src/core/election/quorum.ts";
import type { LeaderInput, LeaderState } from "../../../src/core/zab/leader.ts";
import { stepLeader } from "../../../src/core/zab/leader.ts";
import { type LearnerState, stepLearner } from "../../../src/core/zab/learner.ts";
import type { Packet, ZabEffect } from "../../../src/core/zab/packets.ts";
import { type History, loadDatabase } from "../../../src/core/zab/transaction-history.ts";
import { appendToLog, emptyLog, type TransactionLog } from "../../../src/core/zab/transaction-log.ts";
import { range, z, zxidText } from "../trace/zab-events.ts";

/** Parses a transaction log written as zxid ranges, such as `"1:1-1:8 2:1"`. */
export function logOf(text: string): TransactionLog {
  let log = emptyLog;
  for (const part of text.split(" ").filter((word) => word !== "")) {
    const [first, last] = range(part);
    log = appendToLog(log, [{ first, last }]);
  }
  return log;
}

export function logText(log: TransactionLog): string {
  return log.map(({ first, last }) => `${zxidText(first)}${last > first ? `-${zxidText(last)}` : ""}`).join(" ");
}

interface DiskOptions {
  readonly epoch?: number;
  readonly accepted?: number;
  /** ZooKeeper's commitLogCount setting: how many committed transactions stay in memory. Defaults to 500. */
  readonly count?: number;
  readonly snapshot?: string;
  /** The first zxid of each of the server's log files. By default, it has no log files. */
  readonly files?: readonly string[];
}

/** Returns the data of a server that has just started with the given transaction log on its disk. */
export function disk(text: string, given: DiskOptions = {}): History {
  const { snapshot = "0:0", epoch = 1, accepted = epoch, count = 500, files = [] } = given;
  const onDisk = {
    acceptedEpoch: accepted,
    currentEpoch: epoch,
    log: logOf(text),
    treeOnly: emptyLog,
    snapshot: z(snapshot),
  };
  const memory = { zxid: 0n, processed: 0n, committedLog: emptyLog, beginsFile: true };
  return loadDatabase({ ...onDisk, ...memory, files: files.map(z) }, count);
}

/** Returns a majority quorum of the voters 1 to `size`. */
export function majority(size: number): QuorumVerifier {
  return new QuorumVerifier(Array.from({ length: size }, (_, at) => ({ sid: at + 1, weight: 1, group: 0 })));
}

/** Omits the `reached` effects, which `formatMoments` shows. */
export function formatEffects(effects: readonly ZabEffect[]): string[] {
  return effects.filter(({ kind }) => kind !== "reached").map(formatEffect);
}

/** What is on the server's disk at each moment at which it can crash, such as `epoch-written 2/2 [1:1-1:8]`. */
export function formatMoments(effects: readonly ZabEffect[]): string[] {
  return effects.flatMap((effect) => {
    if (effect.kind !== "reached") return [];
    const { acceptedEpoch, currentEpoch, log } = effect.history;
    return `${effect.moment} ${acceptedEpoch}/${currentEpoch} [${logText(log)}]`;
  });
}

/** Formats a Zab effect as text, for example `2: LEADERINFO 2` or `serves 2`. */
function formatEffect(effect: ZabEffect): string {
  switch (effect.kind) {
    case "send":
      return `${effect.to}: ${packetText(effect.packet)}`;
    case "refuse":
      return `refuse ${effect.from}`;
    case "leave":
      return `leave ${effect.reason}`;
    case "epoch": {
      const heard = effect.heard?.map(({ sid, epoch }) => ` ${sid}:${epoch}`).join("") ?? "";
      return `${effect.file} ${effect.was}>${effect.epoch}${heard && ` of${heard}`}`;
    }
    case "synchronized": {
      const { mode, why, from, zxid, discarded, inTree, received } = effect;
      const kept = inTree.length > 0 ? ` in the tree [${logText(inTree)}]` : "";
      return `${mode} ${why} ${zxidText(from)}>${zxidText(zxid)} -[${logText(discarded)}] +[${logText(received)}]${kept}`;
    }
    case "synchronizes":
    case "serves":
      return `${effect.kind} ${effect.epoch}`;
    case "reached":
      return `${effect.kind} ${effect.moment}`;
    default:
      return `${effect.kind} ${effect.count} ${zxidText(effect.zxid)}`;
  }
}

function packetText(packet: Packet): string {
  switch (packet.kind) {
    case "FOLLOWERINFO":
      return `FOLLOWERINFO ${packet.acceptedEpoch}`;
    case "LEADERINFO":
    case "NEWLEADER":
      return `${packet.kind} ${packet.epoch}`;
    case "ACKEPOCH":
      return `ACKEPOCH ${packet.currentEpoch ?? -1} ${zxidText(packet.zxid)}`;
    case "DIFF":
    case "TRUNC":
    case "SNAP":
      return `${packet.kind} ${zxidText(packet.zxid)} [${logText(packet.log)}]`;
    case "PROPOSAL":
    case "INFORM":
      return `${packet.kind} ${logText(packet.log)}`;
    case "UPTODATE":
      return "UPTODATE";
    default:
      return `${packet.kind} ${zxidText(packet.zxid)}`;
  }
}

/** A test harness for a Zab leader. It keeps the leader's state and returns the effects of each input as text. */
export class LeaderHarness {
  state: LeaderState;
  readonly begun: string[];

  constructor({ state, effects }: { state: LeaderState; effects: readonly ZabEffect[] }) {
    this.state = state;
    this.begun = formatEffects(effects);
  }

  input(input: LeaderInput): string[] {
    const { state, effects } = stepLeader(this.state, input);
    this.state = state;
    return formatEffects(effects);
  }

  comes(from: number, acceptedEpoch: number, votes = true): string[] {
    return this.input({ kind: "packet", from, packet: { kind: "FOLLOWERINFO", acceptedEpoch, votes } });
  }

  acksEpoch(from: number, currentEpoch: number | null, zxid: string): string[] {
    return this.input({ kind: "packet", from, packet: { kind: "ACKEPOCH", currentEpoch, zxid: z(zxid) } });
  }

  acks(from: number, zxid: string): string[] {
    return this.input({ kind: "packet", from, packet: { kind: "ACK", zxid: z(zxid) } });
  }

  write(count: number): string[] {
    return this.input({ kind: "write", count });
  }
}

/** A test harness for a Zab learner. It keeps the learner's state and returns the effects of each input as text. */
export class LearnerHarness {
  state: LearnerState;

  constructor(state: LearnerState) {
    this.state = state;
  }

  hears(packet: Packet): string[] {
    const { state, effects } = stepLearner(this.state, packet);
    this.state = state;
    return formatEffects(effects);
  }
}

import type { TraceEvent, ZxidRange } from "../../trace/format/events.ts";
import type { ZabEffect } from "../zab/packets.ts";
import type { TransactionLog } from "../zab/transaction-log.ts";
import type { Node } from "./simulated-server.ts";

/**
 * Undefined for effects that the trace does not record. A leader passes its own sid as `leader`. `reach` is set if the
 * scenario limits a write to some servers.
 */
export function toZabEvent(
  t: number,
  { sid, history }: Node,
  leader: number,
  effect: ZabEffect,
  reach: readonly number[] | undefined,
): TraceEvent | undefined {
  switch (effect.kind) {
    case "refuse": {
      const { from, currentEpoch, zxid } = effect;
      return { type: "refuse", t, sid, from, currentEpoch, zxid };
    }
    case "epoch": {
      const { file, epoch, was, heard } = effect;
      return { type: "epoch", t, sid, leader, file, epoch, was, ...(heard && { heard }) };
    }
    case "synchronizes":
      return { type: "phase", t, sid, phase: "synchronization", detail: { leader, epoch: effect.epoch } };
    case "synchronized": {
      const { kind, discarded, inTree, received, ...syncFields } = effect;
      const changes = {
        ...ranges("discarded", discarded),
        ...ranges("inTree", inTree),
        ...ranges("received", received),
      };
      const detail = { leader, ...syncFields, ...changes };
      return { type: "phase", t, sid, phase: "synchronization", detail };
    }
    case "serves": {
      const detail = { leader, epoch: effect.epoch, zxid: history.zxid };
      return { type: "phase", t, sid, phase: "broadcast", detail };
    }
    case "proposed": {
      const { count, zxid } = effect;
      return { type: "propose", t, sid, count, zxid, ...(reach && { reach }) };
    }
    case "logged":
      return { type: "logged", t, sid, leader, count: effect.count, zxid: effect.zxid };
    default:
      return undefined;
  }
}

function ranges<Key extends string>(key: Key, log: TransactionLog): { [key in Key]?: ZxidRange[] } {
  if (log.length === 0) return {};
  return { [key]: log.map(({ first, last }): ZxidRange => [first, last]) } as { [key in Key]: ZxidRange[] };
}

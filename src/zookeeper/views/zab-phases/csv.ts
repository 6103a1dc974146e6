import { sanitize } from "../../../text/strip-control-characters.ts";
import type {
  CommitEvent,
  EpochEvent,
  LoggedEvent,
  PhaseEvent,
  ProposeEvent,
  RefuseEvent,
  ZxidRange,
} from "../../../trace/format/events.ts";
import { hexZxid } from "../../../zxid.ts";
import type { Section } from "../../rounds/voting-round-types.ts";
import { toValidRanges } from "../../rounds/zxid-set.ts";

export const zabColumns = ["epoch", "was", "mode", "why", "had", "drops", "gets", "count"] as const;

type Record = Readonly<globalThis.Record<string, string | number | undefined>>;

export function buildZabCsvRecords({ phases, epochs, refusals, written, commits }: Section): Record[] {
  return [...phases, ...epochs, ...refusals, ...written, ...commits].sort((a, b) => a.t - b.t).map(recordOf);
}

type ZabEvent = PhaseEvent | EpochEvent | RefuseEvent | ProposeEvent | LoggedEvent | CommitEvent;

function recordOf(event: ZabEvent): Record {
  const record = { t: event.t, server: event.sid, event: event.type };
  switch (event.type) {
    case "phase": {
      const { leader, epoch, zxid, mode, why, from, discarded, received } = event.detail;
      const zxids = { zxid: hex(zxid), had: hex(from), drops: ranges(discarded), gets: ranges(received) };
      return { ...record, event: event.phase, leader, epoch, mode, why: why && sanitize(why), ...zxids };
    }
    case "epoch": {
      const { leader, file, epoch, was, heard } = event;
      return { ...record, event: file, leader, epoch, was, supporters: heard?.map(({ sid }) => sid).join(" ") };
    }
    case "refuse":
      return { ...record, from: event.from, zxid: hex(event.zxid), epoch: event.currentEpoch };
    case "propose":
      return { ...record, leader: event.sid, zxid: hex(event.zxid), count: event.count };
    case "logged":
      return { ...record, leader: event.leader, zxid: hex(event.zxid), count: event.count };
    case "commit": {
      const { sid, zxid, count, servers } = event;
      return { ...record, leader: sid, zxid: hex(zxid), count, supporters: servers.join(" ") };
    }
  }
}

function hex(zxid: bigint | undefined): string | undefined {
  return zxid === undefined ? undefined : hexZxid(zxid);
}

function ranges(list: readonly ZxidRange[] | undefined): string {
  return toValidRanges(list)
    .map(([first, last]) => (first === last ? hexZxid(first) : `${hexZxid(first)}-${hexZxid(last)}`))
    .join(" ");
}

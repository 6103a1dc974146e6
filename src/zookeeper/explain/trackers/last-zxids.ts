import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import type { ServerTimeline } from "../../../trace/trackers/server-status.ts";

interface LastWrite {
  readonly zxid: bigint;
}

/** A zxid with counter 0, such as 0x200000000, is skipped: it marks the start of an epoch and is not a transaction. */
export function trackLastWrites(view: ZooKeeperView): ServerTimeline<LastWrite> {
  const now = new Map(view.trace.header.cluster.servers.map(({ sid, zxid }) => [sid, zxid]));
  const set = (sid: number, zxid: bigint) => {
    now.set(sid, zxid);
    return { zxid };
  };
  return view.trackPerServer(new Map([...now].map(([sid, zxid]) => [sid, { zxid }])), (event) => {
    switch (event.type) {
      case "propose":
      case "logged":
        return set(event.sid, event.zxid);
      case "vote": {
        const { leader, zxid } = event.vote;
        return event.by === "initial" && leader === event.sid && isWrite(zxid) ? set(event.sid, zxid) : undefined;
      }
      case "phase": {
        const { leader, zxid } = event.detail;
        if (event.phase !== "synchronization" || event.sid === leader || zxid === undefined) return undefined;
        return set(event.sid, isWrite(zxid) ? zxid : (now.get(leader) ?? zxid));
      }
      default:
        return undefined;
    }
  });
}

function isWrite(zxid: bigint): boolean {
  return zxid === 0n || (zxid & 0xffff_ffffn) !== 0n;
}

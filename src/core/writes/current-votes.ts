/** What each server would vote with now, for the screens on which the user chooses the next step. Only for simulations. */
import { votersOf } from "../timeline/history.ts";
import { timelineOf } from "../timeline/timeline.ts";
import type { Vote } from "../trace/format/events.ts";
import type { Range, ZooKeeperView } from "../trace/trace-view.ts";
import { epochOf, isEpochStart } from "../zxid.ts";
import { ownVoteAt } from "./own-votes.ts";

/**
 * A leader holds a zxid such as 1:0 only in memory, and loses it in a crash. So it gets the zxid that it was elected
 * with, which is on its disk.
 */
export function currentVoteAt(view: ZooKeeperView, sid: number, moment: number): Vote {
  const own = ownVoteAt(view, sid, moment);
  if (!isEpochStart(own.zxid) || view.servers.of(sid, moment)?.state !== "LEADING") return own;
  const term = timelineOf(view).terms.findLast((one) => one.sid === sid && (one.began?.index ?? -1) < moment);
  return { ...own, zxid: ownVoteAt(view, sid, term?.began?.index ?? 0).zxid };
}

/** Servers that are down or off count too, because the next step may start them. */
export function doEpochsDifferAt(view: ZooKeeperView, moment: number): boolean {
  const epochs = [...votersOf(view.clusterAt(moment))].map((sid) => ownVoteAt(view, sid, moment).peerEpoch);
  return new Set(epochs).size > 1;
}

/** Where a zxid such as 1:0 comes from. */
export type EpochStartOrigin = { readonly epoch: number; readonly leader: number } & (
  | { readonly kind: "former-leader" }
  /** `receivers` got it in a snapshot. */
  | { readonly kind: "copy"; readonly receivers: readonly number[] }
);

/** The zxids such as 1:0 that a voter has at `to`, and none had at `from`. */
export function findNewEpochStarts(view: ZooKeeperView, { from, to }: Range): EpochStartOrigin[] {
  const voters = [...votersOf(view.clusterAt(to))];
  const zxidsAt = (moment: number) => new Set(voters.map((sid) => currentVoteAt(view, sid, moment).zxid));
  const known = zxidsAt(from);
  const timeline = timelineOf(view);
  return [...zxidsAt(to)].flatMap((zxid): EpochStartOrigin[] => {
    if (!isEpochStart(zxid) || known.has(zxid)) return [];
    const epoch = epochOf(zxid);
    const leader = timeline.terms.find(({ serving }) => serving?.event.detail.epoch === epoch)?.sid;
    if (leader === undefined) return [];
    const holders = voters.filter((sid) => currentVoteAt(view, sid, to).zxid === zxid);
    if (holders.includes(leader)) return [{ kind: "former-leader", epoch, leader }];
    return [{ kind: "copy", epoch, leader, receivers: holders }];
  });
}

import { mayBeAcknowledged } from "../../../explain/lost-writes.ts";
import { reportTransactions } from "../../../explain/short/writes.ts";
import { sidsOf } from "../../../lists.ts";
import type { WriteList } from "../../../messages/election-table.en.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { mayStayDifferent } from "../../../writes/initial-zxids.ts";
import { judgePast } from "../../../writes/known-past.ts";
import { toZxidRange } from "../../../writes/ledger.ts";
import { mergeRanges, ZxidSet } from "../../../writes/zxid-set.ts";
import { listWrites } from "../../election-table/notes/writes.ts";
import { formatElectionTableZxid, type Wording } from "../../notation.ts";
import type { Acknowledgement, AnimationMessages } from "../messages.en.ts";
import { type ChangeGroup, isLogChange, type LogChange, type WriteIds } from "./changes.ts";
import type { StripBoard } from "./strips.ts";

export interface CaptionContext extends Wording {
  readonly view: ZooKeeperView;
  readonly animationMessages: AnimationMessages;
}

/** The sentences of a change, such as "S1 and S2 get the write with zxid 9 from S3, and log it." */
export function describeChange(group: ChangeGroup, board: StripBoard, context: CaptionContext): string[] {
  const [change] = group;
  if (isLogChange(change)) return describeLogChange(change, sidsOf(group.filter(isLogChange)), context);
  const { view, animationMessages } = context;
  const writes = listWritesById(change.ids, context);
  if (change.kind === "commit") return [animationMessages.committed(change.leader, writes)];
  if (change.kind === "serve") return [animationMessages.served(change.leader, writes)];
  const areLogsKnown = judgePast(view.trace.header) === "known";
  const holders = areLogsKnown ? board.holdersOf(change.ids) : undefined;
  return [animationMessages.omitted(change.leader, holders, writes)];
}

export function listWritesById(ids: WriteIds, { messages, notation }: Wording): WriteList {
  const ranges = mergeRanges(ids.map(toZxidRange));
  return listWrites(ranges, messages, (zxid) => formatElectionTableZxid(zxid, notation));
}

/** `change` happens alike on all of `sids`. */
function describeLogChange(change: LogChange, sids: readonly number[], context: CaptionContext): string[] {
  const { messages, animationMessages } = context;
  const { kind, leader, mode } = change;
  const added = listWritesById(change.added, context);
  const removed = listWritesById(change.removed, context);
  switch (kind) {
    // The scene already has the label of the step, which names the wipe.
    case "wipe":
      return [];
    case "propose":
      return [animationMessages.proposed(leader, added)];
    case "log":
      return [animationMessages.logged(leader, sids, added)];
    case "crash":
      return [animationMessages.unsaved(sids, removed)];
    case "sync": {
      if (removed.count === 0) {
        const caughtUp = sids.filter((sid) => !mayStayDifferent(context.view.trace.header.cluster, sid, mode));
        return caughtUp.length > 0 ? [messages.sends(leader, caughtUp, added, mode === "SNAP")] : [];
      }
      const action =
        added.count > 0
          ? animationMessages.replaced(leader, sids, added, removed)
          : animationMessages.deleted(leader, sids, removed);
      const told = findAcknowledgement(change, context.view);
      return told ? [action, animationMessages.acknowledgement(told, removed.count)] : [action];
    }
  }
}

/** What clients know of the deleted writes. Undefined if the run has no record of them, or if some survive elsewhere. */
function findAcknowledgement({ sid, index, removed }: LogChange, view: ZooKeeperView): Acknowledgement | undefined {
  const zxids = new ZxidSet(removed.map(toZxidRange));
  // The final outcome of each write that this server has deleted by now.
  const outcomes = reportTransactions(view).outcomes.filter(
    ({ range, deletions }) =>
      zxids.within([range]).ranges.length > 0 && deletions.some((one) => one.sid === sid && one.line <= index),
  );
  if (outcomes.length === 0) return undefined;
  if (outcomes.every(({ isLost, isCommitted }) => isLost && isCommitted)) return "told";
  if (outcomes.some(mayBeAcknowledged)) return "maybe";
  return outcomes.every(({ isLost }) => isLost) ? "never" : undefined;
}

import { sidsOf } from "../../lists.ts";
import type { Block, Cell } from "../../render/document.ts";
import type { AttemptMember, LeaderAttempt } from "../../rounds/zab-progress.ts";
import { sanitize } from "../../text/strip-control-characters.ts";
import { isQuorum, supportOf } from "../../trace/cluster/quorum.ts";
import type { PhaseEvent } from "../../trace/format/events.ts";
import { toValidRanges } from "../../writes/zxid-set.ts";
import { shortZxid } from "../../zxid.ts";
import { textCell } from "../message-tables/vote-table.ts";
import { countTransactions, formatRangeLines, type ZabContext, zxidCell } from "./context.ts";
import { elapsedTimeColumn } from "./discovery.ts";
import type { PhaseMessages } from "./messages.en.ts";
import { buildMemberTable, type Column } from "./table.ts";

export function renderSynchronization(attempt: LeaderAttempt, context: ZabContext): Block[] {
  const { messages, zab, servers } = context;
  const participants = attempt.members.filter(({ synchronization, acknowledged }) => synchronization ?? acknowledged);
  const shown = participants.filter(({ sid }) => servers?.includes(sid) ?? true);
  const blocks: Block[] = [];
  if (shown.length > 0) {
    const table = buildMemberTable(shown, attempt.leader, columnsOf(attempt, context), context);
    const note = captionOf(attempt, context);
    blocks.push({ kind: "subheading", text: zab.phases.synchronization, note }, { kind: "table", table });
  }
  const texts = endTexts(attempt, context);
  if (texts.length > 0) blocks.push({ kind: "line", text: messages.sentences(texts) });
  return blocks;
}

function captionOf({ leader, members }: LeaderAttempt, { zab }: ZabContext): string {
  const zxid = members.find(({ sid }) => sid === leader)?.discovery?.detail.zxid;
  if (zxid !== undefined) return zab.history(leader, shortZxid(zxid));
  const epochs = members.flatMap(({ synchronization, broadcast }) => [
    synchronization?.detail.epoch,
    broadcast?.detail.epoch,
  ]);
  return zab.under(
    leader,
    epochs.find((epoch) => epoch !== undefined),
  );
}

function columnsOf({ leader }: LeaderAttempt, context: ZabContext): Column[] {
  const { zab, signs } = context;
  const { columns } = zab;
  return [
    elapsedTimeColumn(({ synchronization }) => synchronization?.t, context),
    {
      head: columns.had,
      cell: ({ discovery, synchronization }) => zxidCell(synchronization?.detail.from ?? discovery?.detail.zxid),
      joins: { into: columns.has, head: columns.hadAndHas },
    },
    {
      head: columns.mode,
      flexible: true,
      cell: ({ synchronization }) => (synchronization ? [describeSyncReason(synchronization, context)] : textCell("")),
    },
    { head: columns.drops, cell: (member) => dropsCell(member, context) },
    { head: columns.gets, cell: (member) => getsCell(member, context) },
    {
      head: columns.has,
      cell: ({ sid, discovery, synchronization }) =>
        zxidCell(synchronization?.detail.zxid ?? (sid === leader ? discovery?.detail.zxid : undefined)),
    },
    {
      head: columns.acknowledges,
      cell: ({ acknowledged }) => (acknowledged ? [{ text: signs.check, tone: "quorum" }] : textCell("")),
    },
  ];
}

/** After a TRUNC, some writes leave the log but stay in memory. The cell marks those. */
function dropsCell({ synchronization }: AttemptMember, context: ZabContext): Cell {
  const { mode, discarded, inTree } = synchronization?.detail ?? {};
  const kept = mode === "TRUNC" ? formatRangeLines(toValidRanges(inTree), context).map(context.zab.logOnly) : [];
  return rangesCell([...formatRangeLines(toValidRanges(discarded), context), ...kept]);
}

function getsCell({ synchronization }: AttemptMember, context: ZabContext): Cell {
  const { mode, received } = synchronization?.detail ?? {};
  const lines = formatRangeLines(toValidRanges(received), context);
  return lines.length === 0 && mode === "SNAP" ? textCell(context.zab.snapshot) : rangesCell(lines);
}

function rangesCell(lines: readonly string[]): Cell {
  return lines.length === 0 ? textCell("") : lines.map((text) => ({ text }));
}

function endTexts({ leader, members }: LeaderAttempt, { cluster, zab, simulated }: ZabContext): string[] {
  if (!simulated) return [];
  const acknowledged = members.filter((member) => member.acknowledged);
  const serving = members.filter(({ broadcast }) => broadcast);
  const epoch = acknowledged[0]?.acknowledged?.epoch;
  const begins = members.some(({ sid, synchronization }) => sid === leader && synchronization);
  const support = supportOf(cluster, sidsOf(acknowledged));
  const texts: string[] = [];
  if (epoch !== undefined) {
    texts.push(zab.acknowledged(sidsOf(acknowledged), epoch, begins ? support : undefined, isQuorum(support)));
  }
  if (serving.length > 0) {
    const same = sidsOf(serving).join() === sidsOf(acknowledged).join();
    texts.push(zab.serving(sidsOf(serving), serving[0]?.broadcast?.detail.epoch, same));
  }
  return texts;
}

/** Such as "DIFF, lacks 2 transactions". The text may wrap at `breakAt`. */
function describeSyncReason({ detail }: PhaseEvent, context: ZabContext): { text: string; breakAt?: number } {
  const { zab } = context;
  const { mode } = detail;
  const why = whyText(detail, zab);
  if (mode === undefined) return { text: why ?? "" };
  if (!why) return { text: mode };
  const text = zab.mode(mode, why);
  return { text, breakAt: mode.length + 1 };
}

function whyText(detail: PhaseEvent["detail"], zab: PhaseMessages): string | undefined {
  const { why, from, zxid, discarded, inTree, received } = detail;
  const missingCount = received && countTransactions(toValidRanges(received));
  const extraRanges = inTree ? [...(discarded ?? []), ...inTree] : discarded;
  const extraCount = extraRanges && countTransactions(toValidRanges(extraRanges));
  switch (why) {
    case undefined:
      return undefined;
    case "same":
      return zab.same;
    case "behind":
      return zab.behind(missingCount);
    case "new-epoch":
      return zab.newEpochOnly(from === undefined ? "" : shortZxid(from), missingCount);
    case "ahead":
      return zab.ahead(extraCount);
    case "diverged":
      return zab.diverged(extraCount);
    case "other-epoch":
      return zab.otherEpoch(extraCount);
    case "too-far":
      // A follower that has every write gets a snapshot only because the leader has no recent transactions in memory.
      return missingCount || zxid === undefined ? zab.tooFar : zab.keepsNone(shortZxid(zxid));
    case "unknown":
      return zab.unknown;
    default:
      return sanitize(String(why));
  }
}

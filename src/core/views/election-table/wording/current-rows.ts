/**
 * `simulate --play` ends each step with what the servers would vote with if an election began now:
 *
 *   at first     LEADING  FOLLOWING  FOLLOWING
 *     zxid now   9        9          8
 *
 * The row `epoch now` is added if the epochs differ. An "epoch start" is a zxid such as 1:0, which is not a write.
 */
import type { ElectionTableMessages } from "../../../messages/election-table.en.ts";
import type { CurrentValues, ElectionTableCell } from "../../../render/election-table/table.ts";
import { votersOf } from "../../../timeline/history.ts";
import type { Vote } from "../../../trace/format/events.ts";
import type { Range, ZooKeeperView } from "../../../trace/trace-view.ts";
import { currentVoteAt, doEpochsDifferAt, findNewEpochStarts } from "../../../writes/current-votes.ts";
import { isEpochStart, shortZxid } from "../../../zxid.ts";
import type { DataField } from "../rows/row.ts";
import { isUnknownAt } from "../rows/shown-values.ts";

/** Item 0 applies before the first step, and item N after step N. */
export function listCurrentValues(view: ZooKeeperView, messages: ElectionTableMessages): CurrentValues[] {
  const beginning = { from: 0, to: view.steps[0]?.from ?? view.trace.events.length };
  return [beginning, ...view.steps].map((step, afterStep) => {
    const votes = listCurrentVotes(view, step.to);
    const showsEpochs = doEpochsDifferAt(view, step.to);
    const fields: DataField[] = showsEpochs ? ["peerEpoch", "zxid"] : ["zxid"];
    const rows = fields.map((field) => {
      const name = field === "zxid" ? messages.zxid : messages.epoch;
      const cells = buildCells(view, field, votes, step.to);
      return { label: messages.current.label(name), pastLabel: name, field, isIndented: true, cells, afterStep };
    });
    return {
      rows,
      epochNote: showsEpochs ? describeNewEpoch(view, step, messages) : undefined,
      zxidNote: describeNewEpochStarts(view, step, messages),
      // A follower that gets a copy of the leader's data gets 1:0 with it, while the leader still shows its last write.
      putsFollowerAhead: findNewEpochStarts(view, step).some(({ kind }) => kind === "copy"),
      hasEpochStart: votes.some((vote) => vote && isEpochStart(vote.zxid)),
    };
  });
}

/** By column. An observer has no vote. */
type Votes = readonly (Vote | undefined)[];

function listCurrentVotes(view: ZooKeeperView, moment: number): Votes {
  const voters = votersOf(view.clusterAt(moment));
  const { servers } = view.trace.header.cluster;
  return servers.map(({ sid }) => (voters.has(sid) ? currentVoteAt(view, sid, moment) : undefined));
}

function buildCells(view: ZooKeeperView, field: DataField, votes: Votes, moment: number): ElectionTableCell[] {
  return view.trace.header.cluster.servers.map((server, column) => {
    const vote = votes[column];
    if (!vote) return { text: "-", meaning: { kind: "no-vote" } };
    if (isUnknownAt(view, field, server, moment)) return { text: "" };
    if (field === "peerEpoch") return { text: String(vote.peerEpoch) };
    return { text: shortZxid(vote.zxid), meaning: { kind: "zxid", zxid: vote.zxid } };
  });
}

function describeNewEpoch(view: ZooKeeperView, step: Range, messages: ElectionTableMessages): string | undefined {
  const serving = view
    .ofType("phase", step)
    .findLast(({ event }) => event.phase === "broadcast" && event.sid === event.detail.leader)?.event;
  return serving?.detail.epoch === undefined ? undefined : messages.beginsEpoch(serving.sid, serving.detail.epoch);
}

/** Explains each zxid such as 1:0 that first appears in `step`. Undefined if there is none. */
export function describeNewEpochStarts(
  view: ZooKeeperView,
  step: Range,
  messages: ElectionTableMessages,
): string | undefined {
  const sentences = findNewEpochStarts(view, step).map((origin) =>
    origin.kind === "copy"
      ? messages.current.copiedStart(origin.epoch, origin.leader, origin.receivers)
      : messages.current.keptStart(origin.epoch, origin.leader),
  );
  return sentences.length === 0 ? undefined : messages.sentences(sentences);
}

/**
 * The sentences between the headline and the table. A function that has nothing to say returns "".
 *
 *   5 servers, so 3 votes are needed. (2, 8) is a vote for S2, whose zxid is 8.       renderLegend
 *   The higher epoch wins, then the higher zxid (last write), then the higher sid.    describeRule
 *   After a ✔, servers wait 200 ms for a better vote.                                 describeWait
 */

import { sidsOf } from "../../../lists.ts";
import type { ElectionTableMessages } from "../../../messages/election-table.en.ts";
import { findInferredServers } from "../../../timeline/unknown-periods.ts";
import { groupSupportOf, shownSupportOf, supportOf } from "../../../trace/cluster/quorum.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import type { Wording } from "../../notation.ts";
import { timingOf } from "../../timing.ts";
import type { CellState } from "../rows/cells.ts";
import { type Row, votesIn } from "../rows/row.ts";
import type { ElectionTableOptions } from "../rows/select-steps.ts";
import { usesEpochStart } from "../rows/shown-values.ts";
import { describeAssumedVotes } from "./assumptions.ts";
import { describeVotes } from "./example-vote.ts";
import type { ZxidKey } from "./zxid-key.ts";

export function renderLegend(view: ZooKeeperView, rows: readonly Row[], wording: Wording, key: ZxidKey): string {
  const { messages } = wording;
  return messages.sentences([
    ...describeQuorum(view, messages),
    ...describeMemberChanges(view, messages),
    ...describeVotes(view, rows, wording, key),
    ...describeAssumedVotes(view.trace.header.cluster.servers, () => rows.flatMap(votesIn), messages),
  ]);
}

export function describeQuorum(view: ZooKeeperView, messages: ElectionTableMessages): string[] {
  const { cluster } = view.trace.header;
  const participants = cluster.servers.filter(({ role }) => role === "participant");
  const voters = participants.filter(({ weight }) => weight !== 0);
  const votersIn = (group: number) => voters.filter((server) => (server.group ?? 0) === group).map(({ sid }) => sid);
  const groups = (groupSupportOf(cluster, []) ?? []).map(({ group }) => votersIn(group));
  const observers = cluster.servers.filter(({ role, member }) => role === "observer" && member !== false).length;
  const weightless = participants.flatMap(({ sid, weight }) => (weight === 0 ? [sid] : []));
  const support = shownSupportOf(cluster, []);
  // If the members change, the legend names only the initial voters, because only the leader's log shows all observers.
  const membersChange = view.ofType("members").length > 0 && !support.guessed;
  const needed = membersChange
    ? messages.neededAtFirst(sidsOf(voters), support)
    : messages.needed(voters.length, { observers, weightless }, support, groups);
  const weights = messages.weights(cluster.servers);
  const quorum = support.unit === "weight" ? [weights, needed] : [needed, weights];
  return quorum.filter((text) => text !== "");
}

/** After a reconfiguration: who votes at the end, and who still runs without being a member. */
function describeMemberChanges(view: ZooKeeperView, messages: ElectionTableMessages): string[] {
  if (view.ofType("members").at(-1)?.event.inferred) return [messages.unknownSince];
  const end = view.trace.events.length;
  const cluster = view.clusterAt(end);
  const voters = cluster.servers.filter(({ role }) => role === "participant");
  const isUp = (sid: number) => view.servers.of(sid, end)?.presence === "up";
  const nonMembers = cluster.servers.filter(({ sid, member }) => member === false && isUp(sid));
  const sentences: string[] = [];
  if (cluster !== view.clusterAt(0)) sentences.push(messages.neededSince(sidsOf(voters), supportOf(cluster, [])));
  if (nonMembers.length > 0) sentences.push(messages.strangers(sidsOf(nonMembers)));
  return sentences;
}

export function describeRule(view: ZooKeeperView, { messages, notation }: Wording): string {
  return notation.hasEpochRows || usesEpochStart(view) ? messages.rules.withEpochs : messages.rules.plain;
}

/** Needed only if a candidate has a check mark, and then another one is elected. */
export function describeWait(
  view: ZooKeeperView,
  rows: readonly Row[],
  { messages, signs }: Pick<ElectionTableOptions, "messages" | "signs">,
): string {
  if (view.trace.header.source === "log") return "";
  let withCheckMark: (number | null)[] = [];
  for (const row of rows) {
    withCheckMark.push(...(row.support ?? []).filter(({ isEnough }) => isEnough).map(({ vote }) => vote.leader));
    const winner = winnerIn(row);
    if (winner === undefined) continue;
    const isOvertaken = withCheckMark.some((sid) => sid !== winner);
    if (isOvertaken) return messages.waitsAfterCheck(signs.check, timingOf(view).finalizeWait);
    withCheckMark = [];
  }
  return "";
}

function winnerIn({ cause }: Row): number | undefined {
  if (cause.kind === "elected") return cause.leader;
  return "wins" in cause ? cause.wins : undefined;
}

/** Explains the cells "(LEADING)" and "unknown", and those that come from the logs of other servers. */
export function describeSpecialCells(
  view: ZooKeeperView,
  rows: readonly Row[],
  messages: ElectionTableMessages,
): string {
  const kinds = new Set(rows.flatMap(({ cellStates }) => [...cellStates.values()].map(({ kind }) => kind)));
  const showsState = (cell: CellState | undefined) => cell && !["off", "down", "unknown"].includes(cell.kind);
  const inferred = findInferredServers(view).filter((sid) => rows.some((row) => showsState(row.cellStates.get(sid))));
  const sentences: string[] = [];
  if (kinds.has("elected")) sentences.push(messages.notServing(view.trace.header.source === "log"));
  if (kinds.has("unknown")) sentences.push(messages.unknownState);
  if (inferred.length > 0) sentences.push(messages.inferredCells(inferred));
  return messages.sentences(sentences);
}

/**
 * The scenes of a row in which no server changes its vote. Most such rows get one scene, such as "S3 joins S2."
 * A row in which servers cast their first votes gets three:
 *
 *   S3 fails. 2 voters are LOOKING. A quorum is 2 votes.
 *   First, S1 and S2 vote for themselves.
 *   Each voter sends its vote to all other voters.
 */
import { sidsOf, sortUnique } from "../../lists.ts";
import type { Flight, Scene } from "../../render/animation.ts";
import { isLinked } from "../../render/election-table/network-faults.ts";
import { timelineOf } from "../../timeline/timeline.ts";
import { sameVote } from "../../trace/cluster/compare-votes.ts";
import { supportOf } from "../../trace/cluster/quorum.ts";
import type { StateEvent, VoteEvent } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import type { RowCause } from "../election-table/rows/row.ts";
import { drawDroppedVotes, drawFirstVotes, drawReplies } from "./flights.ts";
import { describeNewStates } from "./logged-states.ts";
import { buildLabelScene, buildScene, type PlannedScene, type SceneContext } from "./scene.ts";

/** The event in which a server casts a vote. */
type Cast = Occurrence<VoteEvent>;

export function buildStateScenes(context: SceneContext): PlannedScene[] {
  const { row, above, view, columnSids } = context;
  const scene = { ...buildLabelScene(context), statement: describeNewStates(row, above, view) };
  const voters = columnSids.filter((sid) => row.cellStates.get(sid)?.kind === "vote");
  const firstVotes = voters.flatMap((sid) => findNewOwnVote(sid, context) ?? []);
  const sent = drawFirstVotes(firstVotes, scene.network, context);
  const dropped = drawDroppedVotes(scene.network, context);

  const beginsRound = firstVotes.length > 0 && row.counts.length > 0;
  if (!beginsRound) {
    // One scene has room for one kind of message.
    const flights = [dropped, sent, drawReplies(context)].find(({ length }) => length > 0);
    // The caption always names a leader that gives up. It names a follower only if the label gives no other cause.
    const lostRoles = describeLostRoles(isOnlyTime(row.cause) ? "any role" : "leader", context);
    return [{ ...scene, lostRoles, ...(flights && { flights }) }];
  }
  const beforeVoting: PlannedScene = {
    ...hideVotes(scene, firstVotes, context),
    lostRoles: describeLostRoles("leader", context),
    statement: describeLooking(voters, scene.network, context) ?? scene.statement,
    flights: dropped,
  };
  return [beforeVoting, ...buildFirstVoteScenes(firstVotes, sent, context)];
}

/** The vote for itself with which the server has entered an election since the row above. */
function findNewOwnVote(sid: number, { row, above, view }: SceneContext): Cast | undefined {
  const cast = findWhenVoteWasTaken(sid, row.moment, view);
  if (!cast || cast.index < (above?.moment ?? 0)) return undefined;
  const entersElection = cast.event.was === null;
  return entersElection && cast.event.vote.leader === sid ? cast : undefined;
}

/** The event in which the server took the vote that it holds. Repeating that vote in a newer election does not count. */
export function findWhenVoteWasTaken(sid: number, moment: number, view: ZooKeeperView): Cast | undefined {
  const cast = timelineOf(view).voteAt(sid, moment);
  const isRepeated = cast && sameVote(cast.event.was, cast.event.vote);
  return isRepeated ? findWhenVoteWasTaken(sid, cast.index, view) : cast;
}

/** Shows the servers as LOOKING, just before they cast these votes. The table does not have the row yet. */
function hideVotes(scene: PlannedScene, votes: readonly Cast[], context: SceneContext): PlannedScene {
  const { row, rowIndex } = context;
  const cellStates = new Map(row.cellStates);
  for (const { event, line } of votes) cellStates.set(event.sid, { kind: "looking", line: line - 1 });
  return { ...scene, ...buildScene({ cellStates, moment: row.moment }, rowIndex, context), network: scene.network };
}

function buildFirstVoteScenes(votes: readonly Cast[], flights: Flight[], context: SceneContext): PlannedScene[] {
  const { row, rowIndex, view } = context;
  const scene = buildScene(row, rowIndex + 1, context);
  const { sids, events } = listSidsAndLines(votes);
  // These servers then hear of a newer election, and repeat their votes in it.
  const inOlderElection = votes.filter(({ event }) => {
    const latest = timelineOf(view).voteAt(event.sid, row.moment);
    return latest && latest.event.electionEpoch > event.electionEpoch;
  });
  const behind = listSidsAndLines(inOlderElection).sids;
  const source = "logicalclock.incrementAndGet(), updateProposal(getInitId(), …)";
  return [
    { ...scene, statement: { kind: "own-votes", sids, events }, source },
    { ...scene, statement: { kind: "sent", sids, events, behind }, flights, source: "sendNotifications()" },
  ];
}

/** "2 voters are LOOKING. A quorum is 2 votes." If cut links keep each from hearing a quorum, it says that too. */
function describeLooking(sids: readonly number[], network: Scene["network"], { row, view, columnSids }: SceneContext) {
  const support = supportOf(view.clusterAt(row.moment), sids);
  // Real logs may miss some servers, and the number of voters says little with weights or groups.
  if (view.trace.header.source === "log" || support.unit !== "votes") return undefined;
  const hasLeader = view.leadersAt(row.moment).length > 0;
  const statement = { kind: "looking", sids, support, hasLeader, events: [view.lineBefore(row.moment)] } as const;
  if (!network) return statement;
  const columns = sids.map((sid) => columnSids.indexOf(sid));
  const countHeardBy = (to: number) => columns.filter((from) => isLinked(network, from, to)).length;
  const mostHeard = Math.max(...columns.map(countHeardBy));
  return mostHeard < support.need ? { ...statement, mostHeard } : statement;
}

/** "S3 gives up, and becomes LOOKING", for those that had this role in the row above, unless the row's label names them. */
function describeLostRoles(role: "leader" | "any role", { row: { cause, moment }, above, view }: SceneContext) {
  if (view.trace.header.source === "log" || cause.kind === "repeats") return undefined;
  const inLabel = cause.kind === "looking" ? [...cause.ahead, ...cause.givingUp] : [];
  const changes = view.ofType("state", { from: above?.moment ?? 0, to: moment });
  const lastChanges = new Map(changes.map((change) => [change.event.sid, change]));
  const losses = [...lastChanges.values()].filter(({ event }) => {
    const hadRole = role === "leader" ? event.from === "LEADING" : event.from !== "DOWN";
    return hadRole && event.to === "LOOKING" && !inLabel.includes(event.sid);
  });
  return losses.length > 0 ? ({ kind: "lost-roles", ...listSidsAndLines(losses) } as const) : undefined;
}

/** Whether the row's label is only a time, such as "1.8 s later". */
function isOnlyTime(cause: RowCause): boolean {
  return cause.kind === "looking" && cause.ahead.length === 0 && cause.givingUp.length === 0;
}

/** A statement names its servers, and the trace lines that prove it. */
function listSidsAndLines(found: readonly Occurrence<StateEvent | VoteEvent>[]) {
  return { sids: sidsOf(found.map(({ event }) => event)), events: sortUnique(found.map(({ line }) => line)) };
}

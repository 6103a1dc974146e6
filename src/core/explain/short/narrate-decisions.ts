import { wrongTurnBefore } from "../../timeline/detours.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import { isHearsay } from "../../timeline/unknown-periods.ts";
import { condenseThreshold } from "../../trace/cluster/servers.ts";
import type { DecideEvent, StateEvent } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import type { ZooKeeperSegment } from "../../trace/trace-view.ts";
import { describeElection, findElectingDecision, findWait } from "./how-elected.ts";
import { type DraftItem, mergeInto, mergeWindowMs, type StatementList } from "./statement-list.ts";

/** Tells who is elected, and who follows. Servers that decide at about the same time as their leader share its item. */
export class DecisionNarrator {
  readonly #timeline: Timeline;
  readonly #list: StatementList;
  /** The servers that have a `state` event. Real logs may have none for a server, so its state is unknown. */
  readonly #sidsWithStates: ReadonlySet<number>;
  /** In a large ensemble, the last vote changes around a decision are left out. */
  readonly #isLarge: boolean;

  constructor(timeline: Timeline, list: StatementList) {
    const { view } = timeline;
    this.#timeline = timeline;
    this.#list = list;
    this.#sidsWithStates = new Set(view.ofType("state").map(({ event }) => event.sid));
    this.#isLarge = view.trace.header.cluster.servers.length > condenseThreshold;
  }

  /** `change` makes a server LEADING. */
  tellLeader(change: Occurrence<StateEvent>): void {
    const timeline = this.#timeline;
    const term = timeline.terms.find(({ began }) => began?.index === change.index);
    const decision = term && findElectingDecision(term, timeline);
    if (!decision) {
      this.#tellUnelectedLeader(change);
      return;
    }
    const wait = findWait(decision, timeline);
    if (wait) this.#list.add(wait, change, wait.events);
    const election = describeElection(decision, change.index + 1, timeline);
    this.#list.add({ ...election, isHearsay: isHearsay(change.event) }, change, [decision.line, change.line]);
  }

  /** Ignores the leader's own decision, which `tellLeader` tells. */
  tellFollower(decision: Occurrence<DecideEvent>, step: ZooKeeperSegment): void {
    const { sid, leader, via, inferred = false } = decision.event;
    if (sid === leader) return;
    // The state change is the event right after the decision.
    const observes = this.#timeline.stateAt(sid, decision.index + 2) === "OBSERVING";
    if (via === "joined") {
      const turn = wrongTurnBefore(decision.event);
      if (turn) this.#list.add({ kind: "tried-first", ...turn }, decision);
      this.#list.addOrMerge({ kind: "joins", sids: [sid], leader, observes, isHearsay: inferred }, decision);
      return;
    }
    if (observes) {
      this.#tellInOwnItem(decision, { observes });
    } else if (this.#isLeaderAboutToLead(decision, step)) {
      // The leader's "is elected" item comes next and names this follower, so only its vote changes are left to tell.
      this.#tellVotesBeforeElection();
    } else {
      this.#tellWithElectionIfPossible(decision);
    }
  }

  #tellVotesBeforeElection(): void {
    const hasJustToldVotes = this.#list.statements.at(-1)?.kind === "vote-changed";
    if (this.#isLarge && hasJustToldVotes) return;
    this.#list.flushVoteChanges();
  }

  /** Adds the follower to its leader's "is elected" item, if no item has followed it. */
  #tellWithElectionIfPossible(decision: Occurrence<DecideEvent>): void {
    const { sid } = decision.event;
    // Settle the waiting vote changes first. If they become an item, "is elected" is no longer the last one.
    if (this.#isLarge) this.#list.voteChanges.reset(sid);
    else this.#list.flushVoteChanges();

    const elected = this.#findJustElected(decision.event);
    if (elected) {
      elected.followers.push(sid);
      mergeInto(elected, decision);
    } else {
      this.#tellInOwnItem(decision, { observes: false });
    }
  }

  #tellInOwnItem(decision: Occurrence<DecideEvent>, { observes }: { readonly observes: boolean }): void {
    const { sid, leader, supporters } = decision.event;
    const isCounted = supporters.length > 0;
    const leaderState = this.#sidsWithStates.has(leader) ? this.#timeline.stateAt(leader, decision.index) : undefined;
    this.#list.addOrMerge({ kind: "follows", sids: [sid], leader, leaderState, observes, isCounted }, decision);
  }

  #tellUnelectedLeader(change: Occurrence<StateEvent>): void {
    const { sid, reason } = change.event;
    // A log with missing lines can look like a handover, so also require a membership change.
    const isHandover = reason === "reconfigured" && this.#timeline.view.ofType("members").length > 0;
    if (isHandover) this.#list.add({ kind: "takes-over", leader: sid }, change);
    else this.#list.add({ kind: "seen", sids: [sid], state: "LEADING", isHearsay: isHearsay(change.event) }, change);
  }

  /** The "is elected" item of the chosen leader, if it is recent and the last in the list. */
  #findJustElected(decision: DecideEvent): DraftItem<"elected"> | undefined {
    const elected = this.#list.findMergeTarget("elected", decision, ({ leader }) => leader === decision.leader);
    return elected === this.#list.statements.at(-1) ? elected : undefined;
  }

  #isLeaderAboutToLead({ event, index }: Occurrence<DecideEvent>, step: ZooKeeperSegment): boolean {
    const timeline = this.#timeline;
    const term = timeline.terms.find(({ sid, began }) => sid === event.leader && began && began.index > index);
    if (!term?.began) return false;
    const isSoon = term.began.index < step.to && term.began.event.t - event.t <= mergeWindowMs;
    if (!isSoon || timeline.leaderOf(event.sid, term.began.index) !== event.leader) return false;
    return findElectingDecision(term, timeline) !== undefined;
  }
}

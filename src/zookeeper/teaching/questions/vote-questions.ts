import { sameVote } from "../../../trace/cluster/vote-order.ts";
import type { ReceiveEvent, Vote } from "../../../trace/format/events.ts";
import type { ZooKeeperView } from "../../../trace/view/typed-zookeeper-trace.ts";
import { buildChoices, type IncomingVote, type VoteQuestion } from "./question.ts";
import { mistakenVotes } from "./vote-rules.ts";

/** The maximum number of received votes in one question. */
const maxReceivedVotes = 3;

/** Tracks one server's vote and collects the votes that it receives, in order to build a question from them. */
class Listener {
  readonly sid: number;
  readonly #initial: Vote;
  #held: Vote;
  #clock: number;
  #hasQuorum = false;
  #since: { readonly holds: Vote; readonly clock: number; readonly hasQuorum: boolean } | undefined;
  #heard: (IncomingVote & { readonly index: number })[] = [];
  /**
   * The event index of the first vote change, by any server, since the current quiz question began collecting votes.
   */
  #changedAt: number | undefined;

  constructor(sid: number, vote: Vote, clock: number) {
    this.sid = sid;
    this.#initial = vote;
    this.#held = vote;
    this.#clock = clock;
    this.begin();
  }

  begin(): void {
    this.#since = { holds: this.#held, clock: this.#clock, hasQuorum: this.#hasQuorum };
    this.#heard = [];
    this.#changedAt = undefined;
  }

  /** Records that some server changed its vote at this event index. */
  notes(index: number): void {
    this.#changedAt ??= index;
  }

  counts(quorum: boolean): void {
    this.#hasQuorum = quorum;
  }

  votes(vote: Vote, clock: number): void {
    this.#held = vote;
    this.#clock = clock;
    this.#hasQuorum = false;
  }

  /**
   * Adds a received vote to the current question. Returns false if the question has ended, is full, or already has a
   * vote from that sender.
   */
  hears({ from, vote, electionEpoch }: ReceiveEvent, index: number): boolean {
    if (!this.#since || this.#heard.length === maxReceivedVotes || this.#heard.some((one) => one.from === from))
      return false;
    this.#heard.push({ from, vote, electionEpoch, index });
    return true;
  }

  /** Stops collecting and returns the question about the received votes, if there is one to ask. */
  end(lineOf: (index: number) => number): VoteQuestion | undefined {
    const [since, heard] = [this.#since, this.#heard];
    this.#since = undefined;
    this.#heard = [];
    const last = heard.at(-1);
    if (!since || !last) return undefined;
    const { holds, clock: electionEpoch, hasQuorum } = since;
    const heardVotes = heard.map(({ from, vote, electionEpoch }) => ({ from, vote, electionEpoch }));
    const asked = { initial: this.#initial, holds, electionEpoch, hasQuorum, heard: heardVotes };
    const choices = buildChoices(this.#held, mistakenVotes(asked), voteOrder);
    if (!choices) return undefined;
    return {
      ...{ kind: "vote", sid: this.sid, ...asked, choices },
      before: Math.min(this.#changedAt ?? last.index, last.index),
      lines: heard.map(({ index }) => lineOf(index)),
    };
  }
}

/** Builds the questions about what each server votes for after receiving a few votes. */
export function voteQuestions(view: ZooKeeperView): VoteQuestion[] {
  const { events, header } = view.trace;
  const voters = new Set(header.cluster.servers.flatMap(({ sid, role }) => (role === "participant" ? [sid] : [])));
  const listeners = new Map<number, Listener>();
  const questions: VoteQuestion[] = [];
  const end = (sid: number) => {
    const question = listeners.get(sid)?.end((index) => view.lineOf(index));
    if (question) questions.push(question);
  };
  events.forEach((event, index) => {
    if (event.type === "step") {
      for (const [sid, listener] of listeners) {
        end(sid);
        listener.begin();
      }
      return;
    }
    if (!("sid" in event) || !voters.has(event.sid)) return;
    const { sid } = event;
    const listener = listeners.get(sid);
    if (event.type === "state") {
      end(sid);
      listeners.delete(sid);
    } else if (event.type === "vote") {
      if (event.by === "initial" && event.vote.leader !== null) {
        listeners.set(sid, new Listener(sid, event.vote, event.electionEpoch));
      } else {
        listener?.votes(event.vote, event.electionEpoch);
        for (const each of listeners.values()) each.notes(index);
      }
    } else if (event.type === "tally") listener?.counts(event.quorum);
    else if (event.type === "receive" && event.from !== sid && isCompared(event)) {
      // Check that the sender is still LOOKING. A delayed vote from a server that has decided would mislead, so it is
      // left out and the quiz question ends.
      const isNow = event.state === "LOOKING" && view.servers.of(event.from, index)?.state === "LOOKING";
      if (!isNow || !listener?.hears(event, index)) end(sid);
    }
  });
  for (const sid of listeners.keys()) end(sid);
  return questions;
}

/** Checks whether lookForLeader compares this notification as a vote, rather than ignoring it as invalid. */
function isCompared({ by }: ReceiveEvent): boolean {
  return by !== "observer" && by !== "member" && by !== "zxid-unknown";
}

function voteOrder(a: Vote, b: Vote): number {
  if (sameVote(a, b)) return 0;
  return (a.leader ?? -1) - (b.leader ?? -1) || (a.zxid < b.zxid ? -1 : 1);
}

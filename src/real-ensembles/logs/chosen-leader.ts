import type { Entry } from "./records.ts";

type Notification = Extract<Entry, { kind: "notification" }>;

/** Limits the memory used for a damaged log. */
const maxVoters = 1000;

/** No line says whom a server follows, so this tracks what the votes of its last election suggest. */
export class ChosenLeader {
  /** From a LEADING vote that arrived while this server was LOOKING, or from "Suggested leader". */
  selfDeclared: number | null = null;
  /** The electionEpoch of that LEADING vote. */
  selfDeclaredRound = 0;
  #ownVote: number | null = null;
  /** Named by a peer that was not LOOKING. */
  #reported: number | null = null;
  /** By sender: the last vote that arrived in the election. */
  readonly #votes = new Map<number, Notification>();
  readonly #ownSid: number;

  constructor(ownSid: number) {
    this.#ownSid = ownSid;
  }

  /** The leader that other peers named comes last, because it may be outdated. */
  get sid(): number | null {
    const votedPeer = this.#ownVote === this.#ownSid ? null : this.#ownVote;
    if (this.selfDeclared === null) return votedPeer ?? this.#reported;
    // A deposed leader also says that it leads, but fewer servers name it.
    const votes = [...this.#votes.values()];
    const countVotes = (sid: number) => votes.filter(({ vote }) => vote.leader === sid).length;
    const rivals = votes.flatMap(({ from, state }) => (state === "LEADING" ? from : []));
    if (votedPeer !== null) rivals.push(votedPeer);
    return rivals.reduce((best, sid) => (countVotes(sid) > countVotes(best) ? sid : best), this.selfDeclared);
  }

  get hasVoted(): boolean {
    return this.#ownVote !== null;
  }

  add(entry: Entry): void {
    switch (entry.kind) {
      case "notification":
        this.#addVote(entry);
        break;
      case "look":
        this.#reported = null;
        this.selfDeclared = null;
        this.#votes.clear();
        break;
      case "failure":
        if (entry.signature !== "suggested-leader") break;
        this.selfDeclared = Number(entry.args["leader"]);
        this.#votes.clear();
        break;
    }
  }

  #addVote(entry: Notification): void {
    if (entry.from === this.#ownSid) this.#ownVote = entry.vote.leader;
    else if (entry.state !== "LOOKING") this.#reported = entry.vote.leader;
    if (entry.myState !== "LOOKING") return;
    if (this.#votes.size < maxVoters) this.#votes.set(entry.from, entry);
    if (entry.state !== "LEADING") return;
    this.selfDeclared = entry.from;
    this.selfDeclaredRound = entry.vote.electionEpoch;
  }
}

import type { Entry } from "../../../logs/records.ts";

/** No line says whom a server follows, so this tracks what the votes of its last election suggest. */
export class ChosenLeader {
  /** From a LEADING vote that arrived while this server was LOOKING, or from "Suggested leader". */
  selfDeclared: number | null = null;
  /** The electionEpoch of that LEADING vote. */
  selfDeclaredRound = 0;
  #ownVote: number | null = null;
  /** Named by a peer that was not LOOKING. */
  #reported: number | null = null;
  readonly #ownSid: number;

  constructor(ownSid: number) {
    this.#ownSid = ownSid;
  }

  /** The leader that other peers named comes last, because it may be outdated. */
  get sid(): number | null {
    const votedPeer = this.#ownVote === this.#ownSid ? null : this.#ownVote;
    return this.selfDeclared ?? votedPeer ?? this.#reported;
  }

  get hasVoted(): boolean {
    return this.#ownVote !== null;
  }

  add(entry: Entry): void {
    switch (entry.kind) {
      case "notification":
        if (entry.from === this.#ownSid) this.#ownVote = entry.vote.leader;
        else if (entry.state !== "LOOKING") this.#reported = entry.vote.leader;
        if (entry.state === "LEADING" && entry.myState === "LOOKING") {
          this.selfDeclared = entry.from;
          this.selfDeclaredRound = entry.vote.electionEpoch;
        }
        break;
      case "look":
        this.#reported = null;
        this.selfDeclared = null;
        break;
      case "failure":
        if (entry.signature === "suggested-leader") this.selfDeclared = Number(entry.args["leader"]);
        break;
    }
  }
}

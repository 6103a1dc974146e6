/** Checks Zab's safety properties: no committed transaction is lost, and all servers have them in the same order. */

import { ascending } from "./initial-state.ts";
import type { ServerModel } from "./server-model.ts";
import type { Term } from "./term.ts";

export class Safety {
  /** Every zxid that was ever committed, with the epoch in which it was committed. */
  readonly #committed: Map<bigint, number>;
  #inOrder: readonly bigint[] | undefined;
  readonly #terms: Term[] = [];
  #established = -1;

  constructor(committed: readonly bigint[]) {
    this.#committed = new Map(committed.map((zxid) => [zxid, -1]));
  }

  /**
   * Checks a leader that a quorum has accepted. It must have every transaction committed in earlier epochs, with no
   * others in between.
   */
  begins(term: Term): void {
    const twin = this.#terms.find(({ epoch }) => epoch === term.epoch);
    if (twin) fail(`${term.leader.sid} and ${twin.leader.sid} both have a quorum for epoch ${term.epoch}`);
    this.#terms.push(term);
    this.#mustHave(`leader ${term.leader.sid} of epoch ${term.epoch}`, term.begin, term.epoch);
  }

  /** Records that a leader begins to serve, which commits its whole initial history. */
  serves(term: Term): void {
    if (term.epoch <= this.#established) fail(`epoch ${term.epoch} is established after ${this.#established}`);
    this.#established = term.epoch;
    this.commits(term, term.begin);
  }

  commits(term: Term, zxids: readonly bigint[]): void {
    for (const zxid of zxids) {
      if (this.#committed.has(zxid)) continue;
      this.#committed.set(zxid, term.epoch);
      this.#inOrder = undefined;
      const without = this.#terms.find(({ epoch, history }) => epoch > term.epoch && !history.includes(zxid));
      if (without)
        fail(`${zxid} is committed in epoch ${term.epoch}, and leader ${without.leader.sid} does not have it`);
    }
  }

  /** Checks that a learner that begins to serve has all committed transactions and its leader's initial history. */
  joins(account: ServerModel, term: Term): void {
    this.#mustHave(`server ${account.sid} in epoch ${term.epoch}`, account.txns, term.epoch);
    const missing = term.begin.find((zxid) => !account.txns.includes(zxid));
    if (missing !== undefined) fail(`server ${account.sid} serves without ${missing}, which its leader began with`);
  }

  /**
   * Checks that each serving server's transactions, up to its last committed one, are a prefix of the list of all
   * committed transactions.
   */
  agrees(serving: Iterable<ServerModel>): void {
    this.#inOrder ??= ascending([...this.#committed.keys()]);
    for (const { sid, txns } of serving) {
      const length = txns.findLastIndex((zxid) => this.#committed.has(zxid)) + 1;
      const differs = txns.slice(0, length).findIndex((zxid, at) => zxid !== this.#inOrder?.[at]);
      if (differs >= 0) fail(`server ${sid} has ${txns[differs]} where ${this.#inOrder[differs]} is committed`);
    }
  }

  #mustHave(who: string, txns: readonly bigint[], epoch: number): void {
    const committed = ascending([...this.#committed].filter(([, since]) => since < epoch).map(([zxid]) => zxid));
    const differs = committed.findIndex((zxid, at) => txns[at] !== zxid);
    if (differs >= 0) fail(`${who} has ${txns[differs]} where ${committed[differs]} is committed`);
  }
}

function fail(message: string): never {
  throw new Error(message);
}

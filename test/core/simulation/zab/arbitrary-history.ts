/**
 * Generates server data that a real ensemble could have left behind, by letting empty servers go through several
 * leaderships. A quorum takes part in each, and its member with the best currentEpoch and zxid leads.
 *
 * A leadership may end at any point: when only some servers have accepted its epoch, have been synchronized, or have
 * logged its writes. The leader's initial history is committed once a quorum is synchronized, and a write once a quorum
 * has it. A leader begins with a snapshot, a server can take one at any other time, and a server that joins later gets
 * one.
 */
import * as fc from "fast-check";
import type { Server } from "../../../../src/core/scenario/model/cluster.ts";
import { verifierOf } from "../arbitrary.ts";
import { ascending } from "./initial-state.ts";
import { counterOf, highest, upTo, zxidOf } from "./server-model.ts";

export const maxSids = 9;

interface ServerData {
  readonly sid: number;
  readonly votes: boolean;
  txns: bigint[];
  snapshot: bigint;
  acceptedEpoch: number;
  currentEpoch: number;
}

const picks = fc.array(fc.boolean(), { minLength: maxSids, maxLength: maxSids });

const term = fc.record({
  takePart: picks,
  accept: fc.option(picks),
  join: fc.option(picks),
  writes: fc.nat(4),
  logged: fc.array(fc.nat(4), { minLength: maxSids, maxLength: maxSids }),
  comeLate: fc.option(picks),
  snapshots: fc.option(picks),
});
type TermPlan = typeof term extends fc.Arbitrary<infer T> ? T : never;

const members = fc
  .record({
    voters: fc.integer({ min: 3, max: 7 }),
    observers: fc.constantFrom(0, 0, 1, 2),
    hierarchical: fc.constantFrom(false, false, false, true),
    weights: fc.array(fc.constantFrom(1, 1, 1, 2, 0), { minLength: maxSids, maxLength: maxSids }),
  })
  .map(({ voters, observers, hierarchical, weights }): Server[] =>
    Array.from({ length: voters + observers }, (_, index): Server => {
      const plain = { sid: index + 1, zxid: 0n, epoch: 0, acceptedEpoch: 0, electionEpoch: 0 };
      if (index >= voters) return { ...plain, role: "observer" };
      const grouped = hierarchical && { group: index % 3, weight: weights[index] ?? 1 };
      return { ...plain, role: "participant", ...grouped };
    }),
  )
  .filter((servers) => verifierOf(servers).containsQuorum(servers.map(({ sid }) => sid)));

/** Generated servers, with the transactions that have been committed among them. */
export interface GeneratedHistory {
  readonly servers: Server[];
  readonly committed: readonly bigint[];
  /** The sid of the last leader, if all servers follow it and it has written something. Otherwise null. */
  readonly inOffice: number | null;
}

export const past: fc.Arbitrary<GeneratedHistory> = fc
  .record({
    members,
    terms: fc.array(term, { maxLength: 4 }),
    describe: picks,
    inOffice: fc.boolean(),
    lack: fc.array(fc.constantFrom(0, 0, 0, 0, 1, 2), { minLength: maxSids, maxLength: maxSids }),
  })
  .map(({ members, terms, describe, inOffice, lack }): GeneratedHistory => {
    const history = new History(members);
    for (const wish of terms) history.term(wish);
    const leader = inOffice ? history.everybodyFollows(lack) : null;
    return {
      servers: toScenarioServers(members, history.had, describe),
      committed: history.committed,
      inOffice: leader,
    };
  });

class History {
  readonly had: ServerData[];
  committed: readonly bigint[] = [];
  readonly #isQuorum: (some: readonly ServerData[]) => boolean;
  #leader: ServerData | undefined;

  constructor(members: readonly Server[]) {
    const verifier = verifierOf(members);
    this.#isQuorum = (some) => verifier.containsQuorum(some.map(({ sid }) => sid));
    this.had = members.map(({ sid, role, weight }) => {
      const nothing = { txns: [], snapshot: 0n, acceptedEpoch: 0, currentEpoch: 0 };
      return { sid, votes: role === "participant" && weight !== 0, ...nothing };
    });
  }

  term(wish: TermPlan): void {
    const quorum = this.#atLeastQuorum(wish.takePart);
    const leader = quorum.reduce((best, one) => (isBetter(one, best) ? one : best));
    const epoch = Math.max(...quorum.map(({ acceptedEpoch }) => acceptedEpoch)) + 1;
    leader.snapshot = lastOf(leader);
    const accepting = quorum.filter((one) => one === leader || wish.accept?.[one.sid - 1] !== false);
    for (const one of accepting) one.acceptedEpoch = epoch;
    this.#leader = undefined;
    if (!this.#isQuorum(accepting)) return;
    const joining = accepting.filter((one) => one === leader || wish.join?.[one.sid - 1] !== false);
    for (const one of joining) follow(one, leader, epoch);
    if (!this.#isQuorum(joining)) return;
    this.committed = [...leader.txns];
    this.#leader = leader;
    this.#write(joining, leader, wish);
    for (const one of this.had.filter((other) => !joining.includes(other) && wish.comeLate?.[other.sid - 1])) {
      one.acceptedEpoch = epoch;
      one.currentEpoch = epoch;
      one.txns = [...this.committed];
      one.snapshot = highest(zxidOf(epoch, 0n), one.txns.at(-1) ?? 0n);
    }
    for (const one of this.had.filter(({ sid }) => wish.snapshots?.[sid - 1])) one.snapshot = lastOf(one);
  }

  /**
   * Makes all servers follow the last leader, with its whole history except for some of its last writes. Returns the
   * leader's sid, or null if it has written nothing, in which case its zxid is not a transaction.
   */
  everybodyFollows(lack: readonly number[]): number | null {
    const leader = this.#leader;
    if (!leader || Number((leader.txns.at(-1) ?? 0n) >> 32n) !== leader.currentEpoch) return null;
    const begin = zxidOf(leader.currentEpoch, 0n);
    const holders = (zxid: bigint) => this.had.filter(({ votes, txns }) => votes && txns.includes(zxid));
    for (const one of this.had) {
      one.acceptedEpoch = leader.acceptedEpoch;
      if (one === leader) continue;
      follow(one, leader, leader.currentEpoch);
      const last = highest(begin, (leader.txns.at(-1) ?? 0n) - BigInt(lack[one.sid - 1] ?? 0));
      one.txns = one.txns.filter((zxid) => zxid <= last);
      if (one.snapshot > last) one.snapshot = last;
    }
    this.committed = leader.txns.filter((zxid) => zxid < begin || this.#isQuorum(holders(zxid)));
    // Limit each snapshot to the committed transactions. A snapshot holds only applied transactions, and those are all
    // committed while the leader is unchanged.
    const applied = this.committed.at(-1) ?? 0n;
    for (const one of this.had) if (one.snapshot > applied) one.snapshot = applied;
    return leader.sid;
  }

  #write(joined: readonly ServerData[], leader: ServerData, { writes, logged }: TermPlan): void {
    const begin = zxidOf(leader.currentEpoch, 0n);
    for (const one of joined) {
      const count = one === leader ? writes : Math.min(writes, logged[one.sid - 1] ?? 0);
      one.txns.push(...upTo(begin + BigInt(count)));
    }
    const isCommitted = (zxid: bigint) => this.#isQuorum(joined.filter(({ txns }) => txns.includes(zxid)));
    this.committed = leader.txns.filter((zxid) => zxid < begin || isCommitted(zxid));
  }

  #atLeastQuorum(wishes: readonly boolean[]): ServerData[] {
    const voters = this.had.filter(({ votes }) => votes);
    const some = voters.filter(({ sid }) => wishes[sid - 1]);
    for (const one of voters) if (!this.#isQuorum(some) && !some.includes(one)) some.push(one);
    return some;
  }
}

function lastOf({ txns, snapshot }: ServerData): bigint {
  return highest(txns.at(-1) ?? 0n, snapshot);
}

function isBetter(one: ServerData, other: ServerData): boolean {
  if (one.currentEpoch !== other.currentEpoch) return one.currentEpoch > other.currentEpoch;
  const [a, b] = [lastOf(one), lastOf(other)];
  return a === b ? one.sid > other.sid : a > b;
}

/**
 * Synchronizes a server with its leader before the leader serves. It takes a snapshot (TRUNC or SNAP) if it has
 * transactions that the leader lacks.
 */
function follow(one: ServerData, leader: ServerData, epoch: number): void {
  one.currentEpoch = epoch;
  if (one === leader) return;
  const isBehind = one.txns.every((zxid) => leader.txns.includes(zxid)) && one.snapshot <= lastOf(leader);
  one.txns = [...leader.txns];
  if (!isBehind) one.snapshot = lastOf(leader);
}

/**
 * Converts generated histories to a scenario's servers. Each gets an explicit log, or only a zxid if that means the
 * same and `plain` asks for it. A server whose last zxid is that of a snapshot cannot have a log; if its history cannot
 * be expressed, it gets the zxid of its last transaction instead.
 */
function toScenarioServers(
  members: readonly Server[],
  all: readonly ServerData[],
  plain: readonly boolean[],
): Server[] {
  let bare = all.filter((one) => isSnapshot(one) || one.txns.length === 0 || plain[one.sid - 1]);
  const sharedBefore = (zxid: bigint) => ascending(bare.flatMap((one) => upTo(lastOf(one)))).filter((it) => it < zxid);
  for (let tries = all.length; tries > 0; tries--) {
    bare = bare.filter((one) => sharedBefore(lastOf(one) + 1n).join() === one.txns.join());
  }
  // In a scenario, an explicit log is preceded by the shared history of the servers without a log. Check whether that
  // would add transactions to a server.
  const isAmbiguous = all.some((one) => !bare.includes(one) && sharedBefore(one.txns[0] ?? 0n).length > 0);
  if (isAmbiguous) bare = bare.filter((one) => one.txns.length === 0);
  return members.map((member, index) => {
    const one = all[index];
    if (!one) return member;
    const { acceptedEpoch, currentEpoch: epoch } = one;
    if (bare.includes(one)) {
      const snapshot = one.snapshot > 0n && counterOf(one.snapshot) > 0n && { snapshot: one.snapshot };
      return { ...member, acceptedEpoch, epoch, zxid: lastOf(one), ...snapshot };
    }
    const zxid = one.txns.at(-1) ?? 0n;
    const snapshot = one.snapshot > zxid ? zxid : one.snapshot;
    const kept = one.txns.length > 0 && { log: [...one.txns], ...(snapshot > 0n && { snapshot }) };
    return { ...member, acceptedEpoch, epoch, zxid, ...kept };
  });
}

function isSnapshot(one: ServerData): boolean {
  return lastOf(one) !== (one.txns.at(-1) ?? 0n);
}

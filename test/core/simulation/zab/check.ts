/** Checks the Zab events of a trace against an independent model of each server's data. */
import type {
  CommitEvent,
  EpochEvent,
  Header,
  LoggedEvent,
  PhaseEvent,
  ProposeEvent,
  RefuseEvent,
  ResultEvent,
  StateEvent,
  StepEvent,
  TraceEvent,
  VoteEvent,
  ZxidRange,
} from "../../../../src/core/trace/format/events.ts";
import { javaContainsQuorum } from "../../election/java-reference.ts";
import { buildServerModels, findInitiallyCommitted } from "./initial-state.ts";
import { Reachability } from "./reachability.ts";
import { Safety } from "./safety.ts";
import { epochOf, ServerModel, zxidOf } from "./server-model.ts";
import { type Sync, syncFollower, type View } from "./sync.ts";
import { Term } from "./term.ts";

interface Options {
  /**
   * The transactions that are committed before the first scenario step, if the test knows more than the scenario
   * states.
   */
  readonly committed?: readonly bigint[];
  /**
   * Whether a real ensemble could have produced the servers' initial data. If not, the safety properties are not
   * checked.
   */
  readonly consistent?: boolean;
}

/**
 * Checks these properties on the events of a trace:
 *
 * - Phases occur in order, and a learner's phase follows its leader's. The epochs are written between the phases,
 *   acceptedEpoch first.
 * - Epochs only increase. A new epoch is higher than those that the quorum reported to the leader, and only one leader
 *   ever has it.
 * - A learner's synchronization mode, and the transactions that it discards and receives, match `syncFollower`.
 * - A leader serves once a quorum has its epoch as currentEpoch, and commits the transactions that a quorum has logged.
 * - Votes, phases and the result report a server's real last zxid. That zxid can decrease through a TRUNC or SNAP, or
 *   when a crash loses data in memory.
 * - No committed transaction is lost.
 */
export class ZabCheck {
  readonly #accounts: Map<number, ServerModel>;
  readonly #voters: { sid: number; weight: number; group: number }[];
  readonly #commitLogCount: number;
  readonly #safety: Safety | undefined;
  readonly #where: Reachability;
  readonly #terms = new Map<string, Term>();
  /** If the current `write` step limits its writes to some followers until the next scenario step, their sids. */
  #reach: readonly number[] | undefined;
  readonly #held = new Map<number, { readonly after: bigint; readonly kept: readonly number[] }>();
  /** The leader that each server has decided on, by sid. */
  readonly #leaders = new Map<number, number>();
  readonly #met = new Map<number, { t: number; acceptedEpoch: number; currentEpoch: number; last: bigint }>();
  /**
   * The followers of the initial leader that start without all of its transactions. They receive the missing ones with
   * the next write.
   */
  readonly #behind = new Set<number>();
  readonly #release: string;
  /**
   * The point of the synchronization at which the current scenario step crashes its servers (the step's `at`), if any.
   */
  #moment: unknown;
  #t = 0;

  constructor({ cluster, past }: Header, { committed, consistent = true }: Options = {}) {
    this.#accounts = buildServerModels(cluster, past);
    if (past?.accepted) for (const sid of past.accepted.sids) this.#account(sid).acceptedEpoch = past.accepted.epoch;
    this.#voters = cluster.servers
      .filter(({ role }) => role === "participant")
      .map(({ sid, weight = 1, group = 0 }) => ({ sid, weight, group }));
    this.#release = (cluster["release"] as string | undefined) ?? "3.8.0";
    this.#commitLogCount = (cluster["commitLogCount"] as number | undefined) ?? 500;
    const isQuorum = (sids: Iterable<number>) => this.#isQuorum(sids);
    const first = findInitiallyCommitted(cluster, this.#accounts, isQuorum);
    if (consistent) this.#safety = new Safety(committed ?? first);
    this.#where = new Reachability(cluster);
    if (typeof cluster.leader === "number") this.#install(cluster.leader, first.at(-1) ?? 0n);
  }

  add(event: TraceEvent): void {
    this.#t = event.t;
    try {
      this.#add(event);
    } catch (error) {
      throw new Error(`${this.#t} ms: ${(error as Error).message}\n${serialize(event)}`);
    }
  }

  finish({ servers }: ResultEvent): void {
    for (const { sid, state, currentEpoch, acceptedEpoch, lastZxid } of servers) {
      const account = this.#account(sid);
      assertSame(
        `result of ${sid}`,
        { state, currentEpoch, acceptedEpoch, lastZxid },
        {
          state: account.state,
          currentEpoch: account.currentEpoch,
          acceptedEpoch: account.acceptedEpoch,
          lastZxid: account.last,
        },
      );
    }
  }

  #add(event: TraceEvent): void {
    const { type } = event;
    if (type === "step") this.#began(event);
    else if (type === "state") this.#state(event);
    else if (type === "vote") this.#vote(event);
    else if (type === "decide") this.#leaders.set(event.sid, event.leader);
    else if (type === "phase") event.sid === event.detail.leader ? this.#leads(event) : this.#learns(event);
    else if (type === "epoch") event.sid === event.leader ? this.#leaderWrites(event) : this.#learnerWrites(event);
    else if (type === "refuse") this.#refuse(event);
    else if (type === "propose") this.#propose(event);
    else if (type === "logged") this.#logged(event);
    else if (type === "commit") this.#commit(event);
    else if (type === "settled") this.#settled();
  }

  /** Sets up the model for a scenario with an initial leader, which all running servers follow. */
  #install(sid: number, committed: bigint): void {
    const leader = this.#account(sid);
    const term = new Term(leader, leader.currentEpoch);
    term.stage = "broadcast";
    term.committed = committed;
    this.#terms.set(`${sid}:${term.epoch}`, term);
    for (const account of this.#accounts.values()) {
      if (!this.#where.isUp(account.sid)) continue;
      account.state = account === leader ? "LEADING" : account.votes ? "FOLLOWING" : "OBSERVING";
      account.phase = "broadcast";
      // The server has been running for some time, so it keeps appending to its current log file unless that was full.
      account.appends = account.files.some((first) => first > account.snapshot);
      this.#leaders.set(account.sid, sid);
      this.#met.set(account.sid, { ...account, last: account.last, t: 0 });
      term.joined.add(account.sid);
      term.logged.set(account.sid, account.last);
      if (account.last !== leader.last || committed !== leader.last) this.#behind.add(account.sid);
    }
    term.look(0, this.#commitLogCount);
  }

  #began(event: StepEvent): void {
    this.#where.add(event);
    const { write, wipe = [] } = event.action as { write?: number | { reach?: number[] }; wipe?: number[] };
    for (const sid of wipe) this.#accounts.set(sid, new ServerModel(sid, this.#account(sid).votes, [], 0n, 0, 0));
    this.#reach = typeof write === "object" ? write.reach : undefined;
    this.#held.clear();
    this.#moment = event.action["at"];
  }

  #state({ sid, from, to, zxid }: StateEvent): void {
    const account = this.#account(sid);
    assertSame(`state of ${sid}`, from, account.state);
    account.state = to;
    this.#behind.delete(sid);
    if (zxid !== undefined) this.#breaksOff(account);
    if (to === "DOWN") account.crash();
    if (zxid !== undefined) assertSame("what is on its disk", zxid, account.last);
    else if (to === "LOOKING") account.look();
  }

  /**
   * Applies a crash during synchronization to a server's data. In `Learner.syncWithLeader`, setCurrentEpoch comes
   * before logRequest up to 3.8.4 and 3.9.1, and last in later releases.
   */
  #breaksOff(account: ServerModel): void {
    const isEpochFirst = this.#release === "3.8.0";
    if (this.#moment === "transactions-written" && !isEpochFirst) account.synchronized();
    if (isEpochFirst && (this.#moment === "epoch-written" || this.#moment === "acknowledged")) account.unlog();
  }

  #vote({ sid, vote, by }: VoteEvent): void {
    const { last, currentEpoch } = this.#account(sid);
    if (by !== "initial" || vote.leader === null) return;
    assertSame(`initial vote of ${sid}`, vote, { leader: sid, zxid: last, peerEpoch: currentEpoch });
  }

  #leads({ sid, phase, detail: { epoch, zxid, leader: _, ...rest } }: PhaseEvent): void {
    const account = this.#account(sid);
    this.#enters(account, phase, sid);
    assertSame("nothing but that", rest, {});
    if (phase === "discovery") {
      account.lead();
      this.#meets(account);
      assertSame("epoch", epoch, undefined);
    } else {
      const term = this.#term(sid, epoch);
      assertSame("currentEpoch", account.currentEpoch, epoch);
      term.stage = phase;
      if (phase === "synchronization") {
        if (!this.#isQuorum(term.accepted))
          throw new Error(`no quorum has accepted epoch ${epoch}: ${[...term.accepted]}`);
        this.#safety?.begins(term);
      } else {
        if (!this.#isQuorum(term.joined)) throw new Error(`no quorum has epoch ${epoch}: ${[...term.joined]}`);
        term.committed = account.txns.at(-1) ?? 0n;
        account.floor = zxidOf(term.epoch, 0n);
        this.#safety?.serves(term);
        this.#agree();
      }
      term.look(this.#t, this.#commitLogCount);
    }
    assertSame("zxid", zxid, phase === "synchronization" && zxid === undefined ? zxid : account.last);
  }

  #learns(event: PhaseEvent): void {
    const { sid, phase, detail } = event;
    const account = this.#account(sid);
    this.#enters(account, phase, detail.leader);
    if (phase === "synchronization") this.#synchronizes(account, event);
    else assertSame("zxid", detail.zxid, account.last);
    if (phase === "discovery") {
      this.#meets(account);
      assertSame("epoch", detail.epoch, undefined);
    } else if (phase === "broadcast") {
      const term = this.#term(detail.leader, detail.epoch);
      assertSame("currentEpoch", account.currentEpoch, term.epoch);
      assertSame("nothing is pending", account.pending, undefined);
      assertSame("stage of the leader", term.stage, "broadcast");
      this.#safety?.joins(account, term);
      this.#agree();
    }
  }

  #enters(account: ServerModel, phase: PhaseEvent["phase"], leader: number): void {
    const before = { discovery: undefined, synchronization: "discovery", broadcast: "synchronization" } as const;
    assertSame(`phase of ${account.sid} before ${phase}`, account.phase, before[phase]);
    assertSame("leader", leader, this.#leaders.get(account.sid));
    const role = account.sid === leader ? "LEADING" : account.votes ? "FOLLOWING" : "OBSERVING";
    assertSame("state", account.state, role);
    account.phase = phase;
  }

  #meets({ sid, acceptedEpoch, currentEpoch, last }: ServerModel): void {
    this.#met.set(sid, { t: this.#t, acceptedEpoch, currentEpoch, last });
  }

  #synchronizes(account: ServerModel, { detail }: PhaseEvent): void {
    const { epoch, mode, why, zxid, from, discarded = [], inTree = [], received = [] } = detail;
    const term = this.#term(detail.leader, epoch);
    if (term.stage === "discovery") throw new Error(`leader ${detail.leader} is not synchronizing yet`);
    assertSame("acceptedEpoch", account.acceptedEpoch, term.epoch);
    assertSame("from", from, account.last);
    const views = term.viewsBetween(this.#met.get(account.sid)?.t ?? 0, this.#t);
    const outcomes = views.flatMap((view) => outcomesOf(account, view));
    const changes = { discarded: expand(discarded), inTree: expand(inTree), received: expand(received) };
    const found = serialize({ mode, why, zxid, ...changes });
    const fits = outcomes.find((outcome) => serialize(expectedSyncDetails(account, outcome)) === found);
    if (!fits)
      throw new Error(
        outcomes.map((outcome) => `expected ${serialize(expectedSyncDetails(account, outcome))}`).join("\n"),
      );
    account.pending = {
      mode: fits.sync.mode,
      cut: fits.sync.to,
      txns: fits.txns,
      last: fits.last,
      inTree: fits.inTree,
      sent: fits.sync.sent,
    };
  }

  #leaderWrites({ sid, file, epoch, was, heard = [] }: EpochEvent): void {
    const account = this.#account(sid);
    assertSame("phase", account.phase, "discovery");
    this.#writes(account, file, epoch, was);
    if (file === "currentEpoch") {
      assertSame("acceptedEpoch", account.acceptedEpoch, epoch);
      assertSame("nobody is heard here", heard, []);
      return;
    }
    for (const { sid: other, epoch: accepted } of heard) {
      assertSame(`leader of ${other}`, this.#leaders.get(other), sid);
      assertSame(`acceptedEpoch of ${other}`, accepted, this.#met.get(other)?.acceptedEpoch);
    }
    const sids = heard.map((one) => one.sid);
    if (!sids.includes(sid) || !this.#isQuorum(sids)) throw new Error(`no quorum with ${sid}: ${sids}`);
    assertSame("epoch", epoch, Math.max(...heard.map((one) => one.epoch)) + 1);
    this.#terms.set(`${sid}:${epoch}`, new Term(account, epoch));
  }

  #learnerWrites({ sid, leader, file, epoch, was, heard }: EpochEvent): void {
    const account = this.#account(sid);
    const term = this.#term(leader, epoch);
    assertSame("leader", leader, this.#leaders.get(sid));
    assertSame("nobody is heard here", heard, undefined);
    if (file === "acceptedEpoch") {
      assertSame("phase", account.phase, "discovery");
      this.#writes(account, file, epoch, was);
      term.accepted.add(sid);
      return;
    }
    assertSame("phase", account.phase, "synchronization");
    assertSame("acceptedEpoch", account.acceptedEpoch, epoch);
    if (!account.pending) throw new Error("it has written that already");
    this.#writes(account, file, epoch, was);
    account.synchronized();
    term.joined.add(sid);
    term.logged.set(sid, account.txns.at(-1) ?? 0n);
  }

  #writes(account: ServerModel, file: EpochEvent["file"], epoch: number, was: number): void {
    assertSame(`${file} before`, was, account[file]);
    // acceptedEpoch must increase, but currentEpoch may stay the same, because a server that rejoins the same leader
    // writes it again.
    if (file === "acceptedEpoch" ? epoch <= was : epoch < was) throw new Error(`${file} does not rise`);
    account[file] = epoch;
  }

  /** Checks that a follower that the leader refuses really is ahead of the leader (`StateSummary.isMoreRecentThan`). */
  #refuse({ sid, from, currentEpoch, zxid }: RefuseEvent): void {
    const [leader, follower] = [this.#met.get(sid), this.#met.get(from)];
    assertSame("phase", this.#account(sid).phase, "discovery");
    assertSame("follower", { currentEpoch, zxid }, { currentEpoch: follower?.currentEpoch, zxid: follower?.last });
    if (!leader || currentEpoch < leader.currentEpoch) throw new Error(`${from} is not ahead of ${sid}`);
    if (currentEpoch === leader.currentEpoch && zxid <= leader.last) throw new Error(`${from} is not ahead of ${sid}`);
  }

  #propose({ sid, count, zxid, reach }: ProposeEvent): void {
    const account = this.#account(sid);
    const term = this.#term(sid, account.currentEpoch);
    assertSame("phase", account.phase, "broadcast");
    assertSame("reach", reach, this.#reach);
    const zxids = Array.from({ length: count }, (_, at) => account.last + BigInt(at) + 1n);
    assertSame("zxid", zxid, zxids.at(-1));
    if (reach)
      this.#held.set(sid, { after: account.last, kept: this.#serving(sid).filter((it) => !reach.includes(it)) });
    account.log(zxids);
    term.history.push(...zxids);
    term.logged.set(sid, zxid);
    term.look(this.#t, this.#commitLogCount);
  }

  #logged({ sid, leader, count, zxid }: LoggedEvent): void {
    const account = this.#account(sid);
    const { pending } = account;
    const term = this.#term(leader, pending ? account.acceptedEpoch : account.currentEpoch);
    assertSame("leader", leader, this.#leaders.get(sid));
    // From 3.8.5 on, a server may log transactions during its synchronization, before it writes its currentEpoch. In
    // 3.8.0 it may not.
    if (this.#release === "3.8.0") assertSame("nothing is pending", pending, undefined);
    if (account.phase === "discovery" || !account.phase) throw new Error(`${sid} is in no phase to log`);
    const begin = term.history.indexOf((pending ?? account).txns.at(-1) ?? 0n) + 1;
    const zxids = term.history.slice(begin, begin + count);
    assertSame("proposals", [zxids.length, zxids.at(-1)], [count, zxid]);
    if (!account.votes && zxid > term.committed) throw new Error(`observer ${sid} logs what is not committed`);
    const held = this.#held.get(leader);
    if (held && zxid > held.after && held.kept.includes(sid)) throw new Error(`${sid} is not reached`);
    if (pending) account.pending = { ...pending, txns: [...pending.txns, ...zxids], last: zxid };
    else account.log(zxids);
    term.logged.set(sid, zxid);
    this.#behind.delete(sid);
    this.#agree();
  }

  #commit({ sid, count, zxid, servers }: CommitEvent): void {
    const account = this.#account(sid);
    const term = this.#term(sid, account.currentEpoch);
    assertSame("phase", account.phase, "broadcast");
    const isHeld = zxid > (this.#held.get(sid)?.after ?? zxid);
    if (isHeld && !this.#isQuorum([sid])) throw new Error("nothing commits before the next step");
    const zxids = term.history.filter((other) => other > term.committed && other <= zxid);
    assertSame("transactions", [zxids.length, zxids.at(-1)], [count, zxid]);
    const loggers = [...term.logged].filter(([, upTo]) => upTo >= zxid).map(([other]) => other);
    const voters = loggers.filter((other) => this.#account(other).votes).sort((a, b) => a - b);
    const unknown = servers.filter((other) => !voters.includes(other));
    assertSame("who has not logged that", unknown, []);
    assertSame(
      "order of servers",
      servers,
      [...new Set(servers)].sort((a, b) => a - b),
    );
    if (!servers.includes(sid) || !this.#isQuorum(servers)) throw new Error(`no quorum with ${sid}: ${servers}`);
    term.committed = zxid;
    this.#behind.delete(sid);
    this.#safety?.commits(term, zxids);
    this.#agree();
    term.look(this.#t, this.#commitLogCount);
  }

  /**
   * Checks the end of a scenario step, when no message is in transit. Each server that reaches a serving leader must
   * have all of the leader's transactions, and they must be committed.
   */
  #settled(): void {
    if (this.#reach) return;
    for (const account of this.#accounts.values()) {
      const leader = this.#leaders.get(account.sid) ?? -1;
      if (!this.#where.linked(account.sid, leader) || this.#account(leader).phase !== "broadcast") continue;
      if (account.state === "DOWN" || account.state === "LOOKING") continue;
      assertSame(`phase of ${account.sid}`, account.phase, "broadcast");
      const term = this.#terms.get(`${leader}:${account.currentEpoch}`);
      if (!term || term.leader.currentEpoch !== term.epoch) continue;
      if (!this.#behind.has(account.sid)) assertSame(`history of ${account.sid}`, account.txns, term.history);
      if (!this.#behind.has(leader)) assertSame(`committed by ${leader}`, term.committed, term.history.at(-1) ?? 0n);
    }
  }

  /**
   * Returns the sids of the servers, other than the leader itself, that are in the broadcast phase under this leader.
   */
  #serving(leader: number): number[] {
    const accounts = [...this.#accounts.values()].filter(({ phase }) => phase === "broadcast");
    return accounts.map(({ sid }) => sid).filter((sid) => sid !== leader && this.#leaders.get(sid) === leader);
  }

  #agree(): void {
    this.#safety?.agrees([...this.#accounts.values()].filter(({ phase }) => phase === "broadcast"));
  }

  #account(sid: number): ServerModel {
    const account = this.#accounts.get(sid);
    if (!account) throw new Error(`no server ${sid}`);
    return account;
  }

  #term(leader: number, epoch: number | undefined): Term {
    const term = this.#terms.get(`${leader}:${epoch}`);
    if (!term) throw new Error(`leader ${leader} never proposed epoch ${epoch}`);
    return term;
  }

  #isQuorum(sids: Iterable<number>): boolean {
    return javaContainsQuorum(this.#voters, new Set(sids));
  }
}

interface Outcome {
  readonly sync: Sync;
  readonly txns: readonly bigint[];
  readonly last: bigint;
  /** The transactions that the learner has in its data tree but not in its log. */
  readonly inTree: readonly bigint[];
}

/**
 * Returns the possible contents of a learner after its synchronization. Uncommitted proposals may arrive either with
 * the synchronization or after it.
 */
function outcomesOf(account: ServerModel, view: View): Outcome[] {
  const sync = syncFollower(account.last, view);
  const kept = sync.mode === "SNAP" ? view.committed : account.txns;
  const txns = [...kept.filter((zxid) => zxid <= sync.to), ...sync.sent];
  const last = sync.sent.at(-1) ?? sync.to;
  const more = account.votes ? view.outstanding : [];
  const inTree = { SNAP: view.inTree, TRUNC: account.treeAfter(sync.to), DIFF: [] }[sync.mode];
  const bare = { sync, txns, last, inTree };
  return more.length === 0 ? [bare] : [{ ...bare, txns: [...txns, ...more], last: more.at(-1) ?? last }, bare];
}

/** Returns the details that the trace must report for a learner's synchronization. */
function expectedSyncDetails({ txns, inTree }: ServerModel, to: Outcome) {
  const had = to.sync.mode === "SNAP" ? [...new Set([...txns, ...inTree])].sort((a, b) => (a < b ? -1 : 1)) : txns;
  return {
    mode: to.sync.mode,
    why: to.sync.why,
    zxid: to.last,
    discarded: had.filter((zxid) => !to.txns.includes(zxid) && !to.inTree.includes(zxid)),
    inTree: to.inTree.filter((zxid) => to.sync.mode === "SNAP" || zxid > to.sync.to),
    received: to.txns.filter((zxid) => !txns.includes(zxid)),
  };
}

function expand(ranges: readonly ZxidRange[]): bigint[] {
  return ranges.flatMap(([first, last]) => {
    if (last < first || epochOf(first) !== epochOf(last)) throw new Error(`no range: ${first} to ${last}`);
    return Array.from({ length: Number(last - first) + 1 }, (_, at) => first + BigInt(at));
  });
}

function assertSame(what: string, found: unknown, expected: unknown): void {
  if (serialize(found) !== serialize(expected))
    throw new Error(`${what}: ${serialize(found)}, expected ${serialize(expected)}`);
}

/** Serializes a value as JSON with sorted keys, and with zxids as `epoch:counter`. */
function serialize(value: unknown): string {
  return (
    JSON.stringify(value, (_, part: unknown) => {
      if (typeof part === "bigint") return `${epochOf(part)}:${part & 0xffffffffn}`;
      if (part === null || typeof part !== "object" || Array.isArray(part)) return part;
      return Object.fromEntries(Object.entries(part).sort(([a], [b]) => a.localeCompare(b)));
    }) ?? "undefined"
  );
}

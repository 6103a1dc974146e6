/**
 * Tests Raft's rules one by one, as in the Raft paper (figure 2 and §5.1 to §5.4) and, for pre-vote, Ongaro's thesis
 * (§9.6).
 */
import { describe, expect, test } from "vitest";
import type { Effect, Ensemble, Input } from "../../../src/other-systems/protocol-runner/protocol.ts";
import type { RaftEvent } from "../../../src/other-systems/raft/events.ts";
import { createInitialServers } from "../../../src/other-systems/raft/initial-state.ts";
import type { RaftMessage } from "../../../src/other-systems/raft/model.ts";
import { crash, type RaftOptions, type Server } from "../../../src/other-systems/raft/model.ts";
import { step } from "../../../src/other-systems/raft/protocol.ts";

const options: RaftOptions = { electionTimeout: [150, 300], heartbeat: 50, preVote: false, checkQuorum: false };
const zxid = (epoch: number, counter: number) => (BigInt(epoch) << 32n) + BigInt(counter);

/** Returns five servers in term 2, whose logs end at term 2, index 8. `second` gives server 2 a different last zxid. */
function fiveServers(preVote = false, second = zxid(2, 8)): Ensemble<RaftOptions> {
  const servers = [1, 2, 3, 4, 5].map((sid) => ({
    sid,
    zxid: sid === 2 ? second : zxid(2, 8),
    epoch: 2,
    role: "participant" as const,
  }));
  return { servers, leader: null, options: { ...options, preVote } };
}

type RaftEffect = Effect<RaftMessage, RaftEvent>;

/** A test harness that feeds inputs to one Raft server and keeps the effects of the last input. */
class ServerHarness {
  server: Server;
  effects: readonly RaftEffect[] = [];

  constructor(sid: number, ensemble = fiveServers()) {
    const server = createInitialServers(ensemble).get(sid);
    if (!server) throw new Error(`no server ${sid}`);
    this.server = server;
    this.give({ kind: "start", reason: "start" });
  }

  give(input: Input<RaftMessage>): this {
    const { state, effects } = step(this.server, input);
    this.server = state;
    this.effects = effects;
    return this;
  }

  hear(from: number, message: RaftMessage): this {
    return this.give({ kind: "message", from, message });
  }

  timeOut(): this {
    return this.give({ kind: "timer", name: "election" });
  }

  get sent(): RaftMessage[] {
    return this.effects.flatMap((effect) => (effect.kind === "send" ? [effect.message] : []));
  }

  get why(): string[] {
    return this.effects.flatMap(({ ...effect }) =>
      effect.kind === "event" && effect.event.type === "ballot" ? [effect.event.why] : [],
    );
  }
}

const requestVote = (term: number, lastLogTerm = 2, lastLogIndex = 8): RaftMessage => ({
  kind: "RequestVote",
  term,
  lastLogTerm,
  lastLogIndex,
});
const grantedVote = (term: number): RaftMessage => ({
  kind: "RequestVoteResult",
  term,
  asked: term,
  voteGranted: true,
});
const appendEntries = (
  term: number,
  prevLogIndex: number,
  prevLogTerm: number,
  entries: { term: number; count: number }[],
  leaderCommit = 0,
): RaftMessage => ({
  kind: "AppendEntries",
  term,
  prevLogIndex,
  prevLogTerm,
  entries,
  leaderCommit,
});

/** Returns server 1 after it has won term 3 with the votes of servers 2 and 3. */
const leader = () => new ServerHarness(1).timeOut().hear(2, grantedVote(3)).hear(3, grantedVote(3));

describe("a candidate (§5.2)", () => {
  test("begins a term, votes for itself, and asks all others", () => {
    const one = new ServerHarness(1).timeOut();
    expect(one.server).toMatchObject({ role: "candidate", currentTerm: 3, votedFor: 1 });
    expect(one.sent).toEqual(Array(4).fill(requestVote(3)));
    expect(one.effects).toContainEqual({ kind: "timer", name: "election", ms: [150, 300] });
  });

  test("becomes leader only with a majority of all voters", () => {
    const one = new ServerHarness(1).timeOut().hear(2, grantedVote(3));
    expect(one.server.role).toBe("candidate");
    expect(one.hear(2, grantedVote(3)).server.role).toBe("candidate");
    expect(one.hear(4, grantedVote(3)).server.role).toBe("leader");
  });

  test("counts no votes of an earlier term", () => {
    const one = new ServerHarness(1).timeOut().timeOut().hear(2, grantedVote(3)).hear(3, grantedVote(3));
    expect(one.server).toMatchObject({ role: "candidate", currentTerm: 4 });
  });

  test("gives up when it hears of a leader of its term", () => {
    const one = new ServerHarness(1).timeOut().hear(2, appendEntries(3, 8, 2, []));
    expect(one.server).toMatchObject({ role: "follower", leader: 2, currentTerm: 3, votedFor: 1 });
  });
});

describe("a voter", () => {
  test("grants one vote per term, first come, first served (§5.2)", () => {
    const one = new ServerHarness(1).hear(2, requestVote(3));
    expect(one.why).toEqual(["granted"]);
    expect(one.hear(3, requestVote(3)).why).toEqual(["already-voted"]);
    expect(one.hear(2, requestVote(3)).why).toEqual(["granted"]);
    expect(one.hear(3, requestVote(4)).why).toEqual(["granted"]);
  });

  test("keeps term, vote and log when it crashes, and forgets what is committed (figure 2)", () => {
    const one = new ServerHarness(1)
      .hear(2, requestVote(3))
      .hear(2, appendEntries(3, 8, 2, [{ term: 3, count: 1 }], 9));
    expect(one.server.commitIndex).toBe(9);
    const { currentTerm, votedFor, log, commitIndex } = crash(one.server);
    expect({ currentTerm, votedFor, log, commitIndex }).toEqual({
      currentTerm: 3,
      votedFor: 2,
      log: [
        { term: 2, count: 8 },
        { term: 3, count: 1 },
      ],
      commitIndex: 0,
    });
  });

  test("refuses an older term (§5.1)", () => {
    expect(new ServerHarness(1).hear(2, requestVote(5)).hear(3, requestVote(4)).why).toEqual(["older-term"]);
  });

  test.each([
    [2, 7, "log-behind"],
    [1, 99, "log-behind"],
    [2, 8, "granted"],
    [2, 9, "granted"],
    [3, 1, "granted"],
  ])("answers a candidate whose log ends at term %i, index %i with %s (§5.4.1)", (term, index, why) => {
    expect(new ServerHarness(1).hear(3, requestVote(4, term, index)).why).toEqual([why]);
  });

  test("adopts a higher term even if it refuses the vote, without restarting its timer", () => {
    const one = new ServerHarness(1).hear(3, requestVote(7, 2, 7));
    expect(one.server).toMatchObject({ currentTerm: 7, votedFor: null });
    expect(one.effects.some(({ kind }) => kind === "timer")).toBe(false);
  });
});

describe("a leader", () => {
  test("starts with an entry of its own term (§8) and announces the end of its log (§5.3)", () => {
    const one = leader();
    expect(one.server.log).toEqual([
      { term: 2, count: 8 },
      { term: 3, count: 1 },
    ]);
    expect(one.sent).toEqual(Array(4).fill(appendEntries(3, 8, 2, [{ term: 3, count: 1 }])));
  });

  test("commits an entry that a majority has only if the entry is from its own term (§5.4.2)", () => {
    const one = leader().hear(2, { kind: "AppendEntriesResult", term: 3, success: true, index: 8 });
    one.hear(3, { kind: "AppendEntriesResult", term: 3, success: true, index: 8 });
    // Three servers have entry 8, but it is from term 2, so it is not committed yet.
    expect(one.server.commitIndex).toBe(0);
    one.hear(2, { kind: "AppendEntriesResult", term: 3, success: true, index: 9 });
    expect(one.server.commitIndex).toBe(0);
    one.hear(3, { kind: "AppendEntriesResult", term: 3, success: true, index: 9 });
    expect(one.server.commitIndex).toBe(9);
  });

  test("retries from an earlier index after a log mismatch (§5.3)", () => {
    const one = leader().hear(2, { kind: "AppendEntriesResult", term: 3, success: false, index: 8, retry: 6 });
    expect(one.sent).toEqual([
      appendEntries(3, 5, 2, [
        { term: 2, count: 3 },
        { term: 3, count: 1 },
      ]),
    ]);
  });

  test("sends the whole log to a server that returns with an empty disk", () => {
    const one = leader().hear(2, { kind: "AppendEntriesResult", term: 3, success: true, index: 9 });
    one.give({ kind: "disconnected", from: 2 });
    one.hear(2, { kind: "AppendEntriesResult", term: 3, success: false, index: 9, retry: 1 });
    expect(one.sent).toEqual([
      appendEntries(3, 0, 0, [
        { term: 2, count: 8 },
        { term: 3, count: 1 },
      ]),
    ]);
    expect(one.server.progress.get(2)?.match).toBe(0);
  });

  test("steps down when it hears of a higher term (§5.1)", () => {
    const one = leader().hear(2, { kind: "AppendEntriesResult", term: 4, success: false, index: 8 });
    expect(one.server).toMatchObject({ role: "follower", currentTerm: 4, votedFor: null, leader: null });
    expect(one.effects).toContainEqual({ kind: "cancel", name: "heartbeat" });
  });

  test("does not commit a write that has a `reach` list until the next scenario step", () => {
    const one = leader();
    for (const sid of [2, 3]) one.hear(sid, { kind: "AppendEntriesResult", term: 3, success: true, index: 9 });
    one.give({ kind: "write", count: 2, reach: [2, 3] });
    expect(one.effects.flatMap((effect) => (effect.kind === "send" ? [effect.to] : []))).toEqual([2, 3]);
    for (const sid of [2, 3]) one.hear(sid, { kind: "AppendEntriesResult", term: 3, success: true, index: 11 });
    expect(one.server.commitIndex).toBe(9);
    // The followers' replies are counted only when a timer fires, so a leader that is paused now has sent everything
    // but commits nothing.
    expect(one.give({ kind: "release" }).server.commitIndex).toBe(9);
    expect(one.effects).toContainEqual({ kind: "timer", name: "answers", ms: 0 });
    expect(one.give({ kind: "timer", name: "answers" }).server.commitIndex).toBe(11);
  });
});

describe("a follower (§5.3)", () => {
  test("rejects entries whose predecessor it lacks, and returns the index to retry from", () => {
    const [answer] = new ServerHarness(1).hear(2, appendEntries(3, 12, 3, [{ term: 3, count: 1 }])).sent;
    expect(answer).toMatchObject({ success: false, index: 12, retry: 9 });
  });

  test("rejects entries whose predecessor has another term, and returns its own first index of the conflicting term", () => {
    const [answer] = new ServerHarness(1).hear(2, appendEntries(3, 8, 1, [{ term: 3, count: 1 }])).sent;
    expect(answer).toMatchObject({ success: false, index: 8, retry: 1 });
  });

  test("discards conflicting entries and keeps the rest", () => {
    const one = new ServerHarness(1).hear(
      2,
      appendEntries(3, 5, 2, [
        { term: 2, count: 1 },
        { term: 3, count: 1 },
      ]),
    );
    expect(one.server.log).toEqual([
      { term: 2, count: 6 },
      { term: 3, count: 1 },
    ]);
    expect(one.effects).toContainEqual({
      kind: "event",
      event: { type: "discard", sid: 1, leader: 2, term: 3, first: 7, last: 8, entries: [{ term: 2, count: 2 }] },
    });
  });

  test("keeps its log when older entries come late", () => {
    const one = new ServerHarness(1).hear(2, appendEntries(3, 3, 2, [{ term: 2, count: 2 }]));
    expect(one.server.log).toEqual([{ term: 2, count: 8 }]);
  });

  test("commits no further than the entries received from the leader (figure 2)", () => {
    expect(new ServerHarness(1).hear(2, appendEntries(3, 5, 2, [], 8)).server.commitIndex).toBe(5);
  });
});

describe("pre-vote (thesis, §9.6)", () => {
  const would = (asked: number): RaftMessage => ({ kind: "PreVoteResult", term: 2, asked, voteGranted: true });

  test("starts no term until a majority would vote for the candidate", () => {
    const one = new ServerHarness(1, fiveServers(true)).timeOut();
    expect(one.server).toMatchObject({ role: "pre-candidate", currentTerm: 2, votedFor: null });
    expect(one.hear(2, would(3)).server.currentTerm).toBe(2);
    expect(one.hear(3, would(3)).server).toMatchObject({ role: "candidate", currentTerm: 3, votedFor: 1 });
  });

  test("is not binding, and is refused while the voter hears from a leader", () => {
    const asked: RaftMessage = { kind: "PreVote", term: 3, lastLogTerm: 2, lastLogIndex: 8 };
    const one = new ServerHarness(2, fiveServers(true)).hear(1, asked);
    expect(one.why).toEqual(["granted"]);
    expect(one.server).toMatchObject({ currentTerm: 2, votedFor: null });
    one.hear(4, appendEntries(2, 8, 2, []));
    expect(one.hear(1, asked).why).toEqual(["leader-alive"]);
    one.give({ kind: "timer", name: "lease" });
    expect(one.hear(1, asked).why).toEqual(["granted"]);
  });
});

test("a zxid's epoch becomes a term and its counter a log index, however large they are", () => {
  const server = createInitialServers(fiveServers(false, zxid(2, 2 ** 31))).get(2);
  expect(server?.log).toEqual([{ term: 2, count: 2 ** 31 }]);
});

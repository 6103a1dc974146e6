/** Tests when the simulator concludes that a step is settled, or only repeats itself. */

import { describe, expect, test } from "vitest";
import { answer, poll } from "../../../src/core/election/effects.ts";
import type { ElectionState } from "../../../src/core/election/election-state.ts";
import { QuorumVerifier } from "../../../src/core/election/quorum.ts";
import type { Notification } from "../../../src/core/election/vote.ts";
import type { Cluster, LinkEnds } from "../../../src/core/scenario/model/cluster.ts";
import { defaultNetwork } from "../../../src/core/scenario/model/defaults.ts";
import { Network } from "../../../src/core/simulation/election-network.ts";
import { ElectionProgress } from "../../../src/core/simulation/election-progress.ts";
import { LivelockDetector } from "../../../src/core/simulation/livelock-detector.ts";
import { Links } from "../../../src/core/simulation/network-links.ts";
import { ReplyLoopDetector } from "../../../src/core/simulation/reply-loop.ts";
import type { Node } from "../../../src/core/simulation/simulated-server.ts";
import { sampleEach } from "../../support/tiers.ts";
import { from, vote } from "../election/harness.ts";
import { runningNode } from "./nodes.ts";

describe("a livelock", () => {
  interface Cycle {
    /** The state of a server at check number `n`, from 0. By default, all go to the next election. */
    readonly stateAt?: (n: number, sid: number) => Partial<ElectionState>;
    readonly nodeAt?: (n: number, sid: number) => Partial<Node>;
    readonly msAt?: (n: number) => number;
    readonly timeoutAt?: (n: number) => number;
    readonly connected?: (a: Node, b: Node) => boolean;
    /** Set for a random network. */
    readonly minRandomMs?: number;
  }

  /** Returns the number of the check that reports the livelock, and the ms between its repetitions. */
  function detect(cycle: Cycle): [number, number] | undefined {
    const { stateAt = (n) => ({ logicalClock: n }), msAt = (n) => 600 * n, connected = () => true } = cycle;
    const nodeAt = (n: number, sid: number) => runningNode(sid, stateAt(n, sid), cycle.nodeAt?.(n, sid));
    const nodes = [1, 2, 3].map((sid) => nodeAt(0, sid));
    let n = 0;
    const conditions = { isRandom: cycle.minRandomMs !== undefined, minMs: cycle.minRandomMs ?? 1 };
    const detector = new LivelockDetector(nodes, connected, () => cycle.timeoutAt?.(n) ?? 0, conditions);
    for (; n <= 600; n++) {
      for (const node of nodes) Object.assign(node, nodeAt(n, node.sid));
      const repeats = detector.check(msAt(n));
      if (repeats !== undefined) return [n, repeats];
    }
    return undefined;
  }

  const s1StaysAt = (clock: number) => (n: number, sid: number) => ({ logicalClock: sid === 1 ? clock : 5 + n });
  const s1IsFaster = (n: number, sid: number) => ({ logicalClock: sid === 1 ? 2 * n : n });
  const s1Is = (more: Partial<Node>) => (_: number, sid: number) => (sid === 1 ? more : {});
  const uneven = (n: number) => 600 * n + 100 * (n % 2);

  test.each<[string, Cycle]>([
    ["all servers go to the next election", {}],
    ["one server stays in an earlier election", { stateAt: s1StaysAt(2) }],
    ["one server stays in the first election of the others", { stateAt: s1StaysAt(5) }],
    ["a server in a later election is paused", { stateAt: s1StaysAt(99), nodeAt: s1Is({ paused: true }) }],
    ["one server is down", { nodeAt: s1Is({ electionState: null }) }],
    ["each side of a partition has its own pace", { stateAt: s1IsFaster, connected: (a, b) => a.sid + b.sid === 5 }],
    [
      "only a paused server connects two sides with their own pace",
      {
        stateAt: s1IsFaster,
        nodeAt: (_, sid) => ({ paused: sid === 2 }),
        connected: (a, b) => a.sid === 2 || b.sid === 2,
      },
    ],
  ])("is reported at the third repetition if %s", (_, cycle) => {
    expect(detect(cycle)).toEqual([3, 600]);
  });

  sampleEach<[string, Cycle]>([
    ["one server's elections count faster", { stateAt: s1IsFaster }],
    ["that server is connected only through another", { stateAt: s1IsFaster, connected: (a, b) => a.sid + b.sid > 3 }],
    ["the epochs fall", { stateAt: (n) => ({ logicalClock: 99 - n }) }],
    ["a timeout comes ever closer", { timeoutAt: (n) => 9000 - 600 * n }],
    ["the intervals differ", { msAt: uneven }],
  ])("needs 500 returns to a state if %s", (_, cycle) => {
    expect(detect(cycle)).toEqual([500, 600]);
  });

  test("needs 12 repetitions if only the electionEpoch of an observer grows unevenly", () => {
    const observer = { self: { ...runningNode(1).self, canVote: false } };
    expect(detect({ stateAt: s1IsFaster, nodeAt: s1Is(observer) })).toEqual([12, 600]);
  });

  test.each<[string, Cycle]>([
    ["the others are catching up with a server's election", { stateAt: s1StaysAt(9999) }],
    ["a vote has ever more writes", { stateAt: (n, sid) => ({ proposal: vote(sid, BigInt(n)) }) }],
  ])("is not reported if %s", (_, cycle) => {
    expect(detect(cycle)).toBeUndefined();
  });

  test("on a random network needs 50 repetitions and the minimum time, whatever the intervals and timeouts", () => {
    const random = { msAt: uneven, timeoutAt: (n: number) => n };
    expect(detect({ ...random, minRandomMs: 1 })).toEqual([50, 600]);
    expect(detect({ ...random, minRandomMs: 60 * 600 })).toEqual([60, 600]);
  });

  test("on a random network needs 500 returns and the minimum time if a server lags by a varying amount", () => {
    const stateAt = (n: number, sid: number) => ({ logicalClock: sid === 1 ? n - (n % 3) : n });
    expect(detect({ stateAt, minRandomMs: 1 })).toEqual([500, 600]);
    expect(detect({ stateAt, minRandomMs: 550 * 600 })).toEqual([550, 600]);
  });

  test("on a random network is not reported while the others are catching up with a server's election", () => {
    expect(detect({ stateAt: s1StaysAt(9999), minRandomMs: 1 })).toBeUndefined();
  });

  test("on a random network is reported although a server beyond a partition stays in a later election", () => {
    const stateAt = (n: number, sid: number) => ({ logicalClock: [9999, n - (n % 3), n][sid - 1] ?? 0 });
    expect(detect({ stateAt, connected: (a, b) => a.sid + b.sid === 5, minRandomMs: 1 })).toEqual([500, 600]);
  });

  test("needs no repeated state after 200 checks, but only if the member lists differ", () => {
    const stateAt = (n: number, sid: number) => ({ proposal: vote(sid, BigInt(n)) });
    expect(detect({ stateAt, nodeAt: () => ({ members: [1, 2, 3] }) })).toEqual([200, 600]);
    expect(detect({ stateAt, minRandomMs: 1 })).toBeUndefined();
  });
});

describe("a loop of replies", () => {
  /** S1 and S2 answer each other `count` times. Each reply takes 5 ms. */
  function exchange(count: number) {
    const detector = new ReplyLoopDetector();
    let next = { sid: 2, notification: from(1, vote(1)) };
    for (let n = 0; n < count; n++) {
      const { sid, notification } = next;
      const reply = from(sid, vote(sid));
      // Only S2 is LOOKING, and so restarts its timer.
      detector.record(5 * n, sid, notification, [answer(notification, reply), ...(sid === 2 ? [poll] : [])]);
      next = { sid: notification.from, notification: reply };
    }
    return { detector, find: (...others: (typeof next)[]) => detector.find(5 * (count - 1), [next, ...others]) };
  }

  test("is reported from the seventh reply on", () => {
    expect(exchange(6).find()).toBeUndefined();
    expect(exchange(7).find()).toEqual({ repeats: 10, replying: [1, 2] });
  });

  test("is not reported while another notification is in flight, or after a server's state has changed", () => {
    const { detector, find } = exchange(9);
    expect(find({ sid: 1, notification: from(3, vote(3)) })).toBeUndefined();
    detector.reset();
    expect(find()).toBeUndefined();
  });

  test("holds only the server whose timer it restarts", () => {
    expect(exchange(6).detector.holds(2)).toBe(false);
    expect([1, 2].map((sid) => exchange(7).detector.holds(sid))).toEqual([false, true]);
    expect(exchange(9).detector.holds(1)).toBe(false);
  });
});

describe("an election without a winner", () => {
  function watch(nodes: Node[], loss: number, cut: LinkEnds[] = []): ElectionProgress {
    const conditions = { ...defaultNetwork, loss, cut };
    const links = Links.of({ network: conditions, steps: [] } as unknown as Cluster);
    const sids = nodes.map(({ sid }) => sid);
    const network = new Network(sids, [0, 1, 2], conditions, links);
    const progress = new ElectionProgress(nodes, network, { now: 0 });
    for (const node of nodes) progress.noteTimeout(node);
    return progress;
  }

  test("is settled once every LOOKING server has resent its vote without any change since", () => {
    const nodes = [runningNode(1), runningNode(2), runningNode(3, {}, { paused: true })];
    const progress = watch(nodes, 0);
    progress.noteChange();
    const settled = nodes.slice(0, 2).map((node) => {
      progress.noteTimeout(node);
      return progress.isSettled();
    });
    expect(settled).toEqual([false, true]);
    progress.beginStep(false);
    expect(progress.isSettled()).toBe(true);
    progress.beginStep(true);
    expect(progress.isSettled()).toBe(false);
  });

  test("is not settled while a server is about to decide", () => {
    expect(watch([runningNode(1, { finalizing: true })], 0).isSettled()).toBe(false);
  });

  test.each([
    [0, true],
    [0.5, false],
    [1, true],
  ])("waits for votes that have not arrived only if a resend may get through: loss %d", (loss, isSettled) => {
    expect(watch([runningNode(1), runningNode(2)], loss).isSettled()).toBe(isSettled);
  });

  const [looking1, looking2] = [from(1, vote(1)), from(2, vote(2))];
  const follower = runningNode(2, { peerState: "FOLLOWING", current: { vote: vote(3), electionEpoch: 1, round: 1 } });
  const following = from(2, vote(3), { state: "FOLLOWING" });
  const observer = runningNode(4, {}, { index: 1 });
  const observing = runningNode(4, { peerState: "OBSERVING" }, { index: 1 });
  const unlisted = { ...observer, self: { ...observer.self, canVote: true } };
  const verifier = new QuorumVerifier([2, 3].map((sid) => ({ sid, weight: 1, group: 0 })));
  const withoutS1 = runningNode(2, {}, { members: [2, 3], self: { ...follower.self, verifier } });
  /** S1 has never decided, so its reply to an observer names no leader. */
  const reply = from(1, vote(null));

  test.each<[string, Node, Notification[], LinkEnds[], boolean]>([
    ["both have the other's vote", runningNode(2), [looking1, looking2], [], true],
    ["S1 lacks a vote", runningNode(2), [looking1], [], false],
    ["S2 lacks a vote", runningNode(2), [looking2], [], false],
    ["S1 has an older vote", runningNode(2), [looking1, from(2, vote(1))], [], false],
    ["S1 has a vote of another election", runningNode(2), [looking1, { ...looking2, electionEpoch: 0 }], [], false],
    ["S2 is paused", runningNode(2, {}, { paused: true }), [], [], true],
    ["S2 is down", runningNode(2, {}, { electionState: null }), [], [], true],
    ["the missing vote has no link", runningNode(2), [looking1], [{ from: 2 }], true],
    ["only the opposite link is cut", runningNode(2), [], [{ from: 1 }], false],
    ["S1 has the report of a follower", follower, [looking1, following], [], true],
    ["S1 has that vote, but not the decision", follower, [looking1, from(2, vote(3))], [], false],
    ["the follower has not heard S1", follower, [following], [], false],
    ["S1 cannot ask the follower", follower, [], [{ from: 1 }], true],
    ["S1 cannot ask a server that does not list it", withoutS1, [], [{ from: 1 }], true],
    ["an observer has its reply", observer, [from(4, vote(4)), reply], [], true],
    ["an observer cannot ask S1", observer, [], [{ from: 4 }], true],
    ["an observer lacks its reply", observer, [from(4, vote(4))], [], false],
    ["a voter that S1 does not list has its reply", unlisted, [reply], [], true],
    ["a voter that S1 does not list lacks its reply", unlisted, [], [], false],
    ["S1 lacks the vote of an observer", observer, [reply], [], false],
    ["an observer has a leader, and so sends nothing", observing, [], [], true],
  ])("on a lossy network is settled only if no resend could tell anything new: %s", (_, other, got, cut, isSettled) => {
    const s1 = runningNode(1);
    const progress = watch([s1, other], 0.5, cut);
    for (const notification of got) progress.noteReceived(notification.from === 1 ? other : s1, notification, []);
    expect(progress.isSettled()).toBe(isSettled);
  });

  test("on a lossy network does not wait for two observers to hear each other", () => {
    const observers = [4, 5].map((sid, index) => runningNode(sid, {}, { index }));
    expect(watch(observers, 0.5).isSettled()).toBe(true);
  });

  test("on a lossy network forgets what a server has heard when it starts a new election", () => {
    const [s1, s2] = [runningNode(1), runningNode(2)];
    const progress = watch([s1, s2], 0.5);
    progress.noteReceived(s1, looking2, []);
    progress.noteReceived(s2, looking1, []);
    progress.noteNewElection(s1);
    expect(progress.isSettled()).toBe(false);
  });

  test("is refused at the first input beyond the limit of a step", () => {
    const progress = watch([runningNode(1)], 0);
    progress.inputs = progress.maxInputs - 1;
    progress.countInput();
    expect(() => progress.countInput()).toThrow();
  });
});

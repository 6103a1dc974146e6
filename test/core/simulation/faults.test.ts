/** Tests crashes, pauses and partitions, and when the other servers notice them. */
import { describe, expect, test } from "vitest";
import { runScenario } from "./run-scenario.ts";

describe("a crash is noticed at once", () => {
  test("the followers notice a leader's crash at once and elect another leader", async () => {
    const reported = await runScenario({ servers: 3, leader: 3, steps: [{ fail: [3] }] });
    expect(reported.changes()).toEqual([
      "0 3 DOWN crash",
      "0 1 LOOKING leader-lost",
      "0 2 LOOKING leader-lost",
      "201 1 FOLLOWING elected",
      "202 2 LEADING elected",
    ]);
  });

  test("a leader that loses its quorum steps down at its next check, once per tick (Leader.lead)", async () => {
    const reported = await runScenario({ servers: 3, leader: 3, steps: [{ fail: [1] }, { fail: [2] }] });
    expect(reported.changes()).toEqual(["0 1 DOWN crash", "0 2 DOWN crash", "2000 3 LOOKING quorum-lost"]);
    expect(reported.result.leader).toBeNull();
  });

  test("a leader's ticks count from when it began serving, and it keeps proposing until its next check", async () => {
    const servers = [1, 2, 3].map((sid) => ({ sid }));
    const lost = [{ start: [1, 2, 3] }, { wait: 3000 }, { fail: [1, 2], for: 900 }, { write: 2, for: 1 }];
    const reported = await runScenario({ servers, steps: [...lost, { wait: 3000 }] });
    const [serves] = reported.of("phase", ({ sid, phase }) => sid === 3 && phase === "broadcast");
    const [gaveUp] = reported.of("state", ({ reason }) => reason === "quorum-lost");
    expect((gaveUp?.t ?? 0) - (serves?.t ?? 0)).toBe(4000);
    expect(reported.of("propose")).toHaveLength(1);
    expect(reported.of("commit")).toEqual([]);
  });

  test("an observer does not count towards the leader's quorum", async () => {
    const servers = [1, 2, 3].map((sid) => ({ sid })).concat([{ sid: 4, role: "observer" } as { sid: number }]);
    const kept = await runScenario({ servers, leader: 3, steps: [{ fail: [4, 1] }] });
    expect(kept.result.leader).toBe(3);
    const lost = await runScenario({ servers, leader: 3, steps: [{ fail: [1, 2] }] });
    expect(lost.result.servers.slice(2).map(({ state }) => state)).toEqual(["LOOKING", "LOOKING"]);
  });

  test("messages in flight to or from a crashed server are lost", async () => {
    const reported = await runScenario({
      servers: 3,
      network: { latency: 50 },
      steps: [{ start: [1, 2, 3], for: 10 }, { fail: [3] }],
    });
    expect(reported.of("receive", ({ from }) => from === 3)).toEqual(reported.of("receive", ({ sid }) => sid === 3));
    expect(reported.of("receive", ({ sid, from }) => sid === 3 && from === 3)).toHaveLength(1);
    expect(reported.result.leader).toBe(2);
  });
});

test("a restarted server keeps its log and resets its logical clock", async () => {
  const servers = [1, 2, 3].map((sid) => ({ sid, zxid: sid, electionEpoch: 7 }));
  const reported = await runScenario({ servers, steps: [{ start: [1, 2, 3] }, { fail: [1] }, { restart: [1] }] });
  const initial = reported.of("vote", ({ sid, by }) => sid === 1 && by === "initial");
  expect(initial.map(({ electionEpoch, vote }) => [electionEpoch, vote])).toEqual([
    [8, { leader: 1, zxid: 1n, peerEpoch: 0 }],
    [1, { leader: 1, zxid: 3n, peerEpoch: 1 }],
  ]);
});

test("a server that first starts after the initial leader begins with logical clock 0 (FLETest.testJoin)", async () => {
  const reported = await runScenario({
    servers: 3,
    leader: 2,
    steps: [{ start: [3] }, { fail: [3] }, { restart: [3] }],
  });
  expect(reported.changes()[0]).toBe("0 3 LOOKING start");
  const own = reported.of("vote", ({ sid, by }) => sid === 3 && by === "initial");
  expect(own.map(({ electionEpoch }) => electionEpoch)).toEqual([1, 1]);
  const failed = await runScenario({ servers: 3, leader: 2, steps: [{ fail: [2] }] });
  expect(failed.of("vote", ({ by }) => by === "initial").map(({ electionEpoch }) => electionEpoch)).toEqual([2, 2]);
});

describe("silence is noticed after syncLimit ticks", () => {
  const timing = { tickTime: 300, syncLimit: 4 };

  test("a paused leader is replaced, and joins the new leader when it resumes", async () => {
    const reported = await runScenario({ servers: 3, leader: 3, timing, steps: [{ pause: [3] }, { resume: [3] }] });
    expect(reported.changes()).toEqual([
      "1200 1 LOOKING leader-silent",
      "1200 2 LOOKING leader-silent",
      "1401 1 FOLLOWING elected",
      "1402 2 LEADING elected",
      "1500 3 LOOKING quorum-lost",
      "1502 3 FOLLOWING joined",
    ]);
    const joined = reported.of("decide", ({ sid }) => sid === 3).at(-1);
    expect(joined).toMatchObject({ via: "joined", electionEpoch: 2, supporters: [1, 2] });
  });

  test("both sides notice a partition, and the smaller one elects no leader until it is healed", async () => {
    const cut = {
      partition: [
        [4, 5],
        [1, 2, 3],
      ],
    };
    const reported = await runScenario({ servers: 5, leader: 5, timing, steps: [cut, { heal: true }] });
    expect(reported.changes().slice(0, 8)).toEqual([
      "1200 1 LOOKING leader-silent",
      "1200 2 LOOKING leader-silent",
      "1200 3 LOOKING leader-silent",
      "1200 5 LOOKING quorum-lost",
      "1200 4 LOOKING leader-lost",
      "1402 1 FOLLOWING elected",
      "1402 2 FOLLOWING elected",
      "1402 3 LEADING elected",
    ]);
    expect(reported.of("settled")[0]?.leader).toBe(3);
    expect(reported.changes(1).map((change) => change.replace(/^\d+ /, ""))).toEqual([
      "4 FOLLOWING joined",
      "5 FOLLOWING joined",
    ]);
  });

  test("a silence shorter than syncLimit ticks goes unnoticed", async () => {
    for (const steps of [
      [{ pause: [3], for: 1199 }, { resume: [3] }],
      [{ partition: [[3], [1, 2]], for: 1199 }, { heal: true }],
    ]) {
      const reported = await runScenario({ servers: 3, leader: 3, timing, steps });
      expect(reported.changes()).toEqual([]);
      expect(reported.result.leader).toBe(3);
    }
  });

  test("the leader steps down if too many followers are paused", async () => {
    const reported = await runScenario({ servers: 3, leader: 3, timing, steps: [{ pause: [1, 2] }] });
    expect(reported.changes()).toEqual(["1200 3 LOOKING quorum-lost"]);
  });
});

test("a paused server does nothing, and handles its pending messages in order when it resumes", async () => {
  const reported = await runScenario({
    servers: 3,
    steps: [{ start: [1] }, { pause: [1] }, { start: [2, 3] }, { resume: [1] }],
  });
  const [begin, end] = [1, 3].map((step) => reported.events.findIndex((it) => it.type === "step" && it.index === step));
  expect(reported.events.slice(begin, end).filter((event) => "sid" in event && event.sid === 1)).toEqual([]);
  const heard = reported.of("receive", ({ sid, from, t }) => sid === 1 && from !== 1 && t === reported.began(3));
  expect(heard.map(({ from, vote }) => [from, vote.leader]).slice(0, 3)).toEqual([
    [2, 2],
    [3, 3],
    [2, 3],
  ]);
  expect(reported.servers[0]).toBe("1 FOLLOWING 3");
});

test("a server that resumes a second time does not handle its earlier messages again", async () => {
  const steps = [{ pause: [1] }, { fail: [3] }, { resume: [1] }, { pause: [1] }, { resume: [1] }];
  const reported = await runScenario({ servers: 3, leader: 3, steps });
  const sent = reported.of("send", ({ sid, to }) => sid === 2 && to === 1);
  const received = reported.of("receive", ({ sid, from }) => sid === 1 && from === 2);
  expect(sent.length).toBeGreaterThan(0);
  expect(received).toHaveLength(sent.length);
});

test("a paused server's pending messages are lost if it crashes", async () => {
  const steps = [{ start: [1] }, { pause: [1] }, { start: [2], for: 10 }, { fail: [1] }, { restart: [1], for: 0 }];
  const reported = await runScenario({
    servers: 3,
    steps: [...steps, { pause: [1], for: 0 }, { resume: [1], for: 0 }],
  });
  expect(reported.of("receive", ({ sid, from }) => sid === 1 && from === 2)).toEqual([]);
  expect(reported.of("send", ({ sid, to }) => sid === 2 && to === 1).length).toBeGreaterThan(0);
});

test("a follower whose leader died before it could connect tries for 400 ms", async () => {
  const reported = await runScenario({ servers: 3, steps: [{ start: [1, 2, 3], for: 201 }, { fail: [3] }] });
  expect(reported.changes(1)).toEqual([
    "201 3 DOWN crash",
    "202 1 FOLLOWING elected",
    "202 2 FOLLOWING elected",
    "602 1 LOOKING leader-unreachable",
    "602 2 LOOKING leader-unreachable",
    "803 1 FOLLOWING elected",
    "804 2 LEADING elected",
  ]);
});

test("a leader that never gets a quorum steps down after initLimit ticks", async () => {
  const timing = { tickTime: 300, initLimit: 5 };
  const reported = await runScenario({
    servers: 3,
    timing,
    steps: [{ start: [2, 3], for: 201 }, { partition: [[3], [2]] }],
  });
  const gaveUp = reported.changes(1).filter((change) => /quorum-never|unreachable/.test(change));
  expect(reported.changes(1).slice(0, 1)).toEqual(["202 3 LEADING elected"]);
  expect(gaveUp).toEqual(["1701 2 LOOKING leader-unreachable", "1702 3 LOOKING quorum-never"]);
});

test("a leader steps down syncLimit ticks after its outgoing links are cut, because nobody answers its pings", async () => {
  const cut = [1, 2].map((to) => ({ from: 3, to }));
  // The pause keeps the followers from closing their connections, which the leader would notice too.
  const reported = await runScenario({ servers: 3, leader: 3, steps: [{ cut, for: 5000 }, { pause: [1, 2] }] });
  expect(reported.changes()).toEqual(["10000 3 LOOKING quorum-lost"]);
});

test("a leader that can send but hears no follower is replaced", async () => {
  const cut = [1, 2].map((from) => ({ from, to: 3 }));
  const reported = await runScenario({ servers: 3, leader: 3, steps: [{ cut }] });
  expect(reported.servers.slice(0, 2)).toEqual(["1 FOLLOWING 2", "2 LEADING 2"]);
});

test("a wiped server forgets the electionEpoch that the scenario gave it", async () => {
  const servers = [{ sid: 1, electionEpoch: 7 }, { sid: 2 }, { sid: 3 }];
  const firstElectionEpochAfter = async (...steps: object[]) => {
    const reported = await runScenario({ servers, steps: [{ start: [2, 3] }, ...steps, { start: [1] }] });
    return reported.of("vote", ({ sid }) => sid === 1)[0]?.electionEpoch;
  };
  expect(await firstElectionEpochAfter()).toBe(8);
  expect(await firstElectionEpochAfter({ wipe: [1] })).toBe(1);
});

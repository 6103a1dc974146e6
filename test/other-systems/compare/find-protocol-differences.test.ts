import { describe, expect, test } from "vitest";
import { languages } from "../../../src/core/messages/languages.ts";
import type { Difference } from "../../../src/other-systems/compare/differences.ts";
import { findDifferences } from "../../../src/other-systems/compare/find-differences.ts";
import { formatDifference } from "../../../src/other-systems/compare/report.ts";
import type { Row } from "../../../src/other-systems/compare/results.ts";
import { compareMessagesOf } from "../../../src/other-systems/compare/translations.ts";
import { row } from "./rows.ts";

const cluster = {
  servers: [1, 2, 3, 4, 5].map((sid) => ({ sid, zxid: 0n, epoch: 0, electionEpoch: 0, role: "participant" as const })),
};

/** Returns the English sentences for the differences. A difference that the tables already show has no sentence. */
function describeDifferences(...rows: Row[]): string[] {
  const texts = findDifferences(rows, cluster).map((difference) =>
    formatDifference(difference, compareMessagesOf("en")),
  );
  return texts.filter((text) => text !== "");
}

describe("the reported differences", () => {
  test("are empty for a single protocol", () => {
    expect(describeDifferences(row("zookeeper"))).toEqual([]);
  });

  test("omit what the tables show: the leader, the time without one and the eligible servers", () => {
    const rows = [row("zookeeper"), row("raft", { leader: 1, withoutLeaderMs: 150, eligible: [1, 2] })];
    expect(describeDifferences(...rows)).toEqual([]);
    expect(findDifferences(rows, cluster)).toEqual([
      {
        kind: "leaders",
        groups: [
          { protocols: ["zookeeper"], is: 2 },
          { protocols: ["raft"], is: 1 },
        ],
      },
      {
        kind: "times",
        shortest: { protocols: ["raft"], is: 150 },
        longest: { protocols: ["zookeeper"], is: 200 },
        all: true,
      },
      { kind: "choice", one: [{ protocols: ["zookeeper"], is: 2 }], several: [{ protocols: ["raft"], is: [1, 2] }] },
    ]);
    expect(findDifferences([row("zookeeper"), row("raft")], cluster)).toEqual([{ kind: "same", leader: 2 }]);
  });

  test("name the protocols that lack a majority and those that do not need one", () => {
    const none = { leader: null, up: [1, 2] };
    expect(describeDifferences(row("zookeeper", none), row("raft", none))).toEqual([
      "The zookeeper and raft protocols have no leader: 2 of 5 servers are up, and 3 are needed.",
    ]);
    expect(
      describeDifferences(row("zookeeper", none), row("curator", { leader: 1, up: [1, 2], service: true })),
    ).toEqual([
      "The zookeeper protocol has no leader: 2 of 5 servers are up, and 3 are needed. The curator protocol still has a leader. Its servers need no majority, because they are clients of a separate ZooKeeper ensemble.",
    ]);
    // Enough servers are up, so the server counts do not explain the missing leader.
    expect(describeDifferences(row("zookeeper"), row("raft", { leader: null }))).toEqual([
      "The raft protocol has no leader.",
    ]);
  });

  test("name the protocols that wait for a session to expire", () => {
    const waiting = { waitedForSession: true, service: true };
    const rows = [
      row("zookeeper"),
      row("elasticsearch", { withoutLeaderMs: 94_003 }),
      row("curator", { ...waiting, withoutLeaderMs: 6001 }),
    ];
    expect(describeDifferences(...rows)).toEqual([
      "The curator protocol waits for the failed server's ZooKeeper session to expire (see the sessionTimeout setting).",
    ]);
    expect(describeDifferences(...rows, row("znode-race", { ...waiting, withoutLeaderMs: 6003 }))[0]).toMatch(
      /^The curator and znode-race protocols wait /,
    );
    expect(findDifferences(rows, cluster)[1]).toEqual({
      kind: "sessions",
      waiting: { protocols: ["curator"], is: [6001, 6001] },
      shorter: { protocols: ["zookeeper"], is: [200, 200] },
      longer: { protocols: ["elasticsearch"], is: [94_003, 94_003] },
      spared: [],
    });
  });

  test("say that a partition leaves no majority, and that only some protocols' times are compared", () => {
    const rows = [
      row("zookeeper", { leader: null, up: [1, 2, 3, 4, 5] }),
      row("raft", { leader: null, leading: [5], withoutLeaderMs: 0, up: [1, 2, 3, 4, 5] }),
      row("curator", { withoutLeaderMs: 4 }),
      row("znode-race", { withoutLeaderMs: 12 }),
    ];
    const steps = [{ partition: [[1, 2], [3, 4], [5]] }];
    const found = (...more: object[]) => findDifferences(rows, { ...cluster, steps: [...steps, ...more] });
    const split = found()[1];
    expect(split).toMatchObject({ kind: "nobody", split: true, believing: [{ protocols: ["raft"], is: [5] }] });
    expect(split && formatDifference(split, compareMessagesOf("en"))).toBe(
      "The zookeeper and raft protocols have no leader: no side of the split network has a majority.",
    );
    expect(found()[2]).toMatchObject({ kind: "times", shortest: { is: 4 }, longest: { is: 12 }, all: false });
    expect(found({ heal: true })[1]).toMatchObject({ kind: "nobody", split: false });
  });

  test("omit times for a cold start in several steps, because the steps determine them", () => {
    const started = (...sids: number[]) => ({ ...cluster, leader: null, steps: sids.map((sid) => ({ start: [sid] })) });
    const rows = [row("zookeeper"), row("raft", { withoutLeaderMs: 150 })];
    const kinds = (sids: number[]) => findDifferences(rows, started(...sids)).map(({ kind }) => kind);
    expect(kinds([1])).toEqual(["same", "times"]);
    expect(kinds([1, 2, 3])).toEqual(["same"]);
  });

  test("omit times if only a later step restored a leader", () => {
    const rows = [
      row("raft", { withoutLeaderMs: 0, withoutServiceUntil: 3 }),
      row("curator", { withoutLeaderMs: 150 }),
    ];
    const kinds = (...all: Row[]) => findDifferences(all, cluster).map(({ kind }) => kind);
    expect(kinds(...rows)).toEqual(["same", "times"]);
    expect(kinds(...rows, row("zookeeper", { withoutLeaderMs: 402, withoutServiceUntil: 3 }))).toEqual(["same"]);
  });

  test("say what two simultaneous leaders can do", () => {
    const lasting = (name: string, twoLeadersUntil: Row["twoLeadersUntil"]) => {
      return row(name, { twoLeadersMs: null, twoLeadersUntil });
    };
    expect(
      describeDifferences(
        row("zookeeper"),
        row("raft", { twoLeadersMs: 4 }),
        lasting("elasticsearch", "end"),
        lasting("znode-race", 2),
        lasting("kafka-controller", 2),
      ),
    ).toEqual([
      "In the raft and kafka-controller protocols, the other servers reject the old leader. In the znode-race protocol, an old leader can still write to other systems, so those systems must reject its writes (fencing). In the elasticsearch protocol, the old and the new master both keep working if the minimum_master_nodes setting is less than a majority of the nodes.",
    ]);
    // The overlap is brief, because the old master steps down regardless of minimum_master_nodes.
    expect(describeDifferences(row("zookeeper"), row("elasticsearch", { twoLeadersMs: 4 }))).toEqual([]);
  });

  test("give the outcome of uncommitted writes", () => {
    const rows = [
      row("zookeeper", { write: "kept" }),
      row("raft", { write: "lost" }),
      row("curator", { write: "outside" }),
    ];
    expect(describeDifferences(...rows)).toEqual([
      "Some writes were not yet committed when the leader failed: zookeeper kept them; raft lost them.",
    ]);
    expect(describeDifferences(row("raft"), row("zookeeper", { write: "committed-lost" }))).toEqual([
      "In this scenario, zookeeper lost committed writes.",
    ]);
  });

  test("point out the protocols in which all servers watch one znode", () => {
    const rows = [row("zookeeper"), row("curator", { watches: 1 }), row("znode-race", { watches: 4 })];
    expect(describeDifferences(...rows)).toEqual([
      "With znode-race, all servers watch one znode, and all wake up when it is deleted (herd effect). With curator, each server watches only the znode of the server before it in the queue.",
    ]);
  });

  test("omit the herd effect if the queue fires as many watches, and eligibility if there was no election", () => {
    const kinds = (...rows: Row[]) => findDifferences(rows, cluster).map(({ kind }) => kind);
    expect(kinds(row("curator", { watches: 5 }), row("znode-race", { watches: 2 }))).toEqual(["same"]);
    expect(kinds(row("znode-race", { watches: 4 }), row("kafka-controller", { watches: 2 }))).toEqual(["same"]);
    expect(kinds(row("zookeeper"), row("raft", { eligible: null }))).toEqual(["same"]);
  });

  test("name the protocols whose leader depends on randomness", () => {
    const numbers = { withoutLeaderMs: 200, messages: 10, attempts: 1, twoLeadersMs: 0, twoLeadersUntil: null };
    const histogram = { buckets: [], none: 0 };
    const runs = { count: 10, chance: true, median: numbers, worst: numbers, histogram, writes: [] };
    const leaders = [
      { leader: 1, runs: 6 },
      { leader: 2, runs: 3 },
      { leader: null, runs: 1 },
    ];
    expect(describeDifferences(row("zookeeper"), row("raft", { runs: { ...runs, leaders } }))).toEqual([
      "In the raft protocol, the leader varies from run to run. The counts below show how often each server won.",
    ]);
    // The leader varies, so the differences must not claim that only S2 was eligible.
    const several = row("znode-race", { eligible: [1, 2] });
    const kinds = (eligible: number[]) =>
      findDifferences([row("raft", { eligible, runs: { ...runs, leaders } }), several], cluster).map(
        ({ kind }) => kind,
      );
    expect(kinds([2])).toEqual(["same", "chance"]);
  });

  test("are at most six", () => {
    const rows = [
      row("zookeeper", { leader: null, up: [1], write: "lost" }),
      row("raft", { leader: 1, twoLeadersMs: 9, withoutLeaderMs: 100 }),
      row("curator", { eligible: [1, 2], watches: 1, service: true, waitedForSession: true }),
      row("znode-race", { watches: 4, service: true, waitedForSession: true }),
    ];
    expect(findDifferences(rows, cluster)).toHaveLength(6);
  });
});

const samples: { [K in Difference["kind"]]: Extract<Difference, { kind: K }> } = {
  same: { kind: "same", leader: null },
  leaders: { kind: "leaders", groups: [{ protocols: ["raft", "curator"], is: 2 }] },
  nobody: {
    kind: "nobody",
    without: ["raft"],
    short: { unit: "groups", have: 1, need: 2, of: 3 },
    split: false,
    believing: [{ protocols: ["raft"], is: [4, 5] }],
    elsewhere: ["curator", "znode-race"],
  },
  sessions: {
    kind: "sessions",
    waiting: { protocols: ["curator"], is: [6001, 6002] },
    shorter: { protocols: ["raft"], is: [200, 200] },
    longer: { protocols: ["elasticsearch"], is: [9000, 9001] },
    spared: ["znode-race"],
  },
  times: {
    kind: "times",
    shortest: { protocols: ["raft"], is: 150 },
    longest: { protocols: ["zookeeper"], is: 202 },
    all: false,
  },
  two: {
    kind: "two",
    groups: [
      { protocols: ["raft"], is: { ms: 3 } },
      { protocols: ["curator"], is: { until: 7 } },
      { protocols: ["elasticsearch"], is: { until: "end" } },
    ],
    never: ["zookeeper"],
    unguarded: ["curator"],
    refused: ["raft"],
    both: ["elasticsearch"],
  },
  writes: { kind: "writes", fates: [{ protocols: ["raft"], is: "split" }], outside: ["curator", "znode-race"] },
  chance: {
    kind: "chance",
    count: 9,
    protocols: [
      {
        protocol: "raft",
        leaders: [
          { leader: 1, runs: 5 },
          { leader: null, runs: 4 },
        ],
      },
    ],
  },
  choice: {
    kind: "choice",
    one: [{ protocols: ["zookeeper"], is: 2 }],
    several: [{ protocols: ["raft"], is: [1, 2] }],
  },
  watches: {
    kind: "watches",
    groups: [
      { protocols: ["znode-race"], is: 7 },
      { protocols: ["curator"], is: 1 },
    ],
  },
};

test("each kind of difference that has a sentence has a sample", () => {
  expect(Object.keys(samples)).toEqual(expect.arrayContaining(Object.keys(compareMessagesOf("en").difference)));
});

describe.each(Object.values(samples))("a difference of kind $kind", (difference) => {
  test.each(languages)("has the same protocol names and numbers in %s as in English", (language) => {
    const text = formatDifference(difference, compareMessagesOf(language));
    expect(text).not.toMatch(/undefined|NaN|\[object/);
    expect(extractNamesAndNumbers(text)).toEqual(
      extractNamesAndNumbers(formatDifference(difference, compareMessagesOf("en"))),
    );
    if (language.startsWith("zh")) expect(text).not.toMatch(/\p{Script=Han}[,;:?!()]/u);
  });
});

/** Returns the protocol names and numbers in a text, sorted and without duplicates. */
function extractNamesAndNumbers(text: string): string[] {
  return [...new Set(text.match(/\b(?:zookeeper|raft|curator|znode-race|elasticsearch)\b|\d+/g) ?? [])].sort();
}

import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { logOf } from "../../support/log-builder.ts";
import {
  broadcast,
  type Case,
  config,
  diff,
  election,
  findAll,
  findWith,
  type Line,
  loaded,
  logText,
  quorum,
  reportOn,
  snap,
  snapshot,
  standalone,
  start,
  timeout,
  vote,
} from "./lines.ts";

const [low, middle, high] = ["0x200000001", "0x200000005", "0x200000009"] as const;
const nextEpoch = "0x300000000";
const observes = election("0x8000000000000000");
const trunc = (zxid: string) => `Truncating log to get in sync with the leader ${zxid}`;
const restartsAt = (zxid: string) => [start, loaded(zxid), election(zxid)];
const leaderVote = (zxid: string, epoch: number, myState = "LOOKING") =>
  vote(3, { state: "LEADING", zxid, epoch, myState });
const loses = [election(high), restartsAt(low)];

/** S1 and S3 are a quorum, so a loss is only a warning while they may have the data. */
const lossesOf = (lines: Line) => findAll("data-lost", vote(1), vote(3), lines);
const onlyInSnapshot = [election(low), diff(low), snapshot(high), snap(high), restartsAt(low)];

sampleEach<Case<string>>([
  ["a lower zxid", loses, "warning"],
  ["a lower zxid twice", [loses, restartsAt("0x0")], "warning"],
  ["a sync that kept the data", [election(high), snap(high), diff(low), restartsAt(low)], "warning"],
  ["an older snapshot", [snapshot(middle), loses], "warning"],
  ["a leader's data of unknown age", [loses, snap()], "warning"],
  ["a leader that lacks the data too", [loses, diff(middle), diff(high)], "error"],
  ["the server then leads", [loses, quorum(nextEpoch)], "error"],
  ["a snapshot that the leader lacks too", [onlyInSnapshot, diff(low)], "error"],
  ["a snapshot and a vote were higher", [election(middle), diff(middle), snapshot(high), restartsAt(low)], "warning"],
])("a restart has lost data: %s", async (_, lines, severity) => {
  expect(await lossesOf(lines)).toMatchObject([{ severity, lost: [{ had: high, now: low }] }]);
});

test("a snapshot alone proves no loss, because it may be incomplete", async () => {
  expect(await lossesOf(onlyInSnapshot)).toEqual([]);
});

sampleEach<[string, Line]>([
  ["the same zxid", [election(low), restartsAt(low)]],
  ["no restart", [election(high), election(low)]],
  ["the start of an epoch", [election(nextEpoch), restartsAt(low)]],
  ["no database", [election("0xffffffffffffffff"), restartsAt(low)]],
  ["a leader that restores it", [loses, diff(high)]],
  ["a leader that restores it after two restarts", [loses, restartsAt("0x0"), diff(high)]],
  ["an earlier truncation", [snapshot(high), election(high), trunc(low), restartsAt(low)]],
  ["a snapshot in an election", [election(low), snapshot(high), restartsAt(low)]],
  ["a snapshot of the sync", [snap(high), snapshot(high), restartsAt(low)]],
  ["a snapshot without a write", [snapshot(nextEpoch), restartsAt(low)]],
  ["a standalone server's snapshot", [standalone, snapshot(high), restartsAt(low)]],
  ["a snapshot in epoch 0", [snapshot("0x5"), restartsAt("0x0")]],
  ["an older file that is read later", [9, election(high), 1, restartsAt(low)]],
])("no data is lost with %s", async (_, lines) => {
  // An empty leader would make even a doubtful loss certain.
  expect(await lossesOf([lines, diff("0x0")])).toEqual([]);
});

sampleEach<Case<number>>([
  ["a newer snapshot", [snapshot(high), restartsAt(high), trunc(low)], 1],
  ["newer data that is loaded next", [trunc(low), loaded(high)], 1],
  ["a snapshot at that zxid", [snapshot(low), trunc(low), loaded(low), loaded(high)], 0],
  ["a snapshot that has since gone", [snapshot(high), restartsAt(middle), trunc(low)], 0],
  ["a full copy", [snapshot(high), snap(low)], 0],
])("truncated writes survive only in a newer snapshot: %s", async (_, lines, count) => {
  expect(await findAll("diverged", lines)).toMatchObject(Array(count).fill({ snapshot: high, truncated: low }));
});

sampleEach<Case<object[]>>([
  ["an empty leader", [leaderVote("0x0", 2), snap()], [{ leader: 3, had: middle }]],
  ["an empty leader with a later epoch", [leaderVote("0x0", 0), snap(nextEpoch)], [{ leader: 3, had: middle }]],
  ["the leader that wrote the data", [leaderVote("0x0", 1), snap(high)], []],
  ["that leader, without a zxid", [leaderVote("0x0", 1), snap()], []],
  ["a leader from an older epoch", [leaderVote("0x100000001", 2), trunc("0x100000001")], [{ leader: 3, had: middle }]],
  ["a leader from the same epoch", [leaderVote(low, 2), trunc(low)], []],
  ["a diff", [leaderVote("0x0", 2), diff()], []],
  ["a server without writes", [election(nextEpoch), leaderVote("0x0", 3), snap()], []],
  ["a vote outside the election", [leaderVote("0x0", 2, "FOLLOWING"), snap()], []],
  ["a mere candidate", [vote(3, { epoch: 2 }), snap()], []],
])("a sync overwrites data only if the leader is empty or older: %s", async (_, lines, expected) => {
  // S3 begins epoch 2, in which S2 has already written.
  const { findings } = await reportOn([1, election(middle), lines], {
    "zk3.log": logOf(3, [0, quorum("0x200000000")]),
  });
  expect(findings.filter(({ kind }) => kind === "overwritten")).toMatchObject(expected);
});

/** S2 wins with the older data at 10 s. S3 has more, and synchronizes just before S2 has its quorum. */
function overwritesAfter(votes: Line, { sync = snap(low), voter = [] as Line } = {}) {
  const files = { ...config, "zk1.log": logText(1, start, voter), "zk3.log": logText(3, election(high, 3), 9, sync) };
  return findWith(files, "overwritten", election(low), votes, 10, quorum(nextEpoch));
}

sampleEach([
  [snap(low), [{ isCut: false }]],
  [trunc(low), [{ isCut: true }]],
  [diff(low), []],
])("a snapshot or a truncation replaces data, and a diff does not: %s", async (sync, expected) => {
  expect(await overwritesAfter(vote(1), { sync })).toMatchObject(expected);
});

const lostByEmptyVote = { sids: [3], leader: 2, had: high, taken: low, emptyVoters: [1] };

sampleEach<Case<boolean>>([
  ["S1 proposes itself without data", vote(1), true],
  ["S1 has data", vote(1, { zxid: low }), false],
  ["S1 proposes another empty server", vote(1, { leader: 3 }), false],
  ["S1 is not LOOKING", vote(1, { state: "LEADING" }), false],
  ["S1 was empty in an earlier election", [vote(1), election(low)], false],
  ["S3 votes for the winner too", [vote(1), vote(3, { leader: 2, zxid: low })], false],
  ["S3 did so in an earlier election", [vote(3, { leader: 2, zxid: low }), election(low), vote(1)], true],
])("the winner's log shows whether it needed an empty voter: %s", async (_, votes, isNeeded) => {
  expect(await overwritesAfter(votes)).toMatchObject(isNeeded ? [lostByEmptyVote] : []);
});

sampleEach<Case<boolean>>([
  ["it gets the winner's data", snap(low), true],
  ["it gets data of unknown age", snap(), true],
  ["it first gets older data", [snap("0x100000001"), diff(low)], false],
  ["it begins another election with data", [5, election(low, 1), 20, election(low, 1)], false],
  ["it gets older data only in a later election", [20, election(low, 1), diff("0x100000001")], true],
])("an empty voter's log shows whether it was empty in the winner's election: %s", async (_, lines, wasEmpty) => {
  expect(await overwritesAfter([], { voter: [election("0x0", 1), lines] })).toMatchObject(
    wasEmpty ? [lostByEmptyVote] : [],
  );
});

test("a server whose log begins with a snapshot from the leader has dropped no known data", async () => {
  const files = { ...config, "zk3.log": logText(3, 9, snap(low)) };
  expect(await findWith(files, "overwritten", election(low), vote(1), 10, quorum(nextEpoch))).toEqual([]);
});

test("an observer's zxid is known only until it has served", async () => {
  const overwritten = [observes, leaderVote("0x0", 2), snap()];
  expect(await findAll("overwritten", start, loaded(low), overwritten)).toMatchObject([{ had: low }]);
  expect(await findAll("overwritten", start, loaded(low), observes, diff(low), overwritten)).toEqual([]);
});

test("a vote shows that its candidate has no database, but an observer's vote names none", async () => {
  const zxid = "0xffffffffffffffff";
  const observerVote = vote(4, { zxid }).replace("n.leader:4", `n.leader:${-(2n ** 63n)}`);
  expect(
    await findAll("no-database", election(zxid), vote(1, { zxid }), observerVote, 30, timeout(25600)),
  ).toMatchObject([{ sids: [1, 2] }]);
});

/** The lowest epoch in which a start with older data counts as a restore by hand, and not as a loss. */
async function lowestRestoreEpoch(lines: Line): Promise<number | undefined> {
  for (let epoch = 2; epoch <= 7; epoch++) {
    const losses = await lossesOf([lines, 60, restartsAt(low), vote(2, { epoch }), vote(2, { epoch: 9 })]);
    if (losses.length === 0) return epoch;
  }
  return undefined;
}

sampleEach<Case<number | undefined>>([
  ["its own vote", [vote(2, { epoch: 4 }), "FOLLOWING"], 5],
  ["other votes", [vote(1, { leader: 2, epoch: 4 }), vote(2, { leader: 1, epoch: 4 })], 3],
  [
    "votes outside an election",
    [vote(2, { epoch: 4, state: "FOLLOWING" }), vote(2, { epoch: 4, myState: "LEADING" })],
    3,
  ],
  ["a term as leader", [quorum("0x400000000"), "LEADING"], 5],
  ["a leader that it never joined", leaderVote(low, 6), 3],
  ["an attempt to lead, in an unknown epoch", "LEADING", undefined],
  ["a sync, in an unknown epoch", diff(high), undefined],
])("a restore needs a higher epoch than the server had after %s", async (_, lines, epoch) => {
  expect(await lowestRestoreEpoch([election(high), lines])).toBe(epoch);
});

sampleEach<Case<number>>([
  ["a new leader", [vote(1, { epoch: 4 }), vote(3), snap(high)], 6],
  ["a leader with newer data", snap(nextEpoch), 4],
  ["an established leader", [leaderVote(low, 6), snap()], 7],
])("a restore of dropped data needs a higher epoch than that of %s", async (_, lines, epoch) => {
  expect(await lowestRestoreEpoch([election(low), lines, election(high)])).toBe(epoch);
});

test("an epoch that a server has only after it joined shows no restore", async () => {
  expect(await lossesOf([loses, diff(low), vote(2, { epoch: 7 })])).toMatchObject([{ severity: "error" }]);
});

sampleEach<Case<number>>([
  ["stayed below it", diff(middle), 0],
  ["reached it", diff(high), 1],
  ["reached it, and then a new epoch began", [diff(high), diff(nextEpoch)], 1],
])(
  "a start with the lost zxid is a restore only if new writes had not reached it: they %s",
  async (_, lines, count) => {
    const restore = [600, restartsAt(high), vote(2, { epoch: 7 }), "FOLLOWING", diff(high), broadcast];
    const findings = await lossesOf([loses, diff(low), lines, restore]);
    expect(findings.filter(({ severity }) => severity === "error")).toHaveLength(count);
  },
);

const established = leaderVote(low, 2);

sampleEach<[string, before: Line, after: Line, abandoned: true | undefined]>([
  ["it could not join the leader", established, established, true],
  ["it then starts twice", established, [restartsAt("0x0"), established], true],
  ["it ran standalone", [standalone, established], [], true],
  ["it was a member", [], established, undefined],
  ["it then elects a new leader", established, [], undefined],
  ["it then leads", established, [quorum(), established], undefined],
])("a server was emptied on purpose only if it had been apart: %s", async (_, before, after, abandoned) => {
  const findings = await lossesOf([
    election(high),
    before,
    60,
    restartsAt("0x0"),
    after,
    61,
    "FOLLOWING",
    snap(low),
    broadcast,
  ]);
  expect(findings.map((finding) => finding.abandoned)).toEqual([abandoned]);
});

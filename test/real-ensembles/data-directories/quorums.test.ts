/** The choice of a start order, on disks that are written by hand. advice.slow.test.ts checks it against a model. */
import { describe, expect, test } from "vitest";
import { emptyStartup, type Startup } from "../../../src/real-ensembles/data-directories/data-files/startup.ts";
import type { Member, StoppedServers } from "../../../src/real-ensembles/data-directories/disk.ts";
import { resolveHistories } from "../../../src/real-ensembles/data-directories/histories.ts";
import { adviseFirstQuorum } from "../../../src/real-ensembles/data-directories/quorums.ts";
import { zxidText } from "../../core/trace/zab-events.ts";
import { logOf, logText } from "../../core/zab/builders.ts";
import { disk, five, movedOn, nine, numberDisks, observer, unreadable, weighS3, withHole } from "./disks.ts";

type Options = Partial<StoppedServers> & { readonly roles?: Readonly<Record<number, Partial<Member>>> };

/** The disks of S1, S2 and so on. Undefined stands for a member whose disk was not given. */
function advise(startups: readonly (Startup | undefined)[], { roles = {}, ...more }: Options = {}) {
  const members = startups.map((_, at): Member => ({ sid: at + 1, role: "participant", ...roles[at + 1] }));
  return adviseFirstQuorum({ members, areMembersAssumed: false, disks: numberDisks(startups), down: [], ...more });
}

/** Each quorum as its servers, its leader, and the writes that the leader lacks. */
function listQuorums(...given: Parameters<typeof advise>): string[] {
  return advise(...given).quorums.map(({ servers, leader, lacks }) =>
    `${servers.join("+")} S${leader} ${lacks.map((range) => range.map(zxidText).join("-")).join(" ")}`.trim(),
  );
}

const order = (first: number[], later: number[], stopped = later) => ({ kind: "order", stopped, first, later });
const rescue = (source: number, withHigherEpoch: number[]) => ({ kind: "rescue", source, withHigherEpoch });

describe("the first quorums", () => {
  test("are the smallest ones, with the best leader first", () => {
    expect(listQuorums([nine, five, five])).toEqual(["1+2 S1", "1+3 S1", "2+3 S3 1:6-1:9"]);
  });

  test("leave out observers, servers of weight 0 and servers that stay down", () => {
    expect(listQuorums([five, five, five, nine], { roles: { 4: observer } })).toHaveLength(3);
    expect(listQuorums([five, five, nine], weighS3(0))).toEqual(["1+2 S2 1:6-1:9"]);
    expect(listQuorums([nine, five, five], { down: [1] })).toEqual(["2+3 S3 1:6-1:9"]);
  });

  test("are all listed for five voters, and once for each leader for more", () => {
    expect(listQuorums(Array(6).fill(five), { roles: { 6: observer } })).toHaveLength(10);
    expect(listQuorums(Array(6).fill(five))).toEqual(["1+2+3+4+5+6 S6", "1+2+3+4+5 S5", "1+2+3+4 S4"]);
  });

  test("say whether a server with more writes deletes them, or cannot join", () => {
    const withoutS1 = (accepted: number) => advise([disk("1:1-1:9", { accepted }), five, movedOn]).quorums[1];
    expect(withoutS1(4)).toMatchObject({ servers: [2, 3], deletedBy: [1], cannotJoin: [] });
    expect(withoutS1(5)).toMatchObject({ servers: [2, 3], deletedBy: [], cannotJoin: [1] });
  });

  test("name what they assume", () => {
    const assumesOf = (...given: Parameters<typeof advise>) => advise(...given).quorums[0]?.assumes;
    expect(assumesOf([five, five, disk("1:1-1:5", { snapshot: "1:0" })])).toEqual([]);
    expect(assumesOf([five, five, disk("1:4-1:5", { snapshot: "1:3" })])).toEqual(["snapshots-agree"]);
    expect(assumesOf([five, five, five], { areMembersAssumed: true })).toEqual(["all-voters-given"]);
  });
});

describe("the plan", () => {
  test("also stops a voter whose disk was not given", () => {
    expect(advise([nine, five, five, five, undefined]).plan).toEqual(order([1, 2, 3], [4], [4, 5]));
  });

  test("is none if all disks are equal", () => {
    expect(advise([five, five, five])).toMatchObject({
      plan: undefined,
      alwaysLoses: false,
      worse: [],
      include: [],
      exclude: [],
      doubt: undefined,
      isLossOnNoQuorum: true,
    });
  });

  test("starts the server with the most writes in the smallest quorum", () => {
    expect(advise([five, nine, five])).toMatchObject({
      plan: order([1, 2], [3]),
      alwaysLoses: false,
      best: { leader: 2 },
      worse: [{ leader: 3, mayBeAcknowledged: true }],
      include: [2],
      onlyIncluded: logOf("1:6-1:9"),
      exclude: [],
    });
    expect(advise([nine, five, five, nine, five])).toMatchObject({ plan: order([1, 2, 4], [3, 5]), include: [1, 4] });
  });

  test("starts the server that has accepted the highest epoch first, because it could not join later", () => {
    expect(advise([nine, five, disk("1:1-1:5", { accepted: 4 })]).plan).toEqual(order([1, 3], [2]));
  });

  test("starts a server later that would win with fewer writes", () => {
    expect(advise([nine, five, movedOn])).toMatchObject({ plan: order([1, 2], [3]), include: [], exclude: [3] });
    expect(advise([movedOn, nine, five, five, five])).toMatchObject({ include: [2], exclude: [1] });
    expect(advise([movedOn, movedOn, nine, five, five]).plan).toEqual(order([3, 4, 5], [1, 2]));
  });

  test("never starts a server with a hole", () => {
    const accepted = disk("1:1 1:3", { hole: ["1:1", "1:2"], accepted: 4 });
    expect(advise([nine, accepted, five]).plan).toEqual(order([1, 3], [], [2]));
    expect(advise([nine, five, withHole])).toMatchObject({ plan: order([1, 2], [], [3]), exclude: [3] });
    expect(advise([nine, accepted, withHole])).toMatchObject({ plan: undefined, best: { leader: 1 } });
    expect(advise([withHole, withHole, five])).toMatchObject({
      plan: undefined,
      best: undefined,
      worse: [],
      include: [],
      exclude: [],
    });
  });

  test("is a rebuild if the followers are a quorum without the wanted leader", () => {
    expect(advise([nine, five, five], weighS3(3))).toMatchObject({ plan: rescue(1, []), include: [1] });
  });

  test("is a rebuild if the only server with every write cannot win", () => {
    expect(advise([nine, movedOn, movedOn])).toMatchObject({ plan: rescue(1, [2, 3]), alwaysLoses: true });
    expect(advise([nine, five, movedOn, movedOn, movedOn]).plan).toEqual(rescue(1, [3, 4, 5]));
    expect(advise([nine, movedOn, movedOn], weighS3(3)).plan).toEqual(rescue(1, [2, 3]));
    expect(advise([five, five, five, nine], { roles: { 4: observer } }).plan).toEqual(rescue(4, []));
  });

  test.each<[string, Startup[]]>([
    ["has a hole", [disk("1:1-1:9", { hole: ["1:3", "2:0"] }), movedOn, movedOn]],
    ["may have logs that were not given", [disk("1:1-1:9", { remark: "no-logs" }), movedOn, movedOn]],
    ["lacks a write of the others", [nine, movedOn, disk("1:1-1:5 2:1")]],
    ["cannot be compared with the others", [nine, movedOn, disk("", { snapshot: "2:0" })]],
    ["may be behind a disk that does not load", [nine, movedOn, movedOn, movedOn, unreadable]],
  ])("lets the user choose the source if the one with the most writes %s", (_, disks) => {
    expect(advise(disks).plan?.kind).toBe("choose-source");
  });

  test("is no rebuild if the server with the most writes stays down", () => {
    expect(advise([nine, movedOn, movedOn], { down: [1] })).toMatchObject({ plan: undefined, downWithMore: [1] });
  });

  test("takes a snapshot without writes for a wipe, unless a quorum has writes and the same epoch", () => {
    const [fresh, idle] = [disk("", { snapshot: "3:0" }), disk("1:1-1:5", { epoch: 3 })];
    expect(advise([five, fresh, fresh]).plan?.kind).toBe("choose-source");
    expect(advise([idle, fresh, fresh]).plan?.kind).toBe("choose-source");
    expect(advise([idle, idle, fresh]).plan).toBeUndefined();
    expect(advise([fresh, fresh, fresh]).plan).toBeUndefined();
  });

  test("leaves the choice to the user if two servers have different writes under the same zxids", () => {
    expect(advise([five, five, disk("1:1-1:5", { timeMs: 1 })])).toMatchObject({
      plan: { kind: "choose-side", sid: 3, others: [1, 2] },
      alwaysLoses: true,
      doubt: { leader: 3, conflicting: [1, 2], unverified: [] },
    });
  });

  test("is none without a quorum, or if two disks may be a part of any ensemble", () => {
    expect(advise([nine, undefined, undefined])).toMatchObject({ quorums: [], plan: undefined, alwaysLoses: false });
    expect(advise([nine, movedOn])).toMatchObject({ hasTooFewDisks: false, plan: { kind: "rescue" } });
    const assumed = { areMembersAssumed: true };
    expect(advise([nine, movedOn], assumed)).toMatchObject({
      hasTooFewDisks: true,
      plan: undefined,
      alwaysLoses: false,
    });
    expect(advise([nine, five, five], assumed)).toMatchObject({ hasTooFewDisks: false, plan: { kind: "order" } });
  });
});

describe("what the disks cannot show", () => {
  test("a voter's disk that is missing or does not load may have more writes, but an observer's does not", () => {
    const mayLackMore = [{ mayLackMore: true, mayBeAcknowledged: true }];
    expect(advise([five, five, undefined])).toMatchObject({ unread: [3], quorums: mayLackMore });
    expect(advise([five, five, unreadable])).toMatchObject({ unread: [3], quorums: mayLackMore });
    expect(advise([five, five, undefined], { roles: { 3: observer } })).toMatchObject({
      unread: [],
      quorums: [{ mayLackMore: false, mayBeAcknowledged: false }],
    });
  });

  test("a disk without logs may have more writes", () => {
    const advice = advise([five, disk("", { remark: "no-logs" })]);
    expect(advice).toMatchObject({ withoutLogs: [2], quorums: [{ mayLackMore: true }] });
  });

  test("a doubt is named only about a leader that the advice allows", () => {
    const inSnapshot = disk("", { snapshot: "1:5" });
    expect(advise([nine, five, inSnapshot]).doubt).toEqual({ leader: 1, unverified: [3], conflicting: [] });
    const behind = [nine, disk("1:1-1:3"), disk("1:6-1:7", { snapshot: "1:5" })];
    expect(advise(behind)).toMatchObject({
      doubt: undefined,
      quorums: [{ mayLackMore: false }, { mayLackMore: false }, { leader: 3, mayLackMore: true }],
    });
  });

  test("a server that begins with a later epoch may have writes that are not listed", () => {
    const later = disk("", { snapshot: "3:0" });
    expect(advise([five, five, later])).toMatchObject({
      plan: { kind: "choose-source", order: order([1, 3], [2]) },
      worse: [{ leader: 2, lacks: [], cannotJoin: [3] }],
    });
    expect(advise([later, later, later])).toMatchObject({ worse: [], best: { deletedBy: [], cannotJoin: [] } });
  });
});

describe("a hole", () => {
  const whole = disk("1:1-1:9 2:1");
  const short = disk("1:1-1:5 2:1");
  const hasHole = (disks: Startup[]) => advise(disks).quorums[0]?.hasHole;

  test("is shown by another server that has the missing writes, and a later one in common", () => {
    expect(advise([whole, five, short])).toMatchObject({ plan: order([1, 2], [3]), exclude: [3] });
    expect(hasHole([whole, five, short])).toBe(true);
    expect(hasHole([nine, five, short])).toBe(false);
  });

  test("keeps a server out of the first quorum, although it has all writes of the others", () => {
    expect(advise([five, five, short, whole], { roles: { 4: observer } }).exclude).toEqual([3]);
  });

  test("is not shown by a server with a hole, or with other writes under the same zxids", () => {
    expect(hasHole([disk("1:1-1:9 2:1", { hole: ["1:9", "2:0"] }), five, short])).toBe(false);
    expect(hasHole([disk("1:1-1:9 2:1", { timeMs: 1 }), five, short])).toBe(false);
  });

  test("does not make a follower delete writes if its last zxid lies in it", () => {
    expect(advise([five, disk("1:1-1:10"), withHole], { down: [2] }).quorums).toMatchObject([{ deletedBy: [2] }]);
  });
});

describe("lost writes", () => {
  test.each<[string, (Startup | undefined)[], boolean]>([
    ["only one server has them", [nine, five, five], true],
    ["a quorum has them", [nine, nine, movedOn], false],
    ["a quorum has the first of them", [nine, disk("1:1-1:6"), movedOn], false],
    ["a quorum has them, but no server without them can lead", [nine, nine, five], true],
    ["a disk is empty", [nine, five, emptyStartup], false],
    ["a log is cut", [nine, five, disk("1:1-1:5", { remark: "cut-log" })], false],
    ["a disk is missing", [nine, five, undefined], false],
    ["a disk cannot be compared", [nine, disk("1:1-1:3"), disk("1:6-1:7", { snapshot: "1:5" })], false],
  ])("are said to be on no quorum only if the disks prove it: %s", (_, disks, isLossOnNoQuorum) => {
    expect(advise(disks)).toMatchObject({ isLossOnNoQuorum });
  });

  test("are not said to be on no quorum if an observer's disk is missing", () => {
    expect(advise([nine, five, five, undefined], { roles: { 4: observer } }).isLossOnNoQuorum).toBe(false);
  });

  test("may stay in a snapshot that has them", () => {
    const keepers = (snapshot: string, writes: string, accepted = 1) =>
      advise([disk(writes, { snapshot, accepted }), five, five]).mayKeepInSnapshot;
    expect(keepers("1:5", "1:6-1:9")).toEqual([]);
    expect(keepers("1:6", "1:7-1:9")).toEqual([1]);
    const twoEpochs = disk("1:7-1:9 2:1", { snapshot: "1:6" });
    expect(advise([twoEpochs, five, five]).mayKeepInSnapshot).toEqual([1]);
    // This server cannot join, so it deletes nothing.
    expect(keepers("1:6", "1:7-1:9", 4)).toEqual([]);
  });

  test("are named for a voter that stays down", () => {
    expect(advise([nine, five, five], { down: [1] }).downWithMore).toEqual([1]);
    expect(advise([disk("1:1-1:9", { accepted: 4 }), five, five], { down: [1] }).downWithMore).toEqual([1]);
    expect(advise([five, nine, five], { down: [1] }).downWithMore).toEqual([]);
    expect(advise([nine, movedOn, movedOn]).downWithMore).toEqual([]);
    expect(advise([nine, five, five], { down: [1], roles: { 1: observer } }).downWithMore).toEqual([]);
  });
});

describe("the writes in a snapshot", () => {
  /** Those of the first disk. A question mark stands for writes that no disk shows. */
  function resolve(...startups: Startup[]): string {
    const { writes = [], unknownBefore } = resolveHistories(numberDisks(startups)).get(1) ?? {};
    return `${unknownBefore ? "? " : ""}${logText(writes)}`;
  }

  test("of its own epoch are all up to its zxid", () => {
    expect(resolve(disk("1:4-1:5 2:1", { snapshot: "1:3" }))).toBe("? 1:1-1:5 2:1");
    expect(resolve(disk("2:1", { snapshot: "1:3" }))).toBe("? 1:1-1:3 2:1");
    expect(resolve(disk("1:1-1:5"))).toBe("1:1-1:5");
  });

  const later = disk("2:1", { snapshot: "2:0" });

  test("of earlier epochs are those of a log that leads into its epoch", () => {
    expect(resolve(later, disk("1:1-1:9 3:1"), disk("1:1-1:5 2:1-2:4"))).toBe("1:1-1:5 2:1");
  });

  test("are otherwise taken to be those of the newest older disk without a hole", () => {
    expect(resolve(later, five, nine, disk("1:1-1:7"))).toBe("? 1:1-1:9 2:1");
    expect(resolve(later, five, withHole)).toBe("? 1:1-1:5 2:1");
  });

  test("are not shown by another snapshot of the same epoch", () => {
    const histories = resolveHistories(numberDisks([later, later, five]));
    expect([1, 2].map((sid) => histories.get(sid)?.unknownBefore)).toEqual([2, 2]);
  });
});

/** Tests the wording of single statements of the short explanation. Rows that stand together differ in one fact. */
import { expect, test } from "vitest";
import type { StepClaim, StepStatement } from "../../../src/core/explain/short/statements.ts";
import type { AnswerClaim } from "../../../src/core/explain/short/who-leads.ts";
import type { Support } from "../../../src/core/trace/cluster/quorum.ts";
import type { StateReason } from "../../../src/core/trace/format/events.ts";
import { renderAnswerStatement, shortExplanationMessagesOf } from "../../../src/core/views/explain-short/opening.ts";
import { renderStepItems } from "../../../src/core/views/explain-short/what-happened.ts";
import { at, claims, contextOf, voteFor, votes } from "./statements.ts";

const { looking, elected, follows, changed, step, twoLeaders } = claims;

/** What each language says. The Chinese text has no spaces. */
type Row<Claim> = readonly [claim: Claim, english: string, chinese: string];

const withoutSpaces = (text: string) => text.replaceAll(" ", "");
const groups = (have: number, need: number, of: number): Support => ({ unit: "groups", have, need, of });
const guessed: Support = { ...votes(2, 3), guessed: "members" };
const ownVotes = (count: number) => Array.from({ length: count }, (_, index) => voteFor(index + 1));
const allVote = (count: number) =>
  looking({ sids: ownVotes(count).map(({ leader }) => leader), votes: ownVotes(count) });
const leaves = (reason: StateReason) => looking({ from: "FOLLOWING", reason, leader: 3 });

function tell(statement: StepStatement, language: "en" | "zh-CN"): string {
  return renderStepItems([statement], contextOf({ language }))[0]?.text ?? "";
}

const stepRows: Row<StepClaim>[] = [
  [looking({ reason: "start" }), "S1 starts and becomes LOOKING.$", "S1启动，进入LOOKING。$"],
  [looking({ reason: "restart" }), "S1 restarts and becomes LOOKING.", "S1重启，进入LOOKING。"],
  [leaves("leader-lost"), "S1 loses the connection to S3 and", "S1与S3的连接断开"],
  [looking({ reason: "leader-lost" }), "S1 loses the connection to its leader and", "S1与Leader的连接断开"],
  [leaves("leader-silent"), "S1 times out waiting for S3 (syncLimit)", "在syncLimit内没有收到S3的消息"],
  [leaves("leader-unreachable"), "cannot connect to its chosen leader, S3, and", "连不上所选的S3"],
  [looking({ reason: "leader-unreachable" }), "cannot connect to its chosen leader and", "连不上所选的Leader"],
  [leaves("quorum-lost"), "S1 loses its quorum of followers", "失去过半支持"],
  [leaves("quorum-never"), "does not get a quorum of followers within initLimit", "在initLimit内没有等到"],
  [leaves("sync-timeout"), "S1 cannot synchronize with S3 in time", "与S3同步超时"],
  [leaves("leader-behind"), "S1 has a newer epoch or newer data than S3", "epoch或数据比S3新"],
  [leaves("zxid-rollover"), "S1 has used up the zxid counter", "zxid计数器用尽"],
  [leaves("left"), "S1 stops following S3 and", "S1不再跟随S3"],
  [leaves("heard"), "S1 is LOOKING.", "S1处于LOOKING。"],
  [looking({ from: "DOWN", reason: "left" }), "S1 is LOOKING.", "S1处于LOOKING。"],
  [looking({ from: "LEADING", reason: "left" }), "S1 stops leading and", "S1不再担任Leader"],
  [looking({ silent: [2] }), "LOOKING. S2 is frozen or cut off.", "LOOKING。S2停顿了"],
  [allVote(1), "LOOKING. It votes for itself: (sid, zxid) = (1, 0).", "LOOKING。先投自己：(sid,zxid)=(1,0)。"],
  [allVote(5), "LOOKING. Each votes for itself: (sid, zxid) = (1, 0), (2", "LOOKING。各自先投自己：(sid"],
  [allVote(6), "LOOKING. Each votes for itself.", "LOOKING。各自先投自己。"],
  [looking({ sids: [1, 2], votes: [voteFor(2)] }), "LOOKING. S2 votes for itself:", "LOOKING。S2先投自己："],

  [{ kind: "quorum-size", support: votes(0, 3) }, "A quorum is 2 of 3 votes.", "共3票，过半需要2票。"],
  [{ kind: "quorum-size", support: votes(0, 1) }, "There is only one voter", "只有一台服务器有投票权"],
  [{ kind: "quorum-size", support: guessed }, "The logs name 3 servers, but there may be more", "实际可能更多"],
  [{ kind: "quorum-size", support: groups(0, 1, 1) }, "more than half of the weight", "得票的权重须过半。"],
  [{ kind: "quorum-size", support: groups(0, 2, 3) }, "any 2 of the 3 server groups", "共3组，过半需要2组。"],

  [changed({ rule: undefined }), "S1 votes for S2 (zxid 8).", "S1投给S2（zxid8）。"],
  [changed({ rule: "zxid" }), "to S2 (zxid 8): higher zxid (8 > 7).", "改投S2（zxid8）：zxid更大（8>7）。"],
  [changed({ was: [voteFor(1, 7n), voteFor(3, 6n)] }), "higher zxid.", "zxid更大。"],
  [changed({ rule: "restart" }), "no longer count.", "作废了之前的选票。"],
  [{ kind: "votes-changed", sids: [1, 2] }, "S1 and S2 change their votes.", "S1、S2改投其他服务器。"],
  [
    { kind: "wait-broken", sid: 1, candidate: 2, ms: 50, isOfEarlierStep: false },
    "S1 sees a quorum of votes for S2. But 50 ms later",
    "S1统计到S2得票过半。但50ms后",
  ],
  [
    { kind: "wait-broken", sid: 1, candidate: 2, ms: 50, isOfEarlierStep: true },
    "S1 has had a quorum of votes for S2 for 50 ms.",
    "S1在50ms前已统计到S2得票过半",
  ],
  [{ kind: "waited", sid: 3, ms: 200 }, "S3 has had a quorum for 200 ms", "再等200ms"],
  [{ kind: "waited", sid: 3, ms: 207 }, "S3 has had a quorum for 207 ms", "再等207ms"],
  [{ kind: "waited", sid: 3, ms: 400 }, "restart its 200 ms timer, so it waits 400 ms.", "所以共等了400ms。"],

  [
    elected({}),
    "S3 is elected by S2 and S3 (2 of 3) and becomes LEADING.$",
    "S3以S2、S3的选票当选（2/3），进入LEADING。$",
  ],
  [elected({ voters: [3], support: votes(1, 1) }), "by its own vote (1 of 1) and", "S3以自己的选票当选（1/1）"],
  [elected({ support: guessed }), "by S2 and S3 and becomes", "当选，进入"],
  [elected({ support: groups(1, 1, 1) }), "by S2 and S3 and becomes", "当选（过半的权重）"],
  [elected({ support: groups(0, 1, 1) }), "(no more than half of the weight)", "当选（不过半的权重）"],
  [elected({ support: groups(1, 2, 3) }), "(a majority in 1 of 3 server groups)", "当选（1/3组）"],
  [elected({ via: "joined" }), "S3 learns that a quorum has already chosen it", "S3得知过半服务器已选定它"],
  [elected({ outdated: [2] }), "But S2 has already stopped supporting S3.$", "但此时S2已不再支持它。$"],
  [elected({ followers: [2] }), "LEADING. S2 is FOLLOWING it.", "LEADING。S2跟随它"],

  [follows({}), "S1 has seen a quorum of votes for S3 and becomes FOLLOWING.", "已统计到S3得票过半，进入FOLLOWING。"],
  [follows({ isCounted: false }), "S1 chooses S3 and", "S1选定S3，"],
  [follows({ observes: true }), "becomes OBSERVING.", "进入OBSERVING。"],
  [follows({ leaderState: undefined }), "becomes FOLLOWING.", "进入FOLLOWING。"],
  [follows({ leaderState: "LOOKING" }), "but S3 is still LOOKING.", "但S3此时处于LOOKING。"],
  [follows({ leaderState: "FOLLOWING" }), "but S3 is itself FOLLOWING.", "但S3此时处于FOLLOWING。"],
  [follows({ leaderState: "DOWN" }), "but S3 is down.", "但S3已宕机。"],
  [{ kind: "joins", sids: [1], leader: 3, observes: false }, "FOLLOWING. A leader with a", "FOLLOWING。已有过半支持"],
  [{ kind: "joins", sids: [1], leader: 3, observes: true }, "becomes OBSERVING.$", "进入OBSERVING。$"],
  [{ kind: "serves", leader: 3, afterMs: 999 }, "now serves clients.$", "开始提供服务。$"],
  [{ kind: "serves", leader: 3, afterMs: 1000 }, "No leader served clients for the first 1 s.", "最初的1秒内没有"],

  [twoLeaders({}), "S1 and S3 are now both LEADING. This lasts 500 ms.", "同时处于LEADING，持续500ms。"],
  [twoLeaders({}), "gives up after initLimit ticks", "会在initLimit后放弃"],
  [twoLeaders({ isOver: false }), "LEADING. Only one", "LEADING。只有一个"],
  [twoLeaders({ isTimed: false }), "LEADING. Only one", "LEADING。只有一个"],
  [twoLeaders({ sids: [1, 3, 5] }), "are now all LEADING.", "S1、S3、S5同时处于"],

  [{ kind: "no-quorum", sids: [1], support: votes(1, 3) }, "1 of 3 votes is not a quorum.", "只有1票，不过半。"],
  [{ kind: "no-quorum", sids: [1], support: votes(0, 3) }, "it has counted 0 of the 2 votes", "只有0票，不过半。"],
  [{ kind: "no-quorum", sids: [1], support: guessed }, "the best candidate has only 2 votes.", "只有2票。"],
  [{ kind: "no-quorum", sids: [1], support: groups(1, 2, 3) }, "a majority in only 1 of the 3", "只有1组，不过半。"],

  [{ kind: "down", sids: [1], reason: "crash", wasLeading: false }, "^S1 goes down.", "^S1宕机。"],
  [{ kind: "down", sids: [1], reason: "exited", wasLeading: true }, "^Leader S1 exits.", "^LeaderS1退出。"],
  [
    { kind: "seen", sids: [1], state: "LEADING" },
    "S1 is LEADING. The logs do not show how",
    "日志中没有进入这个状态的经过",
  ],
  [claims.members({}), "the ensemble now consists of S1 and S2.", "成员变为S1、S2。"],
  [claims.members({ observers: [3] }), "S1 and S2 vote, and S3 is an observer.", "S1、S2有投票权，S3是观察者。"],
  [claims.members({ inferred: true }), "The logs do not show the whole new list.", "看不出完整的新成员列表"],
  [{ kind: "takes-over", leader: 2 }, "S2 takes over as the leader, without an election.", "S2接任Leader"],
  [{ kind: "repeats", ms: 500 }, "repeat forever, every 500 ms.", "每500ms重复一次"],

  [step({ fail: [1, 3] }, 3), "^Leader S3 fails together with S1.$", "^LeaderS3宕机，S1也宕机。$"],
  [step({ write: 2 }, 3), "Clients send 2 writes to the leader, S3.", "客户端向LeaderS3发来2次写入。"],
  [step({ write: 2 }), "2 writes are refused: there is no leader.", "没有Leader，2次写入被拒绝。"],
  [step({ write: { n: 2, via: 1 } }, 3), "Clients send 2 writes to S1.", "客户端向S1发来2次写入。"],
  [step({ write: { n: 2, reach: [1] } }, 3), "S3 logs 2 writes, and only S1 receives them.", "只有S1收到。"],
  [step({ write: { n: 2, reach: [] } }, 3), "no other server receives them.", "其他服务器都没有收到。"],
];

/** `^` and `$` mark the start and the end of the text. */
const marked = (text: string) => `^${text}$`;

test.each(stepRows.map(([claim, ...texts]) => [...texts, claim] as const))("an item says: %s", (en, zh, claim) => {
  expect(marked(tell(at(claim), "en"))).toContain(en);
  expect(marked(withoutSpaces(tell(at(claim), "zh-CN")))).toContain(zh);
});

const undecided = { kind: "undecided", candidate: 3, support: votes(2, 3) } as const;

const answerRows: Row<AnswerClaim>[] = [
  [{ kind: "without-quorum", leader: 3 }, "S3 is LEADING, but no quorum follows it", "跟随它的服务器不过半"],
  [twoLeaders({}), "For 500 ms, S1 and S3 were LEADING", "曾同时处于LEADING，持续500ms。"],
  [twoLeaders({ isTotal: true }), "For 500 ms in total, S1", "，累计500ms。"],
  [twoLeaders({ isTimed: false }), "For a while, S1", "曾同时处于LEADING。"],
  [twoLeaders({ isOver: false }), "at the same time when the trace ends.", "trace结束时S1、S3同时处于LEADING。"],
  [{ kind: "leader-unknown", why: "open" }, "The logs do not show how the election ended.", "看不出选举的结果"],
  [{ kind: "leader-unknown", why: "left-out", sids: [1] }, "S1 has no leader. These logs do not", "S1没有找到Leader"],
  [{ kind: "refusing", sids: [2, 3] }, "S2 and S3 refuse connections", "S2、S3拒绝连接"],
  [{ kind: "refusing", sids: [2] }, "S2 refuses connections", "S2拒绝连接"],
  [{ kind: "no-leader" }, "There is no leader.", "没有Leader。"],
  [{ ...undecided, isOverdue: false }, "There is no leader yet: S3 has 2 of 3 votes", "还在等待更优的选票"],
  [{ ...undecided, isOverdue: true }, "but no server accepts it as the leader", "没有服务器认它为Leader"],
  [{ kind: "last-seen", sids: [1], state: "FOLLOWING" }, "S1 is FOLLOWING.", "S1处于FOLLOWING。"],
  [{ kind: "last-seen", sids: [1], state: "DOWN" }, "S1 stops.", "S1已退出。"],
];

test.each(answerRows.map(([claim, ...texts]) => [...texts, claim] as const))("the answer says: %s", (en, zh, claim) => {
  const statement = { ...claim, events: [] };
  expect(renderAnswerStatement(statement, "en")).toContain(en);
  expect(withoutSpaces(renderAnswerStatement(statement, "zh-CN"))).toContain(zh);
});

test.each(["en", "zh-CN"] as const)("in %s, a missing quorum has a size only if it is a known number", (language) => {
  const { missingQuorum } = shortExplanationMessagesOf(language);
  expect(missingQuorum(votes(1, 5))).toMatch(/3 of 5|5 票.* 3 票/);
  expect(missingQuorum(guessed)).not.toMatch(/\d/);
  expect(missingQuorum(groups(1, 2, 3))).not.toMatch(/\d/);
});

test.each([
  ["en", "10:00:05", "The state of S1 is unknown before 10:00:05."],
  ["en", undefined, "The state of S1 is unknown."],
  ["zh-CN", "10:00:05", "S1 在 10:00:05 之前的状态未知。"],
  ["zh-CN", undefined, "S1 的状态未知。"],
] as const)("in %s, a log that begins late at %s is told as: %s", (language, time, text) => {
  expect(shortExplanationMessagesOf(language).unknownUntil([1], time)).toBe(text);
});

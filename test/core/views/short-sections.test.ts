/** Tests which parts the short explanation has, and how it shortens a long list. */

import { expect, test } from "vitest";
import { type Conclusion, conclusionOf } from "../../../src/core/explain/conclusion.ts";
import { messages as electionTable } from "../../../src/core/messages/election-table.en.ts";
import { plainStyle } from "../../../src/core/render/style.ts";
import type { ResultEvent } from "../../../src/core/trace/format/events.ts";
import type { ZooKeeperView } from "../../../src/core/trace/trace-view.ts";
import { shortExplanationMessagesOf } from "../../../src/core/views/explain-short/opening.ts";
import { renderShortExplanation } from "../../../src/core/views/explain-short/render.ts";
import { sampleEach } from "../../support/tiers.ts";
import { allStart, allVote, type Ensemble, logs, traceOf } from "./scripted-trace.ts";
import { voteFor, votes } from "./statements.ts";

const messages = shortExplanationMessagesOf("en");

function explain(view: ZooKeeperView, step?: number, changes: Partial<Conclusion> = {}): string[] {
  const blocks = renderShortExplanation(view, { ...conclusionOf(view), ...changes }, plainStyle(), step);
  expect(blocks).not.toEqual([]);
  return blocks.map((block) => `${"label" in block ? `${block.label}|` : ""}${"text" in block ? block.text : ""}`);
}

const wait = 'step {"wait":1}';
const elects = `${allVote}; S3 elects 3 2,3; S2 elects 3 2,3; S1 elects 3 1,3`;

test("one step has neither the answer nor the reasons of the losers", () => {
  const view = traceOf(`${wait}; ${elects}; ${wait}`);
  expect(explain(view)[0]).toMatch(/^S3 leads/);
  expect(explain(view)).toContainEqual(expect.stringMatching(/^Why /));
  expect(explain(view, 1).join("\n")).not.toMatch(/^S3 leads|^Why |shortened|step 2/m);
  expect(explain(view, 1).join("\n")).toContain("S3 is elected");
});

test.each([
  ["one of three servers runs", 1, undefined, true],
  ["no server runs", 0, undefined, false],
  ["all run, and none has voted", 3, undefined, false],
  ["all run, and the best candidate has one vote", 3, 1, true],
  ["all run, and it has a quorum", 3, 2, false],
  ["one runs, and has no vote that counts", 1, 0, true],
])("the need for a majority is explained only for a minority: %s", (_, running, voters, isExplained) => {
  const best = voters === undefined ? null : { vote: voteFor(3), supporters: [], support: votes(voters, 3) };
  const answer = { kind: "none", looking: [], up: [], support: votes(running, 3), best, events: [] } as const;
  const text = explain(traceOf(allStart), undefined, { answer }).join("\n");
  expect(text.includes("A minority cannot tell")).toBe(isExplained);
});

test("too few votes are a minority if a quorum is up without the unknown voter", () => {
  const view = traceOf("S1 starts; S2 starts");
  const best = { vote: voteFor(2), supporters: [2], support: votes(1, 3) };
  const running = { looking: [1, 2], up: [1, 2], mayBeUp: [3], support: votes(2, 3) };
  const texts = explain(view, undefined, { answer: { kind: "none", ...running, best, events: [] } });
  expect(texts.join("\n")).toContain("A minority cannot tell");
});

test.each([
  ["end during the election", 1, false],
  ["end long after the last vote", 9000, true],
])("servers have lost only if the election is over: logs that %s", (_, t, hasLosers) => {
  const lines = explain(traceOf(`${allVote}; S3 counts 2,3`, { ...logs, result: { t } }));
  expect(lines.some((line) => line.startsWith("Why "))).toBe(hasLosers);
});

test("no server has lost if the logs end with two leaders, and do not show whether the newer one still leads", () => {
  const script = "S1 starts; S2 starts; S1 elects 1 1,3; 5 S2 elects 2 2,3";
  const servers = traceOf(script, logs).trace.result?.servers as ResultEvent["servers"];
  const withDoubt = servers.map((one) => (one.sid === 2 ? { ...one, inferred: true as const } : one));
  const lines = explain(traceOf(script, { ...logs, result: { t: 50, leader: null, servers: withDoubt } }));
  expect(lines[0]).toMatch(/^S1 and S2 are LEADING at the same time.* do not show/);
  expect(lines.filter((line) => line.startsWith("Why "))).toEqual([]);
});

test.each([true, false])("an expected leader is named only if it does not lead: met is %s", (met) => {
  const lines = explain(traceOf(elects), undefined, { expect: { leader: 2, met } });
  expect(lines.some((line) => /expect/i.test(line))).toBe(!met);
});

test("logs without votes give the last state of each server once, below the answer", () => {
  const [opening, ...others] = explain(traceOf("S1 LOOKING start; S2 LOOKING start", logs));
  expect(opening).not.toContain("LOOKING");
  expect(others).toEqual(["S1 and S2 are LOOKING.", expect.stringContaining("diagnose")]);
});

test.each([
  ["begins with the trace", "S2 starts left; S1 starts", []],
  ["begins later", "S1 starts; 5000 S2 starts left", ["The state of S2 is unknown before 10:00:05."]],
  ["has a gap", 'S1 starts; S2 starts; 10 S1 votes 2; 5000 S2 starts left {"from":"FOLLOWING"}', []],
])("a state is unknown at first only if its log begins late: a log that %s", (_, script, sentences) => {
  expect(explain(traceOf(script, logs)).filter((line) => line.startsWith("The state of"))).toEqual(sentences);
});

const itemScripts: Record<string, string> = {
  ".": "members 1,2,3",
  "!": "members 1,2,3; S2 LEADING reconfigured; S2 FOLLOWING reconfigured",
};

/** Each character of `pattern` is an item of a log: "." a minor one, and "!" a major one. A gap is shown as "(size)". */
function outline(pattern: string): string {
  const script = [...pattern].map((item, index) => `${index * 6000} ${itemScripts[item]}`).join("\n");
  const items = explain(traceOf(script, { ...logs, leader: 3 })).flatMap((line) => {
    if (line.includes("member list")) return line.includes("takes over") ? "!" : ".";
    const [, size] = /(\d+) items are not shown/.exec(line) ?? [];
    return size ? `(${size})` : [];
  });
  return items.join("");
}

const minor = (count: number) => ".".repeat(count);
const major = (count: number) => "!".repeat(count);

sampleEach([
  ["40 items whole", minor(40), minor(40)],
  ["the first 8 and the last 14 of 41 items", minor(41), `${minor(8)}(19)${minor(14)}`],
  ["a major item", `${minor(20)}!${minor(20)}`, `${minor(8)}(12)!(6)${minor(14)}`],
  ["a single item between two that stay", `${minor(9)}!${minor(31)}`, `${minor(9)}!(17)${minor(14)}`],
  ["the last 12 major items in the middle", major(41), `${major(8)}(7)${major(26)}`],
])("a list keeps %s", (_, pattern, shown) => {
  expect(outline(pattern)).toBe(shown);
});

test.each<[string, string, Ensemble, string]>([
  ["logs", "", logs, "Use --full"],
  ["a simulation", wait, {}, "Use --step N for one step"],
])("only the first gap says how to see everything in %s", (_, step, ensemble, hint) => {
  const changes = "members 1,2,3;".repeat(25);
  const view = traceOf(`${step}; ${changes} ${itemScripts["!"]}; ${changes}`, { ...ensemble, leader: 3 });
  const gaps = explain(view).filter((line) => line.includes("not shown here"));
  expect(gaps).toEqual([expect.stringContaining(hint), expect.stringMatching(/here\.$/)]);
});

test("the losers' section asks why nobody won only if nobody did", () => {
  const headingOf = (script: string) => explain(traceOf(script)).find((line) => line.startsWith("Why "));
  expect(headingOf(elects)).toBe(messages.whyNot);
  expect(headingOf("S1 starts")).toBe("Why there is no leader");
});

const lateS3 =
  "S1 starts; S2 starts; S1 votes 2; S2 elects 2 1,2; S1 elects 2 1,2; S2 serves; 500 S3 starts; S3 joins 2";

test.each<[string, string, Ensemble, string]>([
  ["its sid", elects, {}, "S1, S2|same zxid, lower sid"],
  ["a lone sid", elects, { fields: { 2: { zxid: 8n }, 3: { zxid: 8n } } }, "S2|same zxid, lower sid (2 < 3)"],
  ["its zxid", elects, { fields: { 3: { zxid: 8n } } }, "S1, S2|lower zxid (0 < 8)"],
  ["its epoch", elects, { fields: { 3: { epoch: 2 } } }, "S1, S2|lower epoch (0 < 2)"],
  ["being late", lateS3, { fields: { 3: { zxid: 8n } } }, "S3|higher zxid (8 > 0), but too late for the election"],
  [
    "too few votes",
    "S1 starts; S2 starts; S1 votes 2; S2 counts 1,2",
    { servers: 5 },
    "S1, S2|not enough votes: a quorum is 3 of 5",
  ],
  ["being down, like all others", "S1 starts; S1 DOWN crash", {}, "S1|down"],
])(
  "a server that loses by %s gets that reason, with the numbers that all in its line share",
  (_, script, ensemble, line) => {
    expect(explain(traceOf(script, ensemble))).toContain(line);
  },
);

test("a short run with a leader has no note on minorities, shortened steps or lost writes", () => {
  expect(explain(traceOf(`${wait}; ${elects}`)).join("\n")).not.toMatch(/minority|shortened|lost/);
});

test("lost writes come before the answer", () => {
  const fields = { 1: { zxid: 4n }, 2: { zxid: 4n }, 3: { zxid: 4n } };
  const view = traceOf('S1 DOWN crash; S2 DOWN crash; S3 DOWN crash; step {"wipe":[1,2,3]}', { leader: 3, fields });
  expect(explain(view)[0]).toMatch(/^4 acknowledged writes are lost\. There is no leader/);
});

test.each([
  ["simulation", 1],
  ["log", 0],
] as const)("a %s has %i notes on a zxid's colon below its first votes", (source, count) => {
  const fields = { 1: { zxid: 0x100000008n }, 3: { zxid: 0x200000001n } };
  const lines = explain(traceOf(elects, { source, fields }));
  expect(lines.filter((line) => line.startsWith("|The zxid 1:8 is write 8"))).toHaveLength(count);
});

test("a shortened list keeps a step only for the items that count from it", () => {
  const lines = explain(traceOf(`${wait}; members 1,2,3;`.repeat(30), { leader: 3 }));
  const steps = lines.flatMap((line) => /^step (\d+)\|/.exec(line)?.[1] ?? []).map(Number);
  expect(steps).toEqual([1, 2, 3, 4, 24, 25, 26, 27, 28, 29, 30]);
});

test("a leader without steps gets the sentence that nothing happens", () => {
  expect(explain(traceOf("", { leader: 3 }))).toContain(electionTable.nothingHappens(3));
});

test("weights have a note above the list, and no note is empty", () => {
  const view = traceOf(elects, { fields: { 1: { group: 1, weight: 3 }, 2: { group: 1 }, 3: { group: 1 } } });
  const notes = explain(view).filter((line) => line.startsWith("|"));
  expect(notes).toEqual([`|${electionTable.weights(view.trace.header.cluster.servers)}`]);
});

test("a shortened list keeps the last election, however many major items follow it", () => {
  const script = `${`${itemScripts["."]};`.repeat(10)} ${elects}; ${`${itemScripts["!"]};`.repeat(30)}`;
  const text = explain(traceOf(script)).join("\n");
  expect(text).toContain("not shown here");
  expect(text).toContain("S3 is elected");
});

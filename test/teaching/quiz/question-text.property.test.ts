/** The law: read as printed, a question agrees with its table and its run, and only the option of the key is true. */
import { describe, expect, test } from "vitest";
import { createSeededRandom } from "../../../src/core/simulation/seeded-random.ts";
import type { QuestionDocument } from "../../../src/teaching/quiz/format.ts";
import { run } from "../../cli/fake-io.ts";
import { sample, slowTest } from "../../support/tiers.ts";

interface Sync {
  readonly mode: string;
  readonly received?: readonly unknown[];
  readonly discarded?: readonly unknown[];
}

interface Line {
  readonly type: string;
  readonly leader?: number | null;
  readonly detail?: Sync;
}

/** A row of a Markdown table. `cells` are those of the servers. */
interface PrintedRow {
  readonly label: string;
  readonly cells: readonly string[];
  readonly votes: string;
}

/** A question with the last table above it, and the text around that table. */
interface Printed extends QuestionDocument {
  readonly rows: readonly PrintedRow[];
  readonly part: string;
}

function classroomRun(seed: number): string {
  const next = createSeededRandom(seed);
  const pick = <Item>(...items: Item[]) => items[Math.floor(next() * items.length)] as Item;
  const sids = pick([1, 2, 3], [1, 2, 3], [1, 2, 3, 4], [1, 2, 3, 4, 5]);
  const role = pick("leader", "follower");
  const write = () => pick("", "--write 1");
  const steps = pick(
    `--stop ${role} ${write()} --start ${role}`,
    `--stop ${role} --wipe ${role} --start ${role}`,
    `--pause ${role} ${write()} --resume ${role}`,
    `--partition 1,2/${sids.slice(2)} --heal`,
    "--stop follower --stop leader --start all",
  );
  const observer = sids.length > 3 ? pick("", "", "--observers 4") : "";
  const zxids = pick("", "", `--zxid ${sids.map(() => pick(0, 5, 6))}`);
  const start = `--start ${sids.join(pick(",", "+"))}`;
  return `--servers ${sids.length} ${observer} ${zxids} ${start} ${write()} ${steps}`.replace(/ +/g, " ");
}

async function print(command: string): Promise<string> {
  const { code, out, err } = await run(command.split(" "));
  expect(code, err).toBe(0);
  return out;
}

function readRows(markdown: string): PrintedRow[] {
  const lines = markdown.split("\n").filter((line) => line.startsWith("|"));
  const [head = [], , ...rows] = lines.map((line) => line.split(/(?<!\\)\|/).map((cell) => cell.trim()));
  const servers = head.filter((cell) => /^S\d+$/.test(cell)).length;
  return rows.map(([, label = "", ...cells]) => ({
    label,
    cells: cells.slice(0, servers),
    votes: cells[servers] ?? "",
  }));
}

async function readQuiz(input: string): Promise<Printed[]> {
  const parts = (await print(`quiz ${input} --questions 30 -f markdown`)).split("### ").slice(1);
  const questions: QuestionDocument[] = JSON.parse(await print(`quiz ${input} --questions 30 --json`)).questions;
  return questions.map((question, at) => {
    const part = parts.slice(0, at + 1).findLast((one) => one.includes("\n|")) ?? "";
    return { ...question, part, rows: readRows(part) };
  });
}

const candidateIn = (cell = "") => /\((\d+),/.exec(cell)?.[1];

/** The candidates of each row that has a changed vote. */
function listChangedRows(rows: readonly PrintedRow[]): string[] {
  const changed = rows.filter(({ cells }) => cells.some((cell) => cell.startsWith("**(")));
  return changed.map(({ cells }) => cells.map((cell) => candidateIn(cell)).join());
}

/** An option is true if all its phrases are. */
const phrases: readonly (readonly [RegExp, (sync: Sync) => boolean])[] = [
  [/the writes that it lacks/, ({ received }) => received !== undefined],
  [/one by one/, ({ mode }) => mode !== "SNAP"],
  [/snapshot/, ({ mode }) => mode === "SNAP"],
  [/discards/, ({ discarded }) => discarded !== undefined],
  [/keeps its data/, ({ discarded }) => discarded === undefined],
  [/gets nothing/, ({ mode, received }) => mode !== "SNAP" && received === undefined],
  [/copies the newer writes/, () => false],
];

function checkData({ choices, answer, because, events }: Printed, trace: readonly Line[]): void {
  const sync = trace[(events.at(-1) ?? 0) - 1]?.detail;
  if (!sync) throw new Error("the question cites no synchronization");
  const isTrue = (text: string) => phrases.every(([phrase, holds]) => !phrase.test(text) || holds(sync));
  expect(choices.filter(({ text }) => isTrue(text)).map(({ key }) => key)).toEqual([answer]);
  if (!sync.received) expect(because).not.toMatch(/missing writes|lack/);
}

function checkLeader({ question, choices, answer, events }: Printed, trace: readonly Line[]): void {
  // Later steps can elect another server, so the question must rule out all of them.
  expect(question).toContain("Suppose that nothing else happens.");
  const leader = trace[(events.at(-1) ?? 0) - 1]?.leader;
  expect(choices.find(({ key }) => key === answer)?.text).toBe(leader === null ? "nobody" : `S${leader}`);
}

function checkNeeded({ question, rows, part }: Printed): void {
  const [, voters, up] = /has (\d+) voting servers?, and (\d+) of them/.exec(question) ?? [];
  const observers: string[] = /^(.*) (?:is an observer|are observers)/m.exec(part)?.[1]?.match(/S\d+/g) ?? [];
  const states = rows.findLast(({ cells }) => cells.some((cell) => /LOOKING|\(\d+,/.test(cell)))?.cells ?? [];
  const voting = states.filter((_, at) => !observers.includes(`S${at + 1}`));
  expect(voting).toHaveLength(Number(voters));
  expect(voting.filter((cell) => !/off|down|paused/.test(cell))).toHaveLength(Number(up));
}

function checkDecision({ question, rows }: Printed): void {
  const [, sid] = /^S(\d+) has just counted enough votes for itself\./.exec(question) ?? [];
  expect(rows.map(({ votes }) => votes).join("\n")).toMatch(new RegExp(`S${sid}: \\d+ ✔`));
}

function checkVote({ question, rows }: Printed): void {
  const [, sid, holds] = /^S(\d+) has the vote \(sid (\d+),/.exec(question) ?? [];
  const shown = rows.map(({ cells }) => candidateIn(cells[Number(sid) - 1]));
  expect(shown.findLast((candidate) => candidate !== undefined)).toBe(holds);
}

const checks: Partial<Record<Printed["kind"], (asked: Printed, trace: readonly Line[]) => void>> = {
  data: checkData,
  leader: checkLeader,
  needed: checkNeeded,
  decision: checkDecision,
  vote: checkVote,
};

async function checkQuiz(input: string): Promise<void> {
  const lines = (await print(`simulate ${input} --json`)).trim().split("\n");
  const trace = lines.map((line): Line => JSON.parse(line));
  const simulated: string[] = [];
  for (const at of trace.filter(({ type }) => type === "step").keys())
    simulated.push(...listChangedRows(readRows(await print(`simulate ${input} -f markdown --step ${at + 1}`))));
  const questions = await readQuiz(input);
  expect(questions.length).toBeGreaterThan(0);
  for (const asked of questions) {
    checks[asked.kind]?.(asked, trace);
    expect(asked.question).not.toMatch(/last write has zxid (\d+:)?0\b/);
    expect(simulated).toEqual(expect.arrayContaining(listChangedRows(asked.rows)));
  }
}

describe("a printed question agrees with its table, and only its key is true", () => {
  const seeds = Array.from({ length: 60 }, (_, at) => at + 1);
  slowTest.each(
    sample(
      seeds.map((seed) => [seed, classroomRun(seed)] as const),
      1,
    ),
  )("seed %i: %s", (_, flags) => checkQuiz(flags));

  test.each(
    sample(
      [
        "far-behind",
        "empty-disks",
        "five-server-restart",
        "--start 1,2,3 --write 2 --stop leader --write 1 --start leader",
        "deposed-leader",
        "--start 1,2,3 --stop 3 --write 1 --start 3",
        "--servers 5 --observers 4,5 --leader 3 --fail 3,2",
        "--servers 4 --leader 4 --partition 1,2/3,4 --heal",
        "--servers 5 --partition leader --heal",
      ],
      1,
    ),
  )("%s", checkQuiz);
});

test("a question whose answer is a snapshot says that the leader's log is too short", async () => {
  expect(await print("quiz far-behind --json")).toMatch(/recent log does not reach back to zxid/);
});

test.each([
  ["--servers 3 --zxid 1:5,2:0,2:0", "S1 has zxid 1:5, and S3 has zxid 2:0."],
  ["empty-disks", "S1 has zxid 1:8, and S3 has no writes."],
])("a zxid that no write has is not called the leader's last write: %s", async (flags, sentence) => {
  expect(await print(`quiz ${flags} --json`)).toContain(sentence);
});

slowTest("the legend names the groups, and the key counts no plain votes for them", async () => {
  const servers = [1, 1, 1, 2, 2, 2].map((group, at) => ({ sid: at + 1, group }));
  const files = { "groups.json": JSON.stringify({ servers, leader: 6, steps: [{ fail: [5, 6] }] }) };
  const { out } = await run(["quiz", "groups.json", "-f", "markdown"], { files });
  expect(out).toContain("6 servers in 2 groups");
  expect(out).toContain("No candidate gets enough votes for a quorum.");
});

slowTest('a table that begins with a later step begins with "before", not "at first"', async () => {
  const flags = "--start 1,2,3 --write 2 --stop leader --write 1 --start leader";
  expect((await readQuiz(flags)).at(-1)?.rows[0]?.label).toBe("before");
  for (const protocol of ["zookeeper", "raft"]) {
    const table = `simulate --servers 3 --leader 3 --fail 3 --restart 3 --protocol ${protocol} --step`;
    expect(await print(`${table} 1`)).toMatch(/^ at first /m);
    expect(await print(`${table} 2`)).toMatch(/^ before /m);
  }
});

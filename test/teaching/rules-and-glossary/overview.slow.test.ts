import { describe, expect, test } from "vitest";
import { languages } from "../../../src/core/messages/languages.ts";
import { widthOf } from "../../../src/core/render/text-width.ts";
import { run, runAndGetErrors } from "../../cli/fake-io.ts";

interface Page {
  language: string;
  rules: { id: string; section: string; term: string; text: string }[];
  questions: { id: string; question: string; answer: string; scenario?: string; command?: string }[];
  epochs: { id: string; text: string }[];
  misunderstandings: { id: string; claim: string; truth: string; scenario: string; command: string }[];
}

async function readRulesJson(language: string): Promise<Page> {
  const { code, out, err } = await run(["rules", "--json", "--lang", language]);
  expect({ code, err }).toEqual({ code: 0, err: "" });
  return JSON.parse(out) as Page;
}

describe.each(languages)("rules in %s", (language) => {
  // A typed --lang would be repeated in each command.
  const env = { LANG: language };

  test("fit one page of 80 columns", async () => {
    const { code, out, err } = await run(["rules"], { env });
    expect({ code, err }).toEqual({ code: 0, err: "" });
    const lines = out.split("\n");
    for (const line of lines) expect(widthOf(line), line).toBeLessThanOrEqual(80);
    expect(lines.length - 1).toBeGreaterThanOrEqual(24);
    expect(lines.length - 1).toBeLessThanOrEqual(60);
  });

  test("have the same content in JSON as in text", async () => {
    const page = await readRulesJson(language);
    expect(page.language).toBe(language);
    const packed = (text: string) => text.replace(/\s/g, "");
    const printed = async (...term: string[]) => packed((await run(["rules", ...term], { env })).out);
    const shown = await printed();
    for (const { id, question, answer, command = "" } of page.questions)
      expect(shown + (await printed(id))).toContain(packed(question + command + answer));
    for (const { id, text } of page.epochs) expect(shown).toContain(packed(id + text));
    for (const { id, term, text } of page.rules) {
      expect(await printed(id)).toContain(packed(term + text));
      expect(await printed(term)).toContain(packed(term + text));
    }
    // Misunderstandings that are not on the rules page are shown with the terms "epoch" and "odd".
    const onTerms = shown + (await printed("epoch")) + (await printed("odd"));
    for (const { claim, truth, command } of page.misunderstandings) {
      expect(onTerms).toContain(packed(claim));
      expect(onTerms).toContain(packed(command + truth));
    }
  });

  test("have the same ids as in English, without duplicates", async () => {
    const idsOf = ({ rules, misunderstandings }: Page) => [
      ...rules.map(({ id, section }) => `${section} ${id}`),
      ...misunderstandings.map(({ id, command }) => `${id} ${command}`),
    ];
    const page = await readRulesJson(language);
    expect(idsOf(page)).toEqual(idsOf(await readRulesJson("en")));
    for (const list of [page.rules, page.misunderstandings]) {
      expect(new Set(list.map(({ id }) => id)).size).toBe(list.length);
    }
  });
});

test("the commands next to questions and misunderstandings run as expected", async () => {
  const { questions, misunderstandings } = await readRulesJson("en");
  expect([questions.length, misunderstandings.length]).toEqual([36, 7]);
  for (const { id, command, scenario } of [...questions, ...misunderstandings]) {
    if (command === undefined) {
      // Only these entries have no example command, because no simulated election demonstrates them.
      expect(["grow", "same-id", "who-leads", "rebuild"]).toContain(id);
      continue;
    }
    const [program, ...argv] = command.split(" ");
    expect([program, argv[1]]).toEqual(["zk-elect", scenario ?? expect.stringMatching(/^--/)]);
    expect(await run(argv)).toMatchObject({ code: 0, err: "" });
  }
});

test.each([
  ["minority-reads", "In the end, clients can neither read nor write."],
  ["later-vote", "from later election 5; loses"],
  ["quorum-gone", "S1 becomes the leader; 1 acknowledged write is lost."],
])("the run next to the question %s shows its answer", async (id, shown) => {
  const { questions } = await readRulesJson("en");
  const argv = questions.find((question) => question.id === id)?.command?.split(" ") ?? [];
  expect((await run(argv.slice(1))).out).toContain(shown);
});

test.each(
  languages,
)("local sessions are advised only with the setting that allows ephemeral znodes, in %s", async (language) => {
  const { questions } = await readRulesJson(language);
  const advising = questions.filter(({ answer }) => answer.includes("localSessionsEnabled"));
  expect(advising).toMatchObject([
    { id: "minority-reads", answer: expect.stringContaining("localSessionsUpgradingEnabled=true") },
  ]);
});

describe("formats of rules", () => {
  test.each([
    [[], "text"],
    [["-f", "markdown", "--json"], "json"],
    [["--json", "-f", "markdown"], "markdown"],
  ])("with the options %s, the last format wins, and the default is text", async (options, format) => {
    expect(await run(["rules", ...options])).toEqual(await run(["rules", "--format", format]));
  });

  test.each(["text", "markdown", "json"])("%s is the same in a file as on standard output", async (format) => {
    const argv = ["rules", "-f", format];
    const { out } = await run(argv);
    expect(await run([...argv, "-o", "file"])).toEqual({ code: 0, out: "", err: "", files: { file: out } });
  });

  test("the environment sets the language, and --lang overrides it", async () => {
    const env = { LANG: "zh_TW.UTF-8" };
    expect(await run(["rules", "--json"], { env })).toEqual(await run(["rules", "--json", "--lang", "zh-TW"]));
    expect(await run(["rules", "--lang", "en"], { env })).toEqual(await run(["rules", "--lang", "en"]));
  });

  test("text is plain ASCII", async () => {
    // biome-ignore lint/suspicious/noControlCharactersInRegex: ASCII is these
    const ascii = /^[\x00-\x7f]*$/;
    const { out } = await run(["rules", "--ascii"]);
    expect(out).toMatch(ascii);
    expect(await run(["rules", "--no-color"], { columns: 80, env: { LANG: "C" } })).toMatchObject({ out });
  });

  test("colour is used only on a terminal, and only if enabled", async () => {
    const terminal = { columns: 80, env: { LANG: "C.UTF-8" } };
    const plain = await run(["rules"]);
    expect((await run(["rules"], terminal)).out).toContain("\u001b[1m");
    expect(await run(["rules", "--no-color"], terminal)).toEqual(plain);
    expect(await run(["rules"], { ...terminal, env: { ...terminal.env, NO_COLOR: "1" } })).toEqual(plain);
  });

  test("a narrow terminal wraps lines with a hanging indent", async () => {
    const { out } = await run(["rules", "--no-color"], { columns: 50, env: { LANG: "C.UTF-8" } });
    const said = out.split("\n").filter((line) => !line.startsWith('"'));
    for (const line of said) expect(line.length, line).toBeLessThanOrEqual(50);
    expect(out).toMatch(/^ {2}peerEpoch {6}the currentEpoch of the server\n {17}that a vote proposes as leader/m);
  });
});

test.each([
  ["rules -f table", '--format: unknown format "table"; known: text, markdown, json, document'],
  ["rules -f jsno", '--format: unknown format "jsno"; did you mean json?'],
  ["rules --lang zh-WT", '--lang: unknown language "zh-WT"; did you mean zh-TW?'],
  [
    "rules 顺序编码",
    'unknown term "顺序编码"; did you mean one of 顺序节点, 临时顺序节点? To list all terms, run: zk-elect rules glossary',
  ],
  ["rules qorum", 'unknown term "qorum"; did you mean quorum? To list all terms, run: zk-elect rules glossary'],
  [
    "rules falloir",
    'unknown term "falloir"; did you mean one of follower, FOLLOWING? To list all terms, run: zk-elect rules glossary',
  ],
  ["rules banana", 'unknown term "banana"; to list all terms, run: zk-elect rules glossary'],
  ["rules 4294967296:0", 'unknown term "4294967296:0"; to list all terms, run: zk-elect rules glossary'],
])("%s is rejected", async (line, problem) => {
  expect(await runAndGetErrors(line.split(" "))).toEqual([problem]);
});

test.each([
  ["1:0", "1:0", "the start of epoch 1, not a write"],
  ["2：0", "2:0", "the start of epoch 2, not a write"],
  ["0x300000000", "3:0", "the start of epoch 3, not a write"],
  ["zxid 0x20000000a", "2:10", "write 10 of epoch 2"],
  ["0x0", "0:0", "the zxid of a server that has no data"],
  ["what is zxid 2:0", "2:0", "the start of epoch 2, not a write"],
  ["1:0 是什么", "1:0", "the start of epoch 1, not a write"],
])("rules %s explains that zxid", async (phrase, zxid, meaning) => {
  expect((await run(["rules", phrase])).out).toMatch(new RegExp(`^zxid ${zxid}\\n  ${meaning}`));
});

test.each([
  ["2888:3888", "ports"],
  ["2181:2181", "ports"],
  ["Getting a diff from the leader 0x100000000", '  What does "DIFF" mean?'],
  ["Notification: 3 (n.leader), 0x100000000 (n.zxid), 0x1 (n.round), LOOKING (n.state)", "notification"],
])("rules %s is not about a zxid", async (phrase, line) => {
  expect((await run(["rules", phrase])).out.split("\n").slice(0, 3)).toContain(line);
});

test("the example of rules 1:0 shows that zxid, and a write before the failure removes it", async () => {
  const { terms } = JSON.parse((await run(["rules", "1:0", "--json"])).out) as { terms: [{ command: string }] };
  expect((await run(terms[0].command.split(" ").slice(1))).out).toContain("(5, 1:0)");
  const { out } = await run("simulate --servers 5 --start 1,2,3,4,5 --write 1 --fail 3".split(" "));
  expect(out).toContain("(5, 1:1)");
  expect(out).not.toContain("1:0");
});

test.each(["en", "zh-CN", "zh-TW"])("rules glossary lists terms that can be looked up, in %s", async (language) => {
  const call = (...words: string[]) => run(["rules", ...words, "--lang", language]);
  const { terms } = JSON.parse((await call("glossary", "--json")).out) as { terms: { term: string }[] };
  expect(terms.length).toBeGreaterThan(70);
  const { out } = await call("glossary");
  for (const { term } of terms) {
    expect(out).toContain(term);
    expect((await call(term)).code, term).toBe(0);
  }
});

test("a term prints only its own entries, under any of its names", async () => {
  const { out } = await run(["rules", "epoch"]);
  expect(out).toMatch(
    /\nFour kinds of epoch .*\n {2}acceptedEpoch .*\n {2}currentEpoch .*\n {2}peerEpoch .*\n {2}electionEpoch /,
  );
  expect(out).not.toContain("Why more than half?");
  const names = [
    ["quorum", "majority", "过半"],
    ["electionEpoch", "n.round", "选举轮次", "LogicalClock"],
    ["split-brain", "脑裂", "双主"],
    ["majority", "半数机制", "过半机制", "容错能力", "n/2+1"],
    ["pk", "比较规则", "tie-breaker"],
    ["follower", "slave", "从节点"],
    ["epoch", "任期", "任期编号", "纪元", "週期"],
  ];
  for (const [first = "", ...others] of names) {
    const { code, out: same } = await run(["rules", first]);
    expect(code).toBe(0);
    for (const name of others) expect(await run(["rules", name])).toMatchObject({ out: same });
  }
  const { rules, questions } = JSON.parse((await run(["rules", "quorum", "--json"])).out) as Page;
  expect([...rules, ...questions].map(({ id }) => id)).toEqual(["majority", "majority"]);
});

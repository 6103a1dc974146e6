import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { describe, expect, test } from "vitest";
import { run } from "./cli/fake-io.ts";
import { resizeScenarios } from "./core/scenario/zookeeper-scenarios.ts";
import { listFiles } from "./support/list-files.ts";
import { sample } from "./support/tiers.ts";

// Compares the program's output with the golden files. The worked examples were checked against the articles they come
// from. `npm run golden` rewrites the files.

const root = join(import.meta.dirname, "..");
const golden = join(root, "fixtures/golden");
const scenarios = readdirSync(join(root, "fixtures/scenarios"))
  .map((file) => {
    const text = readFileSync(join(root, "fixtures/scenarios", file), "utf8");
    return { name: file.replace(/\.yaml$/, ""), isZooKeepers: !/^protocol: (?!zookeeper)/m.test(text), text };
  })
  .filter(({ text }) => !/^members:/m.test(text));
const names = scenarios.filter(({ isZooKeepers }) => isZooKeepers).map(({ name }) => name);
/** The names of the scenarios for protocols other than ZooKeeper. */
const otherProtocolScenarios = scenarios.filter(({ isZooKeepers }) => !isZooKeepers).map(({ name }) => name);

/** The scenarios that are also tested in Chinese. One or two per protocol cover most of its messages. */
const chineseScenarios = [
  "five-server-restart",
  "deposed-leader",
  "elasticsearch-two-masters",
  "kafka-controller-fails",
  "kafka-zombie-controller",
  "latch-suspended",
  "selector-in-turns",
  "raft-stale-leader",
  "znode-race-split-brain",
];
const languagesOf = (name: string) => (chineseScenarios.includes(name) ? ["en", "zh-CN", "zh-TW"] : ["en"]);

const otherProtocolOutputs = otherProtocolScenarios.flatMap((name) =>
  languagesOf(name).flatMap((lang): [string, string[]][] => {
    const file = lang === "en" ? `${name}.txt` : `${name}.${lang}.txt`;
    return [
      [`protocols/${file}`, ["simulate", name, "--lang", lang]],
      [`protocols/explain/${file}`, ["explain", name, "--lang", lang]],
    ];
  }),
);

/** The detailed output of the other protocols, which their election tables and short explanations summarise. */
const otherProtocolDetailedOutputs = otherProtocolScenarios.flatMap((name) =>
  languagesOf(name).flatMap((lang): [string, string[]][] => {
    const file = lang === "en" ? `${name}.txt` : `${name}.${lang}.txt`;
    return [
      [`protocols/messages/${file}`, ["simulate", name, "--messages", "--lang", lang]],
      [`protocols/explain/full/${file}`, ["explain", name, "--full", "--lang", lang]],
    ];
  }),
);

const resizeOutputs: [string, string[]][] = [
  ...resizeScenarios.flatMap(({ name }): [string, string[]][] => [
    [`resize/${name}.txt`, ["simulate", name]],
    [`resize/${name}.explain.txt`, ["explain", name]],
  ]),
  ["resize/grow-badly.zh-CN.txt", ["simulate", "grow-badly", "--lang", "zh-CN"]],
  ["resize/grow-leader-crashes.explain.zh-TW.txt", ["explain", "grow-leader-crashes", "--lang", "zh-TW"]],
];

const miscellaneousOutputs: [string, string[]][] = [
  ["five-server-restart.ndjson", ["simulate", "five-server-restart", "--json"]],
  ["five-server-restart.md", ["simulate", "five-server-restart", "--format", "markdown"]],
  ["five-server-restart.csv", ["simulate", "five-server-restart", "--format", "csv"]],
  // The README shows this image.
  ["../../docs/images/five-server-restart.svg", ["simulate", "five-server-restart", "--format", "svg"]],
  [
    "../../docs/images/five-server-restart.zh-CN.svg",
    ["simulate", "five-server-restart", "-f", "svg", "--lang", "zh-CN"],
  ],
  ["five-server-restart.mermaid", ["simulate", "five-server-restart", "--format", "mermaid"]],
  ["five-server-restart.ascii.txt", ["simulate", "five-server-restart", "--ascii"]],
  [
    "from-flags.txt",
    ["simulate", "--servers", "1,2,4", "--epoch", "1,1,2", "--zxid", "0x100000008,0x100000008,0x200000001"],
  ],
  ["twenty-servers.txt", ["simulate", "--servers", "20", "--start", "1+2+3+4+5+6+7+8+9+10+11,20"]],
  ["five-server-restart.zh-CN.txt", ["simulate", "five-server-restart", "--lang", "zh-CN"]],
  ["five-server-restart.zh-TW.txt", ["simulate", "five-server-restart", "--lang", "zh-TW"]],
  ["why-not.txt", ["explain", "five-server-restart", "--why-not", "4"]],
  ["why-not.zh-CN.txt", ["explain", "five-server-restart", "--why-not", "4", "--lang", "zh-CN"]],
  ["what-if.txt", ["explain", "five-server-restart", "--what-if", "4.zxid=9"]],
  ["what-if.zh-CN.txt", ["explain", "five-server-restart", "--what-if", "4.zxid=9", "--lang", "zh-CN"]],
  ["scenarios.txt", ["scenarios"]],
  ["scenarios.zh-CN.txt", ["scenarios", "--lang", "zh-CN"]],
  ["rules.txt", ["rules"]],
  ["rules.md", ["rules", "--format", "markdown"]],
  ["rules.zh-CN.txt", ["rules", "--lang", "zh-CN"]],
  ["rules.zh-TW.txt", ["rules", "--lang", "zh-TW"]],
  ["myths.txt", ["rules", "--myths"]],
  ["myths.zh-CN.txt", ["rules", "--myths", "--lang", "zh-CN"]],
  ["source.txt", ["rules", "--source"]],
  ["source.zh-CN.txt", ["rules", "--source", "--lang", "zh-CN"]],
  ["quiz.md", ["quiz", "--format", "markdown"]],
  ["quiz.zh-TW.txt", ["quiz", "--lang", "zh-TW"]],
  ["learn-7.txt", ["learn", "7"]],
  ["learn-7.zh-CN.txt", ["learn", "7", "--lang", "zh-CN"]],
];

/**
 * ZooKeeper's detailed output, with every message and comparison. The election table and the short explanation
 * summarise it.
 */
const detailedOutputs = names.flatMap((name): [string, string[]][] => [
  [`messages/${name}.txt`, ["simulate", name, "--messages"]],
  [`explain/full/${name}.txt`, ["explain", name, "--full"]],
]);

const explanations: [string, string[]][] = [
  ...detailedOutputs,
  ...names.flatMap((name) =>
    languagesOf(name).map((lang): [string, string[]] => [
      lang === "en" ? `explain/${name}.txt` : `explain/${name}.${lang}.txt`,
      ["explain", name, "--lang", lang],
    ]),
  ),
  ["explain/five-server-restart.md", ["explain", "five-server-restart", "--format", "markdown"]],
  ["messages/five-server-restart.md", ["simulate", "five-server-restart", "--messages", "--format", "markdown"]],
  ["messages/five-server-restart.ascii.txt", ["simulate", "five-server-restart", "--messages", "--ascii"]],
  [
    "messages/twenty-servers.txt",
    ["simulate", "--servers", "20", "--start", "1+2+3+4+5+6+7+8+9+10+11,20", "--messages"],
  ],
  ["explain/five-server-restart.server-4.txt", ["explain", "five-server-restart", "--server", "4"]],
  ["explain/five-server-restart.source.txt", ["explain", "five-server-restart", "--source"]],
];

/** The scenarios that are tested with `--phases`: those about the phases after the vote, and one that is not. */
const phaseScenarios = [
  "deposed-leader",
  "deposed-leader-late",
  "far-behind",
  "five-server-restart",
  "late-joiner",
  "late-joiners-win",
  "leader-dies-in-discovery",
  "leader-dies-in-synchronization",
  "leader-fails-after-commit",
  "leader-fails-before-commit",
  "leader-fails-while-committing",
  "repeated-failures",
];
const phases: [string, string[]][] = [
  ...phaseScenarios.map((name): [string, string[]] => [`phases/${name}.txt`, ["simulate", name, "--phases"]]),
  ...["zh-CN", "zh-TW"].map((lang): [string, string[]] => [
    `phases/deposed-leader.${lang}.txt`,
    ["simulate", "deposed-leader", "--phases", "--lang", lang],
  ]),
];

/** Runs of `compare`, which simulates the same failure under other protocols. */
const comparisons: [string, string[]][] = [
  ["compare/five-server-restart.txt", ["compare", "five-server-restart"]],
  ["compare/five-server-restart.zh-CN.txt", ["compare", "five-server-restart", "--lang", "zh-CN"]],
  ["compare/five-server-restart.zh-TW.txt", ["compare", "five-server-restart", "--lang", "zh-TW"]],
  ["compare/no-quorum.txt", ["compare", "no-quorum"]],
  ["compare/five-server-restart.md", ["compare", "five-server-restart", "--format", "markdown"]],
  ["compare/five-server-restart.csv", ["compare", "five-server-restart", "--format", "csv"]],
  ["compare/runs.txt", ["compare", "five-server-restart", "--runs", "200"]],
  ["compare/runs.ascii.txt", ["compare", "no-quorum", "--runs", "20", "--ascii", "--lang", "zh-CN"]],
];

describe("the output matches the golden file", () => {
  test.each(names)("%s", async (name) => {
    await expect(await runAndGetOutput(["simulate", name])).toMatchFileSnapshot(join(golden, `${name}.txt`));
  });

  test.each([
    ...miscellaneousOutputs,
    ...sample(resizeOutputs),
    ...sample(phases),
    ...sample(explanations, 20),
    ...sample(comparisons, 2),
    ...sample(otherProtocolOutputs, 20),
    ...sample(otherProtocolDetailedOutputs, 10),
  ])("%s", async (file, args) => {
    await expect(await runAndGetOutput(args)).toMatchFileSnapshot(join(golden, file));
  });
});

/** Commands that together load the separately bundled parts of the build: the protocols and the languages. */
const bundleCommands = [
  ["simulate"],
  ["simulate", "five-server-restart", "--json"],
  ["simulate", "deposed-leader", "--phases", "--lang", "zh-CN"],
  ["explain", "five-server-restart", "--what-if", "4.zxid=9", "--lang", "zh-TW"],
  ["explain", "latch-closes"],
  ["explain", "elasticsearch-no-quorum", "--lang", "zh-CN"],
  ["simulate", "kafka-controller-fails", "--lang", "zh-TW"],
  ["compare", "five-server-restart", "--lang", "zh-CN"],
  ["scenarios"],
  ["rules", "--lang", "zh-TW"],
  ["learn", "12", "--lang", "zh-CN"],
];

test.each(sample(bundleCommands, 2).map((args) => [args.join(" "), args] as const))(
  "%s: the built program prints the same output as the source code",
  async (_, args) => {
    const options = { encoding: "utf8", env: { ...process.env, LC_ALL: "C" }, stdio: "pipe" } as const;
    expect(execFileSync(process.execPath, [join(root, "bin/zk-elect.cjs"), ...args], options)).toBe(
      await runAndGetOutput(args, `node ${join("bin", "zk-elect.cjs")}`),
    );
  },
);

test("every golden file belongs to a test", () => {
  const expected = [
    ...names.map((name) => `${name}.txt`),
    ...[
      ...miscellaneousOutputs,
      ...resizeOutputs,
      ...phases,
      ...explanations,
      ...comparisons,
      ...otherProtocolOutputs,
      ...otherProtocolDetailedOutputs,
    ].map(([file]) => file),
  ];
  const found = listFiles(golden).map((path) => relative(golden, path).replaceAll("\\", "/"));
  expect(found.sort()).toEqual(expected.filter((file) => !file.startsWith("..")).sort());
});

async function runAndGetOutput(args: string[], program = "zk-elect"): Promise<string> {
  const { code, out, err } = await run(args, { program });
  expect(code, err).toBe(0);
  return out;
}

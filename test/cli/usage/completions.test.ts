import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { run } from "../fake-io.ts";

async function completeWords(...words: string[]): Promise<string[]> {
  const { code, out } = await run(["completion", "words", "--", ...words]);
  expect(code).toBe(0);
  return out.split("\n").slice(0, -1);
}

sampleEach([
  [["sim"], ["simulate"]],
  [
    ["simulate", "late-j"],
    ["late-joiner", "late-joiners-win"],
  ],
  [["simulate", "--form"], ["--format"]],
  [
    ["simulate", "--format", "m"],
    ["markdown", "mermaid"],
  ],
  [["simulate", "--protocol", "ra"], ["raft"]],
  [["--lang", "zh-CN", "expl"], ["explain"]],
  [
    ["--lang", ""],
    ["en", "zh-CN", "zh-TW"],
  ],
  [["--quiet", "expl"], ["explain"]],
  [["simulate", "--fail", "l"], ["leader"]],
  [
    ["explain", "--pause", "1,"],
    ["1,follower", "1,leader"],
  ],
  [
    ["simulate", "--stop", ""],
    ["all", "follower", "leader"],
  ],
  [["simulate", "--start", "l"], ["leader"]],
  [
    ["simulate", "--partition", ""],
    ["follower", "leader"],
  ],
  [["compare", "--protocols", "ra"], ["raft"]],
  [["compare", "--protocols", "raft,zo"], ["raft,zookeeper"]],
  [["diagnose", "--ignore", "clock-skew,slow-d"], ["clock-skew,slow-disk"]],
  [
    ["compare", "--set", "raft."],
    [
      "raft.checkQuorum=false",
      "raft.checkQuorum=true",
      "raft.electionTimeout=",
      "raft.heartbeat=",
      "raft.preVote=false",
      "raft.preVote=true",
    ],
  ],
  [["simulate", "--set", "elasticsearch.faultDetection.r"], ["elasticsearch.faultDetection.retries="]],
  [["simulate", "--format=mar"], ["--format=markdown"]],
  [["simulate", "--set=raft.preVote=t"], ["--set=raft.preVote=true"]],
  [["compare", "--protocols=raft,zo"], ["--protocols=raft,zookeeper"]],
  [["simulate", "--unknown=x"], []],
  [["help", "dia"], ["diagnose"]],
  [
    ["schema", "c"],
    ["check", "cluster", "comparison"],
  ],
  [["rules", "queue"], ["queueSendMap"]],
  [
    ["learn", "1"],
    ["1", "10", "11", "12", "13", "14", "15", "16"],
  ],
  // File names are completed by the shell, so the program suggests nothing.
  [["diagnose", "log"], []],
  [["simulate", "-o", ""], []],
])("the completions for %j are %j", async (words, expected) => {
  expect(await completeWords(...words)).toEqual(expected);
});

test.each(["bash", "zsh", "fish"])("the script for %s calls the program for its completions", async (shell) => {
  expect((await run(["completion", shell])).out).toContain("zk-elect completion words -- ");
});

test.each(["en", "zh-CN"])("the help in %s gives zsh its own script, which needs compinit", async (language) => {
  expect((await run(["help", "completion", "--lang", language])).out).toMatch(/completion zsh.*\.zshrc.*compinit/);
});

test.each(["en", "zh-CN"])("the help in %s pairs each script with its shell's startup file", async (language) => {
  const { out } = await run(["help", "completion", "--lang", language]);
  expect(out).toMatch(/completion bash.*\.bashrc/);
  expect(out).toMatch(/completion fish.*config\.fish/);
});

// These need bash.
slowTest.each([
  ["simulate --set raft.preVote=", "", ["simulate", "--set", "raft.preVote="], ["false", "true"]],
  ["simulate --format=mar", "mar", ["simulate", "--format=mar"], ["markdown"]],
  ["simulate --lang ", "", ["simulate", "--lang", ""], ["en", "zh-CN", "zh-TW"]],
])("bash completes %j with only the part that it replaces", async (line, current, words, expected) => {
  // The function stands in for the program, and answers only if the script passes the right words.
  const script = `
    zk-elect() { [[ "$(printf '<%s>' "\${@:4}")" == "$WORDS" ]] && echo "$ANSWER"; }
    ${(await run(["completion", "bash"])).out}
    COMP_LINE="zk-elect ${line}"; COMP_POINT=\${#COMP_LINE}
    _zk_elect zk-elect "${current}"
    echo "\${COMPREPLY[@]}"`;
  const env = { ...process.env, WORDS: `<${words.join("><")}>`, ANSWER: (await completeWords(...words)).join("\n") };
  expect(execFileSync("bash", ["-c", script], { env, encoding: "utf8" })).toBe(`${expected.join(" ")}\n`);
});

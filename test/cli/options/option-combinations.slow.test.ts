// Tries every option of every command with each of its formats and modes. `status` and `lab` get fake servers.
import { readFileSync } from "node:fs";
import { Command } from "commander";
import { expect, test, vi } from "vitest";
import { commands } from "../../../src/cli/main.ts";
import { addScenarioOptions } from "../../../src/cli/options/scenario-options.ts";
import type { Plan } from "../../../src/real-ensembles/lab/plan.ts";
import type { Network } from "../../../src/real-ensembles/status/network.ts";
import { ClosedPipeError } from "../../../src/wiring/io.ts";
import { fakeNetwork, healthy } from "../../real-ensembles/status/recorded-servers.ts";
import { sample } from "../../support/tiers.ts";
import { run } from "../fake-io.ts";

/** What the running command has asked of the servers. A change in it counts as an effect. */
const requests = vi.hoisted((): unknown[] => []);

// Building the playground simulates every scenario in every language, which is slow.
vi.mock("../../../src/teaching/learn/playground.ts", () => ({
  renderPlayground: (...args: unknown[]) => `<html>${args}`,
}));

vi.mock("../../../src/real-ensembles/lab/node/run-scenario.ts", () => ({
  createEnsembleFor: async (plan: Plan, { keep, zookeeper }: Record<string, unknown>) => {
    requests.push(plan, keep, zookeeper);
    return { dispose: async () => {}, sleep: async () => requests.push("stay"), connectString: "" };
  },
  runPlan: async (_: unknown, plan: Plan) => ({
    leaders: plan.simulatedLeaders,
    listChanges: [],
    logs: [{ file: "crash.log", text: files["crash.log"], preludeLines: 0 }],
  }),
}));

const readRecorded = (file: string) => readFileSync(new URL(`../../../fixtures/logs/${file}`, import.meta.url), "utf8");
const failures =
  "servers: 3\nsteps: [start: [1, 2, 3], write: 1, fail: [3], restart: [3], fail: [2], restart: [2], fail: [3]]";
const files: Record<string, string> = {
  "crash.log": readRecorded("leader-crash/zookeeper-2.log"),
  "unresolved.log": readRecorded("unresolved-host/zookeeper-1.log"),
  "joiner.log": readRecorded("leader-crash/zookeeper-4.log"),
  "three.yaml": "servers: 3",
  "three.csv": "sid,notes\n1,old machine\n2,\n3,\n",
  "weights.cfg": `${readRecorded("leader-crash/zoo-1.cfg")}\ngroup.1=1:2:3:4:5\nweight.1=3\n`,
  "b.pem": "-----BEGIN PRIVATE KEY-----\n",
  "a.pem": "-----BEGIN CERTIFICATE-----\n-----BEGIN PRIVATE KEY-----\n",
  "failures.yaml": failures,
  "sheet.md": (await run(["simulate", "--blank"])).out,
  "run.ndjson": (await run(["simulate", "-", "--json"], { stdin: failures })).out,
};

/** The input of each command, or of one of its options, chosen so that every option has something to change. */
const inputs: Record<string, string> = {
  simulate: "failures.yaml",
  "simulate --random": "",
  explain: "failures.yaml",
  "explain --random": "",
  playground: "failures.yaml --output -",
  table: "run.ndjson",
  trace: "crash.log",
  "trace --since": "crash.log joiner.log",
  "trace --tz": "crash.log --until 2026-11-22T09:53:40Z",
  diagnose: "unresolved.log",
  "diagnose --tz": "unresolved.log --until 2026-11-22T16:54:37Z",
  status: "127.0.0.1,127.0.0.2,127.0.0.3",
  lab: "--servers 5",
  compare: "--servers 3",
  check: "--servers 2",
  "check --counterexample": "--servers 3",
  quiz: "",
  grade: "sheet.md",
  learn: "",
  rules: "",
  scenarios: "",
  schema: "",
};

/** An argument that makes a command do something else, and so is a mode. */
const modeArguments: Record<string, string> = {
  learn: "3",
  rules: "epoch",
  scenarios: "late-joiner",
  schema: "cluster",
};

/** A value for each option that takes one. */
const values: Record<string, string> = {
  "--servers": "4",
  "--zxid": "9,8,7",
  "--epoch": "3,2,1",
  "--observers": "2",
  "--leader": "1",
  "--down": "2",
  "--ignore-column": "notes",
  "--start": "2,1",
  "--fail": "3",
  "--stop": "3",
  "--restart": "2",
  // The restart of a follower causes no election.
  "check --restart": "3",
  "--pause": "3",
  "--resume": "2",
  "--partition": "S1/S2",
  "--write": "1",
  "--propose": "1",
  "--wipe": "2",
  "--members": "1,2",
  "--seed": "7",
  "--latency": "300",
  "--loss": "0.5",
  "--protocol": "raft",
  "--protocols": "raft",
  "--set": "timing.finalizeWait=100",
  "--step": "3",
  "--rounds": "1",
  "--round": "1",
  "--server": "2",
  "--output": "out",
  "--lang": "zh-CN",
  "--why-not": "1",
  "--what-if": "1.zxid=9",
  "--election": "1",
  "--since": "09:53:38",
  "diagnose --since": "16:54:45.100",
  "--until": "09:53:44",
  "diagnose --until": "16:54:36.600",
  "--config": "weights.cfg",
  "--tz": "+08:00",
  "--ignore": "unresolved",
  "--timeout": "500",
  "--watch": "2",
  "--without": "1",
  "status --wait": "5",
  "--ca": "a.pem",
  "--cert": "a.pem",
  "--key": "b.pem",
  "--keep": "kept",
  "--zookeeper": "release",
  "--runs": "2",
  "--wait": "all",
  "--slow": "1",
  "--faults": "loss=1",
  "--property": "best-vote",
  "--states": "5",
  "--walks": "3",
  "--counterexample": "one-leader",
  "--questions": "2",
  "--answers": "a",
};

/** Pairs that change nothing and say nothing, because the user already has what the option asks for. */
const harmless: readonly RegExp[] = [
  // Not every output has symbols, colours or words.
  /^\w+ --(ascii|no-color|lang) /,
  // The scenario has no randomness.
  /^\w+ --seed /,
  // `check` tries every order of messages, however long the timers are. These steps do not change its election.
  /^check --(set|heal|write|propose) /,
  // The shortest counterexample needs no fault.
  /^check --faults \S+ with --counterexample/,
  // Either filter removes the only finding.
  /^diagnose (--since \S+ with --ignore|--ignore \S+ with --(since|until))/,
  // A scenario's text is YAML.
  /^scenarios --format yaml /,
  // The mode implies the option.
  /^\w+ --messages with --(rounds|server|phases)/,
  /^explain --full with --(server|round|source|format json|format document)/,
  /^trace --all with --(list|replay)/,
  /^status --tls with --(ca|cert)/,
  // The ensemble is already healthy.
  /^status --wait /,
  // Nothing was shortened.
  /^(simulate|table) --full with --(step|protocol|blank|random)/,
  /^(trace|lab) --full with (nothing|--keep|--stay|--zookeeper|--format (table|markdown|document|svg|mermaid))/,
  // The output already has this format.
  /^trace (--json|--format table with --list)/,
  /^check --(json|format (nd)?json|format document) with --counterexample/,
  /^explain --format markdown with --brief/,
  /^schema --json with cluster/,
  // Only a lesson on a terminal saves progress.
  /^learn --no-save /,
];

/** These options change the input before any format or mode sees it, so one detailed format is enough for them. */
const scenarioFlags = addScenarioOptions(new Command()).options.map(({ long }) => long);
const inputFlags = [...scenarioFlags, "--set", "--tz"];
/** These options are tried with every mode, but are not modes themselves. */
const generalFlags = ["--json", "--ascii", "--no-color", "--lang", "--output"];

function createNetwork(): Network {
  const network = fakeNetwork({ "127.0.0.1": healthy.zk1, "127.0.0.2": healthy.zk2, "127.0.0.3": healthy.zk3 });
  requests.push(network.requests);
  return {
    ...network,
    createClient: (options) => {
      requests.push(options);
      return network.createClient(options);
    },
    // Ends `--watch`.
    sleep: () => Promise.reject(new ClosedPipeError()),
  };
}

const results = new Map<string, { effect: string; err: string; isRefused: boolean }>();

async function observe(name: string, input: string | undefined, ...choices: string[]) {
  const line = [name, input, ...choices.sort()].join(" ");
  const known = results.get(line);
  if (known) return known;
  requests.length = 0;
  const world = { files, network: createNetwork(), env: { FORCE_COLOR: "1" } };
  const { code, out, err, files: written } = await run(line.split(" ").filter(Boolean), world);
  expect(err, line).not.toMatch(/internal error/i);
  const effect = JSON.stringify([code, out, written["out"], requests], (_, value) =>
    typeof value === "bigint" ? String(value) : value instanceof Map ? [...value] : value,
  );
  const result = { effect, err, isRefused: code === 2 };
  results.set(line, result);
  return result;
}

/** Returns the options and formats of a command, each as it is typed. */
function listChoices(command: Command): string[] {
  return command.options.flatMap(({ long = "", argChoices = [], defaultValue, required, optional }) => {
    if (long === "--format") return argChoices.filter((one) => one !== defaultValue).map((one) => `--format ${one}`);
    if (!required && !optional) return long;
    const value = values[`${command.name()} ${long}`] ?? values[long];
    expect(value, `add a value for ${long}`).toBeDefined();
    return `${long} ${value}`;
  });
}

const flagOf = (choice: string) => choice.split(" ")[0] ?? "";
const isFormat = (choice: string) => ["--format", "--json"].includes(flagOf(choice));

test.each(sample(Object.entries(commands), 2))(
  "each option of %s has an effect, is refused or gets a note",
  async (name, load) => {
    expect(inputs[name], `add an input for ${name}`).toBeDefined();
    expect((await observe(name, inputs[name], "")).isRefused).toBe(false);
    const choices = listChoices((await load()).define());
    const ownChoices = choices.filter((one) => ![...inputFlags, ...generalFlags].includes(flagOf(one)));
    const modes = ["", ...ownChoices, ...(modeArguments[name] ? [modeArguments[name]] : [])];
    const problems: string[] = [];
    for (const choice of sample(choices)) {
      const flag = flagOf(choice);
      for (const mode of inputFlags.includes(flag) ? ["--format json"] : modes) {
        const pair = `${name} ${choice} with ${mode || "nothing"}`;
        if (mode === choice || (isFormat(mode) && isFormat(choice)) || harmless.some((one) => one.test(pair))) continue;
        const special = inputs[`${name} ${flag}`] ?? inputs[`${name} ${flagOf(mode)}`];
        const input = scenarioFlags.includes(flag) ? "three.yaml" : (special ?? inputs[name]);
        const before = await observe(name, input, mode);
        if (before.isRefused) continue;
        const after = await observe(name, input, mode, choice);
        const hasEffect = after.effect !== before.effect;
        const hasNote = after.err.includes(`${flag} has no effect`);
        const isModeNoted = after.err.includes(`${flagOf(mode)} has no effect`);
        if (!hasEffect && !hasNote && !(mode && isModeNoted)) problems.push(`${pair}: silently ignored`);
        if (hasEffect && hasNote) problems.push(`${pair}: the note is wrong`);
      }
    }
    expect(problems).toEqual([]);
  },
);

/** Arguments with which an option is accepted, if its usual input and value are not enough. */
const acceptedUses: Record<string, string> = {
  "--then": "three.yaml --then --fail 3",
  "--ignore-column": "three.csv --ignore-column notes",
  "--leader": "three.yaml --leader 1 --fail 1",
  "--restart": "three.yaml --fail 2 --restart 2",
  "--wipe": "three.yaml --fail 2 --wipe 2",
  "--resume": "three.yaml --pause 2 --resume 2",
  // A list of all three servers would change nothing, and every command accepts that.
  "--members": "three.yaml --members 1,2 --start 1,2",
  "--key": "127.0.0.1 --cert a.pem --key b.pem",
  "explain --election": "crash.log --election 1",
  "lab --set": "three.yaml --set timing.tickTime=1000",
  "trace --rounds": "crash.log --format table --rounds 1",
  "trace --server": "crash.log --format table --server 2",
};

test.each(sample(Object.entries(commands)))(
  "the help of %s offers no option that it always refuses",
  async (name, load) => {
    const { out } = await run(["help", name]);
    const offered = Array.from(out.matchAll(/^ {2}(?:-\w, )?(--[\w-]+)/gm), ([, flag]) => flag);
    const refused: string[] = [];
    for (const choice of listChoices((await load()).define())) {
      const flag = flagOf(choice);
      if (flag === "--format" || !offered.includes(flag)) continue;
      const input = scenarioFlags.includes(flag) ? "three.yaml" : (inputs[`${name} ${flag}`] ?? inputs[name]);
      const use = acceptedUses[`${name} ${flag}`] ?? acceptedUses[flag] ?? `${input} ${choice}`;
      const { isRefused, err } = await observe(name, use);
      if (isRefused) refused.push(`${use}: ${err}`);
    }
    expect(refused).toEqual([]);
  },
);

test("a note names the option and the mode in the user's language, and --quiet hides it", async () => {
  const args = ["simulate", "--format", "csv", "--step", "1"];
  expect(await run(args)).toMatchObject({ code: 0, err: "zk-elect: note: --step has no effect with --format csv\n" });
  expect((await run([...args, "--lang", "zh-CN"])).err).toContain("与 --format csv 同时使用时，--step 不起作用");
  expect((await run([...args, "--quiet"])).err).toBe("");
});

test("trace on a terminal prints a table, so --messages gets no note there", async () => {
  const args = ["trace", "crash.log", "--messages"];
  expect((await run(args, { files })).err).toContain("--messages has no effect with --format ndjson");
  expect((await run(args, { files, columns: 80 })).err).not.toContain("no effect");
});

test("--play with --output writes the table to the file", async () => {
  const played = await run(["simulate", "--play", "--output", "out"], { columns: 80 });
  expect(played.err).toContain("--play has no effect");
  expect(played.files["out"]).toBe((await run(["simulate"])).out);
});

test.each(["zookeeper", "raft"])("--step with --messages shows only that step in %s", async (protocol) => {
  const args = ["simulate", "five-server-cold-start", "--protocol", protocol, "--messages", "--step"];
  const { out } = await run([...args, "3"]);
  expect(out.match(/^Step \d+ of \d+/gm)).toEqual(["Step 3 of 5"]);
  expect(out).not.toMatch(/^(In the end|As expected)/m);
  expect(await run([...args, "6"])).toMatchObject({ code: 2, err: expect.stringContaining("--step") });
});

test("--brief gives the same line with --full in other protocols too, as the note says", async () => {
  const args = ["explain", "--protocol", "raft", "--brief"];
  expect((await run([...args, "--full"])).out).toBe((await run(args)).out);
});

import { describe, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { protocols } from "../../../src/wiring/protocols/registry.ts";
import { fakeIo, run, runAndGetErrors } from "../fake-io.ts";
import { runProgram } from "../run-program.ts";

const knownProtocols = "zookeeper, raft, etcd, elasticsearch, curator, znode-race, kafka-controller";

/** The notes about the fields of the classic example that some protocols ignore. */
const notes = `zk-elect: note: elasticsearch and kafka-controller ignore epoch in your input
zk-elect: note: curator and znode-race ignore zxid and epoch in your input
`;

describe("zk-elect compare", () => {
  test("uses the classic example if no scenario is named", async () => {
    const named = await run(["compare", "five-server-restart"]);
    expect(named).toMatchObject({
      code: 0,
      err: notes,
      out: expect.stringContaining("Leader S3 fails together with S5"),
    });
    expect(await run(["compare"])).toEqual({ ...named, err: "" });
  });

  test("reports every protocol's result in one JSON document", async () => {
    const { out } = await run(["compare", "--json", "--protocols", "zookeeper"]);
    expect(JSON.parse(out)).toMatchObject({
      type: "comparison",
      version: 1,
      cluster: { leader: 3, steps: [{ fail: [3, 5] }] },
      rows: [{ protocol: "zookeeper", leader: 2, messages: 10, withoutLeaderMs: 202, attempts: { count: 2 } }],
      differences: [],
    });
    expect(await run(["compare", "-f", "json", "--protocols", "zookeeper"])).toMatchObject({ out });
  });

  test("prints one CSV row per protocol, with stable column names", async () => {
    const { out } = await run(["compare", "no-quorum", "-f", "csv", "--protocols", "zookeeper", "--runs", "3"]);
    expect(out.split("\r\n")).toEqual([
      "protocol,leader,leading,eligible,messages,watches,attempts,unit,withoutLeaderMs,twoLeadersMs,twoLeadersUntil,write,decides,withoutServiceMs,withoutServiceUntil,runs,leaders,writes,medianWithoutLeaderMs,medianTwoLeadersMs,medianTwoLeadersUntil,medianMessages,medianAttempts,medianWithoutServiceMs,medianWithoutServiceUntil,worstWithoutLeaderMs,worstTwoLeadersMs,worstTwoLeadersUntil,worstMessages,worstAttempts,worstWithoutServiceMs,worstWithoutServiceUntil",
      'zookeeper,,,none,5,,2,round,,0,,none,"the server with the highest epoch; on a tie, the highest zxid, then the highest server id (ZooKeeper 3.4 to 3.10)",,,1,none:1,none:1,,0,,5,2,,,,0,,5,2,,',
      "",
    ]);
  });

  test("does not treat a missing leader or a failed expectation as an error", async () => {
    expect(await run(["compare", "no-quorum"])).toMatchObject({ code: 0 });
    const stdin = "servers: 3\nleader: 2\nsteps: [{ fail: [2] }]\nexpect: { leader: 1 }\n";
    expect(await run(["compare", "-"], { stdin })).toMatchObject({ code: 0 });
    expect(await run(["compare", "mine.yaml"], { files: { "mine.yaml": stdin } })).toMatchObject({ code: 0 });
  });

  test.each(["table", "markdown"])("gives the same output for any order of the protocols (%s)", async (format) => {
    const names = ["zookeeper", ...Object.keys(protocols)];
    const asked = await run(["compare", "-f", format, "--protocols", [...names].reverse().join(",")]);
    expect(asked).toMatchObject({ code: 0, err: "" });
    expect(await run(["compare", "-f", format, "--protocols", [...names, "zookeeper"].join(",")])).toEqual(asked);
  });

  test.each([["en"], ["zh-CN"], ["zh-TW"]])("fits 80 columns in %s, and is ASCII when asked", async (lang) => {
    const { widthOf } = await import("../../../src/core/render/text-width.ts");
    const { out } = await run(["compare", "--runs", "20", "--lang", lang]);
    for (const line of out.split("\n")) expect(widthOf(line), line).toBeLessThanOrEqual(80);
    const ascii = await run(["compare", "--runs", "20", "--ascii"]);
    expect(ascii.out).toMatch(/^[\x20-\x7e\n]*$/);
  });

  test("repeats a run only if it uses randomness", async () => {
    const text = await run(["compare", "--protocols", "zookeeper", "--runs", "50", "--json"]);
    expect(JSON.parse(text.out).rows[0].runs).toMatchObject({
      count: 1,
      chance: false,
      leaders: [{ leader: 2, runs: 1 }],
    });
    const stdin = "servers: 3\nleader: 2\nsteps: [{ fail: [2] }]\nnetwork: { latency: [1, 40], seed: 4294967295 }\n";
    const drawn = await run(["compare", "-", "--protocols", "zookeeper", "--runs", "50", "--json"], { stdin });
    const [row] = JSON.parse(drawn.out).rows;
    expect(row.runs).toMatchObject({ count: 50, chance: true, leaders: [{ leader: 3, runs: 50 }] });
    expect(row.runs.worst.withoutLeaderMs).toBeGreaterThan(row.runs.median.withoutLeaderMs);
  });

  test.each([
    ["latency: [1, 400]", { count: 20, chance: true }],
    ["loss: 0.5", { count: 20, chance: true }],
    ["latency: 400", { count: 1, chance: false }],
  ])("repeats a run if a single link is random: %s", async (setting, runs) => {
    const stdin = `servers: 3\nnetwork: { slow: [{ from: 3, ${setting} }] }\n`;
    const { out } = await run(["compare", "-", "--protocols", "zookeeper", "--runs", "20", "--json"], { stdin });
    expect(JSON.parse(out).rows[0].runs).toMatchObject(runs);
  });
});

test.each([
  ["compare zookeeper raft", "zookeeper,raft"],
  ["compare raft vs zookeeper", "zookeeper,raft"],
  ["compare raft --protocols raft,etcd", "zookeeper,raft,etcd"],
  ["compare curator", "zookeeper,curator"],
  ["compare --protocols zookeeper,KRaft", "zookeeper,raft"],
  ["compare ZooKeeper, Raft and Kafka", "zookeeper,raft,kafka-controller"],
  ["compare zab es", "zookeeper,elasticsearch"],
])("%s compares %s", async (line, protocols) => {
  expect(await run(line.split(" "))).toEqual(await run(["compare", "--protocols", protocols]));
});

test("compare accepts only one scenario", async () => {
  expect(await runAndGetErrors(["compare", "late-joiner", "raft"])).toEqual([
    'too many arguments for "compare"; expected 1 argument but got 2',
  ]);
});

describe("a note about ignored fields", () => {
  test("is not printed for the default example", async () => {
    expect(await run(["compare"])).toMatchObject({ code: 0, err: "" });
    expect((await run(["compare", "--fail", "3"])).err).toMatch(/^[^\n]*built-in example[^\n]*\n$/);
    expect((await run(["compare", "--set", "raft.preVote=true", "--protocols", "zookeeper"])).err).toContain("preVote");
  });

  test("matches the note of simulate, and is shared by protocols that ignore the same fields", async () => {
    for (const scenario of ["observer", "latch-closes", "kafka-reassignment", "deposed-leader"]) {
      const compared = errorLinesOf(await run(["compare", scenario]));
      const ignored = new Map<string, string[]>();
      for (const protocol of ["zookeeper", ...Object.keys(protocols)]) {
        const lines = errorLinesOf(await run(["simulate", scenario, "--protocol", protocol]));
        const [, what = ""] = /^zk-elect: note: \S+ ignores (.*) in your input$/.exec(lines[0] ?? "") ?? [];
        if (lines.length === 0) continue;
        const key = what
          .split(/, | and /)
          .sort()
          .join();
        ignored.set(key, [...(ignored.get(key) ?? []), protocol]);
      }
      const reported = compared.map((line) => {
        const [, who = "", what = ""] = /^zk-elect: note: (.*) ignores? (.*) in your input$/.exec(line) ?? [];
        return [
          what
            .split(/, | and /)
            .sort()
            .join(),
          who.split(/, | and /),
        ];
      });
      expect(reported, scenario).toEqual([...ignored]);
    }
  });

  test("names the --set options that the compared protocols do not use", async () => {
    const set = ["--set", "curator.turnMs=5", "--set", "timing.tickTime=500"];
    expect(errorLinesOf(await run(["compare", "no-quorum", "--protocols", "zookeeper,curator", ...set]))).toEqual([
      "zk-elect: note: curator ignores tickTime in your input",
    ]);
    expect(errorLinesOf(await run(["compare", "no-quorum", "--protocols", "zookeeper,raft", ...set]))).toEqual([
      "zk-elect: note: raft ignores tickTime in your input",
      "zk-elect: note: zookeeper and raft ignore curator.turnMs in your input",
    ]);
  });
});

describe("--set", () => {
  test("applies only to the protocol that it names, as in simulate", async () => {
    const compared = async (...more: string[]) => {
      const { out } = await run(["compare", "no-quorum", "--json", ...more]);
      const { rows } = JSON.parse(out) as { rows: { protocol: string; messages: number; leader: number | null }[] };
      return new Map(rows.map((row) => [row.protocol, row]));
    };
    const plain = await compared();
    const set = await compared("--set", "raft.preVote=true", "--set", "elasticsearch.minimumMasterNodes=2");
    const differing = [...plain.keys()].filter(
      (name) => JSON.stringify(plain.get(name)) !== JSON.stringify(set.get(name)),
    );
    expect(differing).toEqual(["raft", "elasticsearch"]);
    // With minimumMasterNodes=2, Elasticsearch elects a master although there is no majority.
    expect([plain.get("elasticsearch")?.leader, set.get("elasticsearch")?.leader]).toEqual([null, 1]);
    const trace = await run(["simulate", "no-quorum", "--protocol", "raft", "--set", "raft.preVote=true", "--json"]);
    expect(JSON.parse(trace.out.trimEnd().split("\n").at(-1) ?? "")).toMatchObject({
      messages: set.get("raft")?.messages,
    });
  });

  test("with an invalid value is an error, and does not just skip the protocol", async () => {
    expect(await runAndGetErrors(["compare", "--set", "raft.heartbeat=400"])).toEqual([
      "--set raft.heartbeat: the heartbeat interval is 400 ms; expected less than the shortest electionTimeout, 150 ms",
    ]);
  });
});

describe("a protocol that cannot run the scenario", () => {
  const text = "servers: 3\nleader: 1\nkafka-controller: { partitions: [{ name: a, replicas: [1], isr: [] }] }\n";
  const files = { "noisr.yaml": text, "own.yaml": `protocol: kafka-controller\n${text}` };
  const why = (place: string) =>
    `${place}: kafka-controller.partitions[0].isr: the partition has no in-sync replica; list at least one of its replicas (server 1)`;

  test.each([
    ["noisr.yaml", "3:65"],
    ["own.yaml", "4:65"],
  ])("is left out with a note (%s)", async (file, place) => {
    const { code, out, err } = await run(["compare", file, "-f", "csv"], { files });
    expect(code).toBe(0);
    const others = ["zookeeper", ...Object.keys(protocols)].filter((name) => name !== "kafka-controller");
    expect(
      out
        .trimEnd()
        .split("\r\n")
        .slice(1)
        .map((line) => line.split(",")[0]),
    ).toEqual(others);
    expect(err).toBe(
      `zk-elect: note: kafka-controller is skipped, because it cannot run this scenario: ${why(`${file}:${place}`)}\n`,
    );
  });

  test("is refused when it is asked for by name, as simulate refuses it", async () => {
    const reported = await runAndGetErrors(["compare", "noisr.yaml", "--protocols", "raft,kafka-controller"], {
      files,
    });
    expect(reported).toEqual([why("noisr.yaml:3:65")]);
    expect(await runAndGetErrors(["simulate", "noisr.yaml", "--protocol", "kafka-controller"], { files })).toEqual(
      reported,
    );
  });
});

describe("a mistake in one protocol's settings", () => {
  test.each([
    ["raft: { electionTimeout: [300, 150] }", "4:26: raft.electionTimeout: "],
    ["steps: [{ command: { close: [9] } }]", "4:30: steps[0].command.close[0]: no server 9"],
    ["kafka-controller: { replicationFactor: 4 }", "kafka-controller.replicationFactor: "],
  ])("is an error, even if the other protocols could run: %s", async (line, told) => {
    const files = { "mine.yaml": `servers: 3\nleader: 1\n# a mistake\n${line}\n` };
    expect((await runAndGetErrors(["compare", "mine.yaml"], { files })).join()).toContain(told);
  });
});

describe("the scenario flags that compare shares with simulate", () => {
  const rowOf = async (...args: string[]) => {
    const { code, out } = await run(["compare", ...args, "--protocols", "zookeeper,raft", "--json"]);
    expect(code).toBe(0);
    return JSON.parse(out) as { cluster: { servers: unknown[] }; rows: { leader: number; messages: number }[] };
  };

  test("define or modify a cluster", async () => {
    const { cluster, rows } = await rowOf("--servers", "5", "--leader", "3", "--fail", "3");
    expect(cluster).toMatchObject({ leader: 3, steps: [{ fail: [3] }] });
    expect([cluster.servers.length, rows[0]?.leader]).toEqual([5, 5]);
    expect((await rowOf("five-server-restart", "--fail", "1,3")).cluster).toMatchObject({ steps: [{ fail: [1, 3] }] });
  });

  test("choose the seed", async () => {
    const trace = await run(["simulate", "five-server-restart", "--seed", "2", "--protocol", "raft", "--json"]);
    const { leader, messages } = JSON.parse(trace.out.trimEnd().split("\n").at(-1) ?? "");
    expect((await rowOf("five-server-restart", "--seed", "2")).rows[1]).toMatchObject({ leader, messages });
    const { out } = await run(["compare", "--seed", "7", "--runs", "3", "--protocols", "raft"]);
    expect(out).toContain("3 runs, seeds 7 to 9");
  });

  test("are validated as in simulate", async () => {
    const args = ["--servers", "3", "--fail", "9"];
    expect(await runAndGetErrors(["compare", ...args])).toEqual(await runAndGetErrors(["simulate", ...args]));
  });
});

test("distinguishes two leaders that end when the network heals from two leaders that remain", async () => {
  const { out } = await run(["compare", "elasticsearch-two-masters", "--json"]);
  const { rows } = JSON.parse(out) as { rows: { protocol: string; twoLeadersMs: number; twoLeadersUntil: unknown }[] };
  const until = Object.fromEntries(rows.map((row) => [row.protocol, row.twoLeadersUntil]));
  expect(until).toMatchObject({ zookeeper: null, raft: 2, elasticsearch: "end" });
  expect((await run(["compare", "latch-suspended", "--runs", "3"])).out).toMatch(/raft .*│ to step 2 +│ \d/);
});

describe("the progress of --runs", () => {
  const args = ["compare", "five-server-restart", "--protocols", "raft", "--runs", "9"];

  test("is shown on one terminal line, which is erased at the end", async () => {
    const ran = { code: -1, out: "", err: "", files: {} };
    const io = fakeIo({}, ran);
    let ms = 0;
    const terminal = { ...io, stderr: { ...io.stderr, isTTY: true }, elapsedMs: () => (ms += 300) };
    expect(await main(args, terminal)).toBe(0);
    expect(ran.err.startsWith("\rzk-elect: raft: 5 of 9 runs\u001b[K\r")).toBe(true);
    expect(ran.err.endsWith("\rzk-elect: raft: 9 of 9 runs\u001b[K\r\u001b[K")).toBe(true);
    expect(ran.err).not.toContain("\n");
    expect(ran.out).toBe((await run(args)).out);
  });

  test("is not shown without a terminal", async () => {
    expect(await run(args)).toMatchObject({ code: 0, err: "" });
  });
});

function errorLinesOf({ err }: { err: string }): string[] {
  return err.split("\n").slice(0, -1);
}

describe("bad input to compare", () => {
  test.each([
    ["--runs 0", '--runs: expected an integer from 1 to 100000, found "0"'],
    ["--runs 1e9", '--runs: expected an integer from 1 to 100000, found "1e9"'],
    ["--runs 1.5", '--runs: expected an integer from 1 to 100000, found "1.5"'],
    ["--runs abc", '--runs: expected an integer from 1 to 100000, found "abc"'],
    ["--runs 100001", '--runs: expected an integer from 1 to 100000, found "100001"'],
    ["--protocols zookeper", '--protocols: unknown protocol "zookeper"; did you mean zookeeper?'],
    ["--protocols kafk", '--protocols: unknown protocol "kafk"; did you mean kafka-controller?'],
    ["--protocols RACE", '--protocols: unknown protocol "RACE"; did you mean znode-race?'],
    ["--protocols zookeeper,paxosish", `--protocols: unknown protocol "paxosish"; known: ${knownProtocols}`],
    ["--protocols zookeeper,,", `--protocols: unknown protocol ""; known: ${knownProtocols}`],
    ["-f ndjson", '--format: unknown format "ndjson"; did you mean json?'],
    ["five-server-restar", 'no scenario or file "five-server-restar"; did you mean five-server-restart?'],
  ])("%s is rejected", async (args, message) => {
    expect(await runAndGetErrors(["compare", ...args.split(" ")])).toEqual([message]);
  });
});

test("the built program runs compare, and writes an output file only when it is complete", async () => {
  const args = ["compare", "no-quorum", "--protocols", "zookeeper", "--lang", "zh-CN"];
  const { code, out, err } = await runProgram(args);
  expect({ code, err }).toEqual({ code: 0, err: "" });
  expect(out).toContain("直到最后");
  expect(await runProgram([...args, "--runs", "-1"])).toMatchObject({ code: 2, out: "" });
  const output = await runProgram([...args, "-o", "/nowhere/at-all"]);
  expect(output).toMatchObject({ code: 2, out: "" });
});

test("a comparison with Raft says that it uses the paper's timeout, and names an option that adds etcd", async () => {
  const argv = ["compare", "three-server-leader-fails"];
  const { out } = await run(argv);
  expect(out).toContain("the election timeout of the Raft paper, 150 to 300 ms");
  const [option = ""] = /--protocols .*/.exec(out) ?? [];
  const both = await run([...argv, ...option.split(" ")]);
  expect(both.out).toMatch(/raft +\S S1 +\S S1 +\S \d{3} ms.*\n.*etcd +\S S1 +\S S1 +\S 1\d{3} ms/);
  expect(both.out).not.toContain("150 to 300");
  expect((await run([...argv, "--protocols", "zookeeper,curator"])).out).not.toContain("paper");
});

test("a protocol name that every JavaScript object has as a property is rejected as unknown", async () => {
  const { code, err } = await run(["compare", "--servers", "3", "--protocols", "constructor"]);
  expect(code).toBe(2);
  expect(err).toContain(knownProtocols);
});

test("a later entry of network.slow restores a link that an earlier entry cuts", async () => {
  const compare = (slow: readonly object[]) => {
    const scenario = { servers: 3, leader: 3, network: { slow }, steps: [{ wait: 60_000 }, { fail: [1] }] };
    return run(["compare", "-", "--protocols", "zookeeper,raft"], { stdin: JSON.stringify(scenario) });
  };
  const restored = await compare([
    { from: 3, loss: 1 },
    { from: 3, loss: 0 },
  ]);
  expect(restored).toMatchObject({ code: 0, out: expect.not.stringContaining("to the end │") });
  expect(
    (
      await compare([
        { from: 3, loss: 0 },
        { from: 3, loss: 1 },
      ])
    ).out,
  ).toContain("to the end │");
});

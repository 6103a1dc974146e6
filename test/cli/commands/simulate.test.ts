import { describe, expect, test } from "vitest";
import { zookeeperScenarios } from "../../core/scenario/zookeeper-scenarios.ts";
import { sample, sampleEach } from "../../support/tiers.ts";
import { run, runAndGetErrors } from "../fake-io.ts";

const names = zookeeperScenarios.map(({ name }) => name);

/** Runs a command with --json, and returns the last line of its trace, parsed. */
async function resultOf(argv: readonly string[], world?: Parameters<typeof run>[1]): Promise<unknown> {
  const { code, out, err } = await run([...argv, "--json"], world);
  expect({ code, err }).toEqual({ code: 0, err: "" });
  return JSON.parse(out.trimEnd().split("\n").at(-1) ?? "");
}

const views = [
  ["--format", "table"],
  ["--format", "markdown"],
  ["--format", "csv"],
  ["--format", "ndjson"],
  ["--format", "json"],
  ["--ascii"],
  ["--rounds", "2"],
  ["--server", "1,2"],
  ["--format", "markdown", "--ascii", "--rounds", "1-2", "--server", "2"],
  ["--format", "csv", "--rounds", "1", "--server", "1"],
];

describe.each(
  sample(
    names.map((name, turn) => [name, turn] as const),
    1,
  ),
)("the scenario %s", async (name, turn) => {
  const { out: ndjson } = await run(["simulate", name, "--json"]);
  const { out: json } = await run(["simulate", name, "--format", "json"]);

  test("ends with the result that the scenario expects", async () => {
    expect(await run(["simulate", name])).toMatchObject({ code: 0, err: "" });
    expect(ndjson.trimEnd().split("\n").at(-1)).toMatch(/^\{"type":"result",.*"expect":"met"/);
  });

  // Test only every third view per scenario, to save time. Across all scenarios, each view is tested many times.
  test.each(views.filter((_, at) => (at + turn) % 3 === 0).map((options) => [options]))(
    "gives the same output when simulated and when read from its trace: %s",
    async (options) => {
      const simulated = await run(["simulate", name, ...options]);
      expect(await run(["table", ...options], { stdin: ndjson })).toEqual(simulated);
      expect(await run(["table", ...options], { stdin: json })).toEqual(simulated);
    },
  );

  test.each([[[]], [["--json"]]])(
    "gives the same trace when it is printed and simulated again: scenarios NAME %s",
    async (options) => {
      const { out } = await run(["scenarios", name, ...options]);
      expect(await run(["simulate", "-", "--json"], { stdin: out })).toMatchObject({ code: 0, out: ndjson, err: "" });
    },
  );
});

test("without a scenario the five-server restart is run", async () => {
  expect(await run(["simulate"])).toEqual(await run(["simulate", "five-server-restart"]));
});

describe("a scenario from flags", () => {
  test("can fail leader 3 and server 5", async () => {
    const argv = ["simulate", "--servers", "5", "--zxid", "8,8,8,7,7", "--leader", "3", "--fail", "3,5"];
    expect(await resultOf(argv)).toMatchObject({ leader: 2, rounds: 2 });
  });

  test("can start servers one after another", async () => {
    expect(await resultOf(["simulate", "--servers", "5", "--start", "1,2,3,4,5"])).toMatchObject({ leader: 3 });
    expect(await resultOf(["simulate", "--servers", "5", "--start", "1+2+3+4,5"])).toMatchObject({ leader: 4 });
  });

  test("can set epochs and zxids for explicit sids", async () => {
    const argv = ["--servers", "1,2,4", "--epoch", "1,1,2", "--zxid", "0x100000008,0x100000008,0x200000001"];
    expect(await resultOf(["simulate", ...argv])).toMatchObject({ leader: 4 });
  });

  test("keeps 64-bit zxids exact", async () => {
    const argv = ["--servers", "3", "--zxid", "9007199254740993,9007199254740992,0"];
    expect(await resultOf(["simulate", ...argv])).toMatchObject({
      leader: 1,
      servers: [{ zxid: "0x20000000000001" }, {}, {}],
    });
  });

  test("can modify a scenario file, which drops its expectation", async () => {
    const files = { "cluster.yaml": "servers: 3\nleader: 3\nsteps: [{ fail: [3] }]\nexpect: { leader: 2 }\n" };
    const changed = await resultOf(["simulate", "cluster.yaml", "--zxid", "9,8,9"], { files });
    expect(changed).toMatchObject({ leader: 1 });
    expect(changed).not.toHaveProperty("expect");
  });

  test("still reports errors in the file at their locations", async () => {
    const files = { "cluster.yaml": "servers: 3\nleader: 9\n" };
    expect(await runAndGetErrors(["simulate", "cluster.yaml", "--zxid", "9,8"], { files })).toEqual([
      "--zxid: 2 values for 3 servers (1 to 3); expected one value for all, or one per server, with - for an unknown zxid",
      "cluster.yaml:2:9: leader: no server 9; servers are 1 to 3",
    ]);
  });

  test("gives the same trace for the same seed, and a different trace for another seed", async () => {
    const seeded = async (seed: string) =>
      (await run(["simulate", "observer", "--latency", "1-20", "--seed", seed, "--json"])).out;
    expect(await seeded("1")).toBe(await seeded("1"));
    // Skip the header, which contains the seed, so that only the random latencies can make the traces differ.
    const events = (trace: string) => trace.split("\n").slice(1);
    expect(events(await seeded("1"))).not.toEqual(events(await seeded("2")));
  });
});

describe("the exit code", () => {
  const files = { "hopeful.yaml": "servers: 3\nexpect: { leader: 1 }\n" };

  sampleEach(["table", "markdown", "csv", "ndjson", "json"])(
    "is 1 if the expectation fails, in the format %s",
    async (format) => {
      const simulated = await run(["simulate", "hopeful.yaml", "-f", format], { files });
      expect(simulated).toMatchObject({ code: 1, err: "" });
      const { out: stdin } = await run(["simulate", "hopeful.yaml", "--json"], { files });
      expect(await run(["table", "-f", format], { stdin })).toMatchObject({ code: 1, out: simulated.out, err: "" });
    },
  );
});

describe("the examples in --help", () => {
  sampleEach(["simulate", "table", "scenarios"])("all run for %s", async (command) => {
    const { out } = await run([command, "--help"]);
    const lines = [...out.matchAll(/^ {2}zk-elect (.*?)(?: {2}.*)?$/gm)].map(([, line]) => String(line));
    expect(lines.length).toBeGreaterThan(0);
    const files = {
      "cluster.yaml": "servers: 3\n",
      "mine.yaml": "servers: 3\n",
      "zoo.cfg": "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n",
      "trace.ndjson": (await run(["simulate", "observer", "--json"])).out,
    };
    for (const line of lines) {
      const [first = ""] = line.split(/ [|>] /);
      expect(await run(first.split(" "), { files }), line).toMatchObject({ code: 0 });
    }
  });
});

test.each([
  ["S1 (1, 8), S2 (2, 9), S3 (3, 7)"],
  ["S1(myid=1, zxid=8)，S2(myid=2, zxid=9)，S3(myid=3, zxid=7)，谁会成为 Leader？"],
  ["servers: { 1: 8, 2: 9, 3: 7 }"],
  ["sid,zxid\n1,8\n2,9\n3,7"],
])("an inline list of servers can replace the scenario name: %j", async (text) => {
  const first = async (command: string) => (await run([command, text])).out.split("\n")[0];
  expect(await first("simulate")).toBe("S1, S2 and S3 start together: S2 becomes the leader.");
  expect(await first("explain")).toMatch(/^S2 leads/);
});

test("errors in an inline scenario are reported as for a file, without line numbers", async () => {
  expect((await run(["simulate", "S1 (1, 8), S2 (2, 9) foo"])).err).toBe(
    'zk-elect: expected participant, observer, leader, follower, up or down, found "foo"\n',
  );
  expect((await run(["simulate", "my file.yaml"])).err).toContain('no scenario or file "my file.yaml"');
});

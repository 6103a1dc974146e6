import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

/** A command and the file that it reads. `@` stands for the value. */
type Place = readonly [command: string, file?: string];

interface Kind {
  readonly places: Readonly<Record<string, Place>>;
  /** The first of each list is the plain spelling of the others. */
  readonly spellings: readonly (readonly [string, ...string[]])[];
  readonly refusals: readonly (readonly [spellings: readonly string[], places: RegExp, reason: string])[];
  readonly nearMisses: readonly string[];
}

const inFile = (file: string): Place => ["simulate -", file];
const withFlags = (flags: string): Place => [`simulate --servers 3 ${flags}`];
const explaining = (flags: string): Place => [`explain --servers 3 ${flags}`];

const kinds: Readonly<Record<string, Kind>> = {
  server: {
    places: {
      "--fail": withFlags("--leader 3 --fail @"),
      "--leader": withFlags("--leader @"),
      "--servers": ["simulate --servers 1,2,@"],
      "--why-not": explaining("--why-not @"),
      "--what-if": explaining("--what-if 1.zxid=2,@.zxid=1"),
      field: inFile('servers: 3\nleader: "@"'),
      step: inFile('servers: 3\nleader: 3\nfail: "@"'),
      cell: inFile("| sid | zxid |\n| 1 | 8 |\n| 2 | 8 |\n| @ | 9 |"),
    },
    spellings: [["3", "S3", "server 3", "server.3", "zk-3", "#3", "C", "3号", "zk3:2181", "zk3.example.com"]],
    refusals: [[["zk3:2181", "zk3.example.com"], /--servers/, "the number after a colon may be a zxid"]],
    nearMisses: ["myid=3", "10.0.0.3"],
  },
  "list of servers": {
    places: {
      "--fail": withFlags("--leader 3 --fail @"),
      "--server": withFlags("--messages --format text --server @"),
      "--start": withFlags("--start @"),
      "--what-if start": explaining("--what-if start=@"),
      field: inFile('servers: 3\ndown: "@"'),
      step: inFile('servers: 3\nleader: 3\nfail: "@"'),
      cell: inFile("| sid | zxid |\n| 3 | 8 |\n| @ | 9 |"),
    },
    spellings: [
      ["1,2", "1 2", "[1,2]", "A,B", "1，2", "server.1, server.2", "1-2", "S1-S2"],
      ["1+2", "S1 + S2"],
    ],
    refusals: [[["1-2", "S1-S2"], /start/, "the servers could start together or in turn"]],
    nearMisses: ["1..2", "2-1"],
  },
  "start step": {
    places: { step: inFile('servers: 3\nsteps:\n  - start: "@"') },
    spellings: [["1+2", "1-2", "1,2", "1 2"]],
    refusals: [[["1,2", "1 2"], /step/, "for --start this means in turn, but one step starts its servers together"]],
    nearMisses: [],
  },
  zxid: {
    places: {
      "--zxid": withFlags("--zxid @,0,0 --down 1"),
      "--what-if": explaining("--epoch 1 --what-if 1.zxid=@"),
      field: inFile('servers:\n  - { sid: 1, zxid: "@" }\n  - { sid: 2, zxid: 0 }\nleader: 1'),
      cell: inFile("| sid | zxid | state |\n| 1 | @ | leader |\n| 2 | 0 | follower |"),
    },
    spellings: [
      ["1:8", "0x100000008", "4294967304", "1-8", "1.8", "(1,8)"],
      ["8", "0x8", "8.0"],
      ["-", "N/A", "?"],
    ],
    refusals: [
      [["1.8"], /field|cell/, "in a file, the point may be a spreadsheet's"],
      [["8.0"], /--/, "where 1.8 is 1:8, this could be 8:0"],
      [["(1,8)"], /what-if/, "only the other servers' pairs tell a zxid from a vote"],
      [["N/A", "?"], /what-if/, "a change needs a value"],
    ],
    nearMisses: ["1.000", "-8"],
  },
  epoch: {
    places: {
      "--epoch": withFlags("--epoch @,1,1"),
      "--what-if": explaining("--what-if 1.epoch=@"),
      field: inFile('servers: 3\nepoch: "@"'),
      cell: inFile("| sid | epoch |\n| 1 | @ |\n| 2 | 1 |"),
    },
    spellings: [["18", "e18", "epoch 18", "0x12", "第18届"]],
    refusals: [],
    nearMisses: ["S2", "1.5"],
  },
  duration: {
    places: {
      "--latency": ["simulate --servers 1 --latency @"],
      "--set": withFlags("--set timing.tickTime=@"),
      "--set of a protocol": withFlags("--protocol curator --set curator.sessionTimeout=@"),
      field: inFile("servers: 3\ntiming: { tickTime: @ }"),
      "fields of protocols": inFile(`servers: 1
raft: { heartbeat: @, electionTimeout: [@, @] }
curator: { turnMs: @ }
znode-race: { sessionTimeout: @ }
kafka-controller: { replicaLagMs: @ }
elasticsearch: { pingTimeout: @, joinTimeout: @, faultDetection: { interval: @, timeout: @ } }`),
    },
    spellings: [["1500", "1500ms", "1.5s", "1.5 秒"]],
    refusals: [],
    nearMisses: ["2x", "1.5"],
  },
  "range of durations": {
    places: {
      "--latency": ["simulate --servers 1 --latency @"],
      "--set": ["simulate --servers 1 --set raft.electionTimeout=@"],
      field: inFile("servers: 1\nnetwork: { latency: @ }"),
    },
    spellings: [
      ["1000-2000", "1s-2s", "1000-2s", "1000 - 2000 ms"],
      ["1-2000", "1-2s"],
    ],
    refusals: [[["1-2s"], /--set|field/, "it may mean 1s-2s; --latency keeps its released meaning, with a note"]],
    nearMisses: ["1-2-3"],
  },
};

function runWith([command, file]: Place, value: string) {
  const argv = command.split(" ").map((word) => word.replace("@", value));
  return run(
    command.includes("--format") ? argv : [...argv, "--json"],
    file ? { stdin: file.replaceAll("@", value) } : {},
  );
}

describe.each(Object.entries(kinds))("every spelling of a %s", (_, { places, spellings, refusals, nearMisses }) => {
  sampleEach(Object.entries(places))("means the same in: %s", async (name, place) => {
    for (const [plain, ...others] of spellings) {
      const { out } = await runWith(place, plain);
      for (const spelling of others) {
        const [, , reason] = refusals.find(([refused, where]) => refused.includes(spelling) && where.test(name)) ?? [];
        const result = await runWith(place, spelling);
        expect(result, `${spelling}: ${reason ?? result.err}`).toMatchObject(reason ? { code: 2 } : { code: 0, out });
      }
    }
    for (const spelling of nearMisses) expect((await runWith(place, spelling)).code, spelling).toBe(2);
  });
});

test.each([
  ["1-3", "1,2,3", "1+2+3"],
  ["S3,S1-S2", "3,1,2", "3,1+2"],
])("the error for --start %s gives both orders", async (typed, inTurn, together) => {
  const { err } = await runWith(withFlags("--start @"), typed);
  expect(err).toContain(`For one after another, use --start ${inTurn}; for all together, use --start ${together}\n`);
});

test("a range of latencies gets a note only if its unit could be meant for both ends", async () => {
  const noteFor = async (range: string) => (await runWith(["simulate --servers 1 --latency @"], range)).err;
  expect(await noteFor("1-2s")).toContain("use --latency 1s-2s\n");
  for (const range of ["1s-2s", "1ms-2s", "10-50ms", "0-2s", "500-2s"]) expect(await noteFor(range), range).toBe("");
});

test("a partition in a file gets a note if its sids could be sizes", async () => {
  const file = "servers: 6\nleader: 6\nsteps:\n  - @\n";
  for (const step of ["partition: 3/3", "partition 3/3"])
    expect((await runWith(inFile(file), step)).err).toContain('write "partition: 1,2,3/4,5,6"');
  for (const step of ["partition: 1,2,3/4,5,6", "partition: S4/S2", "partition: 1/2"])
    expect(await runWith(inFile(file), step)).toMatchObject({ code: 0, err: "" });
  expect((await runWith(["simulate - --fail 1", file], "partition: 3/3")).err).not.toContain("partition");
});

sampleEach(["1-8", "1.8", "4294967304"])("rules reads %s as a zxid only after the word zxid", async (text) => {
  expect((await run(["rules", `zxid ${text}`])).out).toBe((await run(["rules", "1:8"])).out);
  expect((await run(["rules", text])).out).not.toContain("0x100000008");
});

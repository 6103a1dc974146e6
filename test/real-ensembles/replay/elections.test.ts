import { expect, test } from "vitest";
import { parseTimeArgument } from "../../../src/real-ensembles/logs/time/since-and-until.ts";
import { formatElections } from "../../../src/real-ensembles/replay/election-list.ts";
import {
  checkElectionsFound,
  createElectionFilter,
  type ElectionSelection,
  formatDivergences,
  tallyElections,
  traceElections,
} from "../../../src/real-ensembles/replay/elections.ts";
import { openLogFiles } from "../../../src/wiring/logs/open-log-files.ts";
import { createContext, refusalOf } from "../../support/machine.ts";
import { sampleEach } from "../../support/tiers.ts";
import { follows, looks } from "../diagnose/support/ensemble-logs.ts";
import { logOf, notificationEntry } from "../diagnose/support/log-builder.ts";
import { serverLog, zooCfg } from "../inputs.ts";

/** By default, S1 takes part in elections at 10:00 and 10:10. */
async function open(log = serverLog(1, 0, ...follows(600, 1, 2))) {
  const context = createContext({ "zk1.log": log, "zoo.cfg": zooCfg });
  return (await openLogFiles(["."], { command: "trace" }, context, context.listener)).logs;
}

const between = parseTimeArgument("10:05", 0);
const ignore = () => {};

sampleEach<[ElectionSelection, number[]]>([
  [{}, [1, 2]],
  [{ election: 2 }, [2]],
  [{ since: between }, [2]],
  [{ until: between }, [1]],
  [{ election: 2, until: between }, []],
])("the options %j list the elections %j", async (selection, numbers) => {
  const { elections } = await tallyElections(await open(), createElectionFilter(selection, 0));
  expect(elections.map(({ number }) => number)).toEqual(numbers);
});

test.each([
  ["the last election by default", createElectionFilter({}, 0), undefined, 1],
  ["both elections with --all", createElectionFilter({ all: true }, 0), undefined, 2],
  ["both elections if it is streamed", "all", undefined, 2],
  ["no unwanted election of a live log", createElectionFilter({ election: 3 }, 0), ignore, 0],
] as const)("a trace has %s", async (_, wanted, onIdle, shown) => {
  expect(await traceElections(await open(), wanted, ignore, ignore, onIdle)).toMatchObject({ elections: 2, shown });
});

test("a live log is traced while it waits for more lines", async () => {
  const types: string[] = [];
  let typesInPause: string[] = [];
  async function* follow() {
    yield Buffer.from(serverLog(1));
    for (let pause = 0; pause < 3; pause++) yield new Uint8Array();
    typesInPause = [...types];
  }
  const context = createContext();
  const { logs } = await openLogFiles(["-"], { command: "trace", firstLogChunks: follow() }, context, context.listener);
  await traceElections(logs, null, ({ type }) => types.push(type), ignore, ignore);
  expect(typesInPause).toContain("receive");
});

test("a finished log never counts as waiting for more lines", async () => {
  let pauses = 0;
  const { elections } = await traceElections(await open(), null, ignore, ignore, () => pauses++);
  expect({ elections, pauses }).toEqual({ elections: 2, pauses: 0 });
});

test.each([
  [[3], 1],
  [[3, 2], 0],
  [[], 0],
])("a server that leads after logging the votes of %j contradicts the algorithm %i times", async (voters, count) => {
  const votes = voters.map((sid) => notificationEntry(0.1, sid, "LOOKING", 3));
  const logs = await open(logOf(3, ...looks(0, 3), ...votes, [0.4, "LEADING"]));
  expect((await traceElections(logs, "all", ignore)).divergences).toBe(count);
});

test("the list and the replay are printed in the wanted format", async () => {
  const tally = await tallyElections(await open(), null);
  expect(JSON.parse(formatElections(tally, "en", "json"))).toHaveLength(2);
  expect(JSON.parse(formatElections(tally, "en", "document")).elections).toHaveLength(2);
  expect(formatElections(tally, "en", "markdown")).toMatch(/^\| /);
  expect(formatElections(tally, "en", undefined)).toMatch(/# +when/);
  expect(formatDivergences(tally, "en", "text")).toMatch(/^The logs /);
  expect(JSON.parse(formatDivergences(tally, "en", "json"))).toHaveProperty("type", "replay");
});

test.each<[ElectionSelection, string]>([
  [{ election: 3 }, "--election: election 3 is not in these logs"],
  [{ since: between }, "--since: no election in that period"],
  [{ until: between }, "--until: no election in that period"],
])("the options %j are refused only if they select nothing", async (selection, error) => {
  expect(await refusalOf(() => checkElectionsFound(0, 2, selection, "--"))).toContain(error);
  expect(() => checkElectionsFound(1, 2, selection)).not.toThrow();
});

test("logs without an election are no error if no option asks for one", () => {
  expect(() => checkElectionsFound(0, 0, {})).not.toThrow();
});

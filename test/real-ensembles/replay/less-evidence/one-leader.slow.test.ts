/** `trace`, `explain` and `diagnose` may differ in whether they name a leader, but never in which. */
import { expect, test } from "vitest";
import { diagnose, explain, traceLogs } from "../../../../src/index.ts";
import { sample, slowTest } from "../../../support/tiers.ts";
import { readLogs } from "../../logs/support/all-recordings.ts";
import { type Logs, recorded } from "../support/trace-logs.ts";
import { orNothing } from "./claims.ts";
import { listUnevenCuts, readServerLogs } from "./cuts.ts";

/** By command. It is empty for a split that `explain` reports, because each side then has a leader. */
async function findNamedLeaders(files: Logs): Promise<Record<string, number>> {
  const run = await orNothing(traceLogs(files));
  const explanation = run ? (await explain(run, { brief: true })).replace(/\s+/g, " ") : "";
  if (explanation.includes("at the same time when the trace ends")) return {};
  const { service } = JSON.parse((await orNothing(diagnose(files, { format: "json" }))) ?? "{}");
  const { answer } = JSON.parse(run ? await explain(run, { brief: true, format: "json" }) : "{}");
  const leaders = { trace: run?.result.leader, explain: answer?.leader, diagnose: service?.leader };
  return Object.fromEntries(Object.entries(leaders).filter(([, sid]) => typeof sid === "number"));
}

async function findDisagreements(name: string): Promise<string[]> {
  const disagreements: string[] = [];
  for (const [cut, files] of listUnevenCuts(readServerLogs(name))) {
    const leaders = await findNamedLeaders(files);
    if (new Set(Object.values(leaders)).size > 1) disagreements.push(`${cut}: ${JSON.stringify(leaders)}`);
  }
  return disagreements;
}

const ensembles = recorded.filter((name) => readServerLogs(name).length >= 3);

slowTest.each(sample(ensembles))("no cut of %s has two different leaders", async (name) => {
  expect(await findDisagreements(name)).toEqual([]);
});

test("all three commands name the successor of a deposed leader, even without that leader's log", async () => {
  const files = listUnevenCuts(readServerLogs("deposed-leader")).get("without S3") ?? {};
  expect(await findNamedLeaders(files)).toEqual({ trace: 2, explain: 2, diagnose: 2 });
});

test("they name the successor if its vote arrived just before the follower logged its new election", async () => {
  const files = readLogs("fixtures/incidents/617-blocked-quorum-port/zk3");
  expect(await findNamedLeaders(files)).toEqual({ trace: 4, explain: 4, diagnose: 4 });
});

/**
 * Tests that the election table, both explanations, the list of elections and `diagnose` never disagree about the
 * leader.
 */
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { hasElectionLine } from "../../real-ensembles/logs/support/election-line.ts";
import { recorded } from "../../real-ensembles/replay/support/trace-logs.ts";
import { sample, slowTest } from "../../support/tiers.ts";
import { type LogSet, listShortenedVersions } from "./runs.ts";

/** A leader's sid, or what a command says if it names no leader with a quorum. */
type Verdict = number | "none" | "unknown";

/** Reads which server is the leader from the first paragraph of a command's English output. */
function readVerdict(text: string): Verdict {
  const [first = ""] = text.split(/\n\n|\n\d+ (?:voting )?servers?\b|\nWhat happened/);
  const line = first.replace(/\s+/g, " ");
  if (/no quorum (follows|is following)|no (working )?leader|nobody leads/i.test(line)) return "none";
  const named =
    /S(\d+) (?:(?:already )?leads|is elected|(?:was|is already) the leader|(?:is|becomes|stays) (?:and stays )?the leader)/.exec(
      line,
    );
  if (named) return Number(named[1]);
  if (/unknown|do not show|show too little|logs end before|at the same time/i.test(line)) return "unknown";
  throw new Error(`no verdict in: ${line}`);
}

async function collectVerdicts({ logs, config }: LogSet): Promise<Record<string, Verdict>> {
  const files = { ...logs, ...(config && { "zoo.cfg": config }) };
  const names = [...Object.keys(logs), ...(config ? ["--config", "zoo.cfg"] : [])];
  const trace = await run(["trace", ...names, "--json"], { files });
  // Some shortened logs contain nothing about an election, so there is nothing to compare.
  if (trace.code === 2 && !hasElectionLine(logs)) return {};
  expect(trace.code, trace.err).toBe(0);
  const show = async (...argv: string[]) => (await run([...argv, "-", "--lang", "en"], { stdin: trace.out })).out;
  const { answer } = JSON.parse(await show("explain", "--brief", "--json"));
  const { service: leadership } = JSON.parse((await run(["diagnose", ...Object.keys(files), "--json"], { files })).out);
  const list = (await run(["trace", ...names, "--list", "--json"], { files })).out;
  const listed = (JSON.parse(list) as { outcome: { leader?: number } }[]).at(-1)?.outcome.leader;
  const explain = readVerdict(await show("explain"));
  return {
    table: readVerdict(await show("table")),
    explain,
    diagnose: leadership?.leader ?? "unknown",
    // The JSON answer and the list of elections name an elected server even if it has no quorum or has gone down since,
    // so skip them if nobody leads.
    ...(explain !== "none" && { json: answer.leader ?? "unknown", list: listed ?? "unknown" }),
  };
}

slowTest.each(sample(recorded))(
  "all commands name the same leader in %s and its shortened versions, or say that it is unknown",
  async (recording) => {
    const disagreements: string[] = [];
    for (const cut of listShortenedVersions(recording)) {
      const verdicts = await collectVerdicts(cut);
      const definite = new Set(Object.values(verdicts).filter((verdict) => verdict !== "unknown"));
      if (definite.size > 1) disagreements.push(`${cut.name}: ${JSON.stringify(verdicts)}`);
    }
    expect(disagreements).toEqual([]);
  },
);

test("followers whose logs begin after the election do not count against the leader's quorum", async () => {
  const cuts = listShortenedVersions("leader-crash").filter(({ name }) => name.endsWith("even logs cut"));
  expect(await Promise.all(cuts.map(collectVerdicts))).toMatchObject([{ table: 5, explain: 5 }]);
});

test("all commands name the leader in the last 200 lines of each log", async () => {
  const tails = listShortenedVersions("leader-crash").filter(({ name }) => name.endsWith("last 200 lines"));
  const verdicts = await Promise.all(tails.map(collectVerdicts));
  expect(verdicts).toEqual([{ table: 5, explain: 5, diagnose: 5, json: 5, list: 5 }]);
});

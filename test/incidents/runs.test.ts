/** Compares `trace`, `explain` and `diagnose` with the truth of each recorded incident. README.md has the details. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Incident } from "../../src/diagnose/model/incident.ts";
import { runIn } from "../cli/fake-io.ts";
import { sample } from "../tiers.ts";
import { grade } from "./checks.mjs";

const root = "fixtures/incidents";

interface Truth {
  readonly ready: number;
  readonly down: readonly { readonly sid: number; readonly from: number; readonly to: number | null }[];
  readonly final: { readonly servers: readonly { readonly sid: number }[] };
}

const runProgram = (args: string[], input: string) => runIn(".", args, input);

/** What is still false without one server's log, by run and server. */
const knownFaults: Readonly<Record<string, RegExp>> = {
  // Only the missing log shows this pause or stop.
  "09-pause-follower 2": /S1 following/,
  "39-pause-follower 3": /S2 following/,
  "31-majority-down 3": /S3 leads|S2 (ends|running|left)/,
  "2011-majority-down 3": /S3 leads|S2 (ends|running|left)/,
  // The stop is real, but the outage is known only from the next start, when the stop was already over.
  "77-blocked-election-port 3": /is not "stopped"/,
  "2012-blocked-election-port 2": /is not "stopped"/,
};

function appliesWithout(sid: number, [group, , message = ""]: readonly string[]): boolean {
  // The last state of a server without a log is that of its last vote.
  return group === "FALSE" && !message.startsWith(`trace: S${sid} ends`);
}

/** Returns the stops and starts that an incident tells, but that did not happen within 3 s of that time. */
function findInventedEvents(incidents: readonly Incident[], { down, ready }: Truth): string[] {
  return incidents.flatMap(({ events }) =>
    events.flatMap(({ kind, sids, at }) => {
      const ms = Date.parse(`${at.replace(" ", "T").replace(",", ".")}Z`);
      const isNear = (real: number | null) => real !== null && Math.abs(real - ms) < 3000;
      const happened = (sid: number) => {
        const own = down.filter((one) => one.sid === sid);
        if (kind === "stopped") return own.some(({ from }) => isNear(from));
        if (kind === "started") return ms < ready || own.some(({ from }) => from < ms);
        if (kind === "last-line") return own.some(({ from }) => from >= ms);
        return kind !== "found-down" || own.some(({ from }) => from <= ms);
      };
      return sids.filter((sid) => !happened(sid)).map((sid) => `S${sid} ${kind} at ${at}`);
    }),
  );
}

describe.each(sample(readdirSync(root).sort(), 4))("%s", (name) => {
  const folder = join(root, name);
  const truth: Truth = JSON.parse(readFileSync(join(folder, "truth.json"), "utf8"));
  const sids = truth.final.servers.map(({ sid }) => sid);
  const incidentsOf = async (logged: readonly number[]): Promise<Incident[]> => {
    const { out } = await runIn(folder, ["diagnose", ...logged.map((sid) => `zk${sid}`), "--json"]);
    return JSON.parse(out).incidents;
  };

  test("nothing that is said is false, and nothing is missed", async () => {
    expect(await grade(folder, runProgram)).toEqual([]);
    const incidents = await incidentsOf(sids);
    expect(findInventedEvents(incidents, truth)).toEqual([]);
    // The grader ignores the time before the ensemble first served, in which nothing went wrong.
    expect(incidents.filter(({ fromMs }) => fromMs < truth.ready)).toEqual([]);
  });

  test("without zoo.cfg, nothing that is said is false", async () => {
    const logOnly = (arg: string) => (arg.startsWith(folder) ? join(arg, "zookeeper.log.gz") : arg);
    const faults: string[][] = await grade(folder, (args: string[], input: string) =>
      runProgram(args.map(logOnly), input),
    );
    expect(faults.filter(([group]) => group === "FALSE")).toEqual([]);
  });

  test.each(sids)("without the log of S%i, nothing but the known faults is false", async (sid) => {
    const faults: string[][] = await grade(folder, runProgram, sid);
    const isKnown = ([, , message = ""]: readonly string[]) => knownFaults[`${name} ${sid}`]?.test(message);
    expect(faults.filter((fault) => appliesWithout(sid, fault) && !isKnown(fault))).toEqual([]);
    expect(findInventedEvents(await incidentsOf(sids.filter((other) => other !== sid)), truth)).toEqual([]);
  });
});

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

/** Whether a fault says that a running server was down, or that a stopped one ran and was cut off. */
function isAboutRunning([, check = "", message = ""]: readonly string[]): boolean {
  return ["down-while-running", "running-while-down", "no-answer"].includes(check) || /network was fine/.test(message);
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

  test.each(sids)("without the log of S%i, no running server is called down, and no stopped one ran", async (sid) => {
    const faults: string[][] = await grade(folder, runProgram, sid);
    expect(faults.filter(isAboutRunning)).toEqual([]);
    expect(findInventedEvents(await incidentsOf(sids.filter((other) => other !== sid)), truth)).toEqual([]);
  });
});

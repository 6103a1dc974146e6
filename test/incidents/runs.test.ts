/** Compares `trace`, `explain` and `diagnose` with the truth of each recorded incident. README.md has the details. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import type { Incident } from "../../src/diagnose/model/incident.ts";
import { runIn } from "../cli/fake-io.ts";
import { sample } from "../tiers.ts";
import { grade } from "./checks.mjs";

const root = "fixtures/incidents";

interface Fault {
  readonly sid: number;
  readonly from: number;
  readonly to: number | null;
}

interface Truth {
  readonly ready: number;
  readonly down: readonly Fault[];
  readonly paused: readonly Fault[];
  readonly final: { readonly servers: readonly { readonly sid: number }[] };
}

const parseTime = (at: string) => Date.parse(`${at.replace(" ", "T").replace(",", ".")}Z`);

const runProgram = (args: string[], input: string) => runIn(".", args, input);

function lastLineMs(folder: string, sid: number): number {
  const log = gunzipSync(readFileSync(join(folder, `zk${sid}`, "zookeeper.log.gz"))).toString();
  return parseTime(log.match(/^\d{4}-\d\d-\d\d \S+/gm)?.at(-1) ?? "");
}

/** The servers that were stopped or paused only after the given logs had ended. */
function findLaterFaults(folder: string, logged: readonly number[], { down, paused }: Truth): number[] {
  const endMs = Math.max(...logged.map((sid) => lastLineMs(folder, sid)));
  return [...down, ...paused].flatMap(({ sid, from }) => (logged.includes(sid) && from > endMs ? [sid] : []));
}

/** Such a claim is true when the logs end, but the grader compares it with the end of the run. */
function isOutdatedBy(sid: number, [, check, message = ""]: readonly string[]): boolean {
  if (check === "wrong-leader") return message.endsWith("leads at the end, but nobody does");
  return check === "wrong-final-state" && new RegExp(`: S${sid} (ends|following|running|left)`).test(message);
}

/** Returns the stops and starts that an incident tells, but that did not happen within 3 s of that time. */
function findInventedEvents(incidents: readonly Incident[], { down, ready }: Truth): string[] {
  return incidents.flatMap(({ events }) =>
    events.flatMap(({ kind, sids, at }) => {
      const ms = parseTime(at);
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

  test.each(sids)("without the log of S%i, nothing that is said is false", async (sid) => {
    const logged = sids.filter((other) => other !== sid);
    const later = findLaterFaults(folder, logged, truth);
    const faults: string[][] = await grade(folder, runProgram, sid);
    expect(faults.filter((fault) => fault[0] === "FALSE" && !later.some((one) => isOutdatedBy(one, fault)))).toEqual(
      [],
    );
    expect(findInventedEvents(await incidentsOf(logged), truth)).toEqual([]);
  });
});

test.each([
  ["2016-kill-follower", 3, 2],
  ["15-none", 2, 3],
  ["63-slow-snapshot", 1, 5],
])("in %s without its log, S%i follows the leader that logs its connection", async (name, sid, leader) => {
  const folders = readdirSync(join(root, name)).filter((one) => one.startsWith("zk") && one !== `zk${sid}`);
  const { out } = await runIn(join(root, name), ["trace", ...folders, "--all", "--json"]);
  const { servers } = JSON.parse(out.trim().split("\n").at(-1) ?? "");
  expect(servers).toContainEqual(expect.objectContaining({ sid, state: "FOLLOWING", leader, inferred: true }));
});

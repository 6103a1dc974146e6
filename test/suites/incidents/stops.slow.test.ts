import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { diagnose, explain, traceLogs } from "../../../src/index.ts";
import { listFiles } from "../../support/list-files.ts";

// Compares the stops in every recording that has a truth with what `trace`, `explain` and `diagnose` say.

const fixtures = join(import.meta.dirname, "../../../fixtures");
const toleranceMs = 5000;

interface Stop {
  readonly sid: number;
  readonly ms: number;
}

interface Truth {
  readonly stops: readonly Stop[];
  /** Whether a leader can have lived on after it was replaced. */
  readonly hasSilence: boolean;
}

const msOf = (at: string) => Date.parse(`${at.slice(0, 23).replace(" ", "T").replace(",", ".")}Z`);

function readTruth(folder: string): Truth {
  const hasJson = existsSync(join(folder, "truth.json"));
  const text = readFileSync(join(folder, hasJson ? "truth.json" : ".observed.txt"), "utf8");
  const truth = hasJson ? JSON.parse(text) : { events: text.split("\n") };
  if (truth.down) {
    const isSplit = truth.faults.some(({ kind }: { kind: string }) => kind === "split-brain");
    return {
      stops: truth.down.map(({ sid, from }: { sid: number; from: number }) => ({ sid, ms: from })),
      hasSilence: isSplit || truth.paused.length > 0 || truth.cut.length > 0,
    };
  }
  const events: string[] = truth.events ?? [];
  const stops = events.flatMap((event) => {
    const sids = / (?:SIGKILL|SIGTERM|kill) (\S+)/.exec(event)?.[1]?.match(/\d+/g) ?? [];
    return sids.map((sid) => ({ sid: Number(sid), ms: msOf(event) }));
  });
  return { stops, hasSilence: events.some((event) => /SIGSTOP|isolate/.test(event)) };
}

function readLogs(folder: string): Record<string, string> {
  const paths = listFiles(folder).filter((path) => /\.log(?:\.gz)?$/.test(path));
  const read = (path: string) => String(path.endsWith(".gz") ? gunzipSync(readFileSync(path)) : readFileSync(path));
  return Object.fromEntries(paths.map((path) => [relative(folder, path).replace(/\.gz$/, ""), read(path)]));
}

function isLoggedByPeer({ sid, ms }: Stop, logs: Record<string, string>): boolean {
  const closed = new RegExp(`^(.{23}).*Connection broken for id ${sid},.*\\njava.io.EOFException`, "gm");
  const times = Object.values(logs).flatMap((log) => [...log.matchAll(closed)].map(([, at = ""]) => msOf(at)));
  return times.some((at) => at >= ms && at - ms < toleranceMs);
}

const recordings = ["incidents", "long-incidents", "busy", "failed-starts"].flatMap((group) =>
  readdirSync(join(fixtures, group)).map((name) => `${group}/${name}`),
);

/** When the server next looks for a leader, in its own log. */
function findReturnMs({ sid, ms }: Stop, logs: Record<string, string>): number {
  const looks = new RegExp(`^(.{23}).*New election\\. My id = +${sid},`, "gm");
  const times = Object.values(logs).flatMap((log) => [...log.matchAll(looks)].map(([, at = ""]) => msOf(at)));
  return Math.min(...times.filter((at) => at > ms));
}

interface Report {
  readonly findings: readonly { readonly kind: string }[];
  readonly incidents: readonly { readonly kind: string; readonly sids: readonly number[]; readonly fromMs: number }[];
}

test.each(recordings)("in %s, a stop that a peer logged begins the absence, and ends the leader", async (name) => {
  const { stops, hasSilence } = readTruth(join(fixtures, name));
  const logs = readLogs(join(fixtures, name));
  const run = await traceLogs(logs, { all: true });
  const { findings, incidents }: Report = JSON.parse(await diagnose(logs, { format: "json" }));
  const downs = run.events.flatMap((event) => (event.type === "state" && event.to === "DOWN" ? [event] : []));

  const seen = stops.filter((stop) => isLoggedByPeer(stop, logs));
  if (name.startsWith("failed-starts/")) expect(seen).toHaveLength(2);
  const isTraced = (stop: Stop) =>
    downs.some(({ sid, at = "" }) => sid === stop.sid && Math.abs(msOf(at) - stop.ms) < toleranceMs);
  expect(seen.filter((stop) => !isTraced(stop))).toEqual([]);
  const lateAbsences = seen.flatMap((stop) => {
    const returnMs = findReturnMs(stop, logs);
    const absences = incidents.filter(({ kind, sids }) => kind === "absence" && sids.includes(stop.sid));
    return absences.filter(({ fromMs }) => fromMs > stop.ms + toleranceMs && fromMs < returnMs);
  });
  expect(lateAbsences).toEqual([]);
  if (hasSilence) return;
  expect(await explain(run, { brief: true })).not.toMatch(/LEADING\s+at\s+the\s+same\s+time/);
  expect(findings.map(({ kind }) => kind)).not.toContain("two-leaders");
});

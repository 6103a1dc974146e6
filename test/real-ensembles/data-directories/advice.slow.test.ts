import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import type { FirstQuorum } from "../../../src/core/down-ensemble.ts";
import type { Finding } from "../../../src/real-ensembles/diagnose/model/finding.ts";
import { runIn } from "../../cli/fake-io.ts";
import { property } from "../../support/property-runs.ts";
import { isQuickTier, sampleRuns } from "../../support/tiers.ts";
import { Ensemble, type Event, elect, type Server, type Write } from "./model.ts";

const root = mkdtempSync(join(tmpdir(), "zk-elect-advice-"));
afterAll(() => rmSync(root, { recursive: true }));

const stories = fc.constantFrom(3, 3, 5).chain((size) => {
  const sid = fc.integer({ min: 1, max: size });
  const minority = fc.uniqueArray(sid, { maxLength: (size - 1) / 2 });
  const some = fc.uniqueArray(sid, { maxLength: size - 1 });
  const term = fc.record({
    kind: fc.constant("term" as const),
    absent: minority,
    getSnap: minority,
    takeSnapshot: some,
    acknowledged: fc.nat(5),
    unacknowledged: fc.constantFrom(0, 0, 0, 2),
  });
  const event: fc.Arbitrary<Event> = fc.oneof(
    { arbitrary: term, weight: 3 },
    fc.record({ kind: fc.constant("wipe" as const), sids: some }),
    fc.record({ kind: fc.constant("standalone" as const), sid, acknowledged: fc.integer({ min: 1, max: 3 }) }),
    fc.record({
      kind: fc.constant("damage" as const),
      sid,
      damage: fc.constantFrom("snapshot", "checksum", "cut-log", "missing-log"),
      choice: fc.nat(3),
    }),
  );
  return fc.record({
    size: fc.constant(size),
    events: fc.tuple(term, fc.array(event, { maxLength: 5 })).map(([first, others]) => [first, ...others]),
    logsLeftOut: fc.oneof({ arbitrary: fc.constant(0), weight: 7 }, sid),
  });
});

function writeDirectories(servers: readonly Server[]): string {
  const folder = mkdtempSync(join(root, "case-"));
  for (const server of servers) {
    const data = join(folder, `zk${server.sid}`, "version-2");
    mkdirSync(data, { recursive: true });
    writeFileSync(join(data, "../myid"), String(server.sid));
    for (const [name, bytes] of server.toFiles()) writeFileSync(join(data, name), bytes);
  }
  return folder;
}

/** The acknowledged writes that are on some disk, but that the leader of this quorum lacks. */
function findLostWrites(servers: readonly Server[], quorum: readonly number[], snapshotsAgree: boolean): Write[] {
  const leader = elect(servers.filter(({ sid }) => quorum.includes(sid)));
  if (!leader) throw new Error("the quorum is empty");
  const kept = new Set(leader.writes);
  return servers.flatMap(({ writes, snapshot }) => {
    // Two servers may have differed before they logged the same write. If a snapshot hides that, the assumption is false.
    const breaksAssumption = ({ zxid }: Write) =>
      [snapshot, leader.snapshot].some((one) => one && zxid <= one.zxid) &&
      writes.some((later) => later.zxid > zxid && kept.has(later));
    const lost = writes.filter((write) => write.isAcknowledged && !kept.has(write));
    return lost.filter((write) => !(snapshotsAgree && breaksAssumption(write)));
  });
}

const sidsIn = (text = "") => [...text.matchAll(/S(\d)/g)].map(([, sid]) => Number(sid));

/** The first quorums that the advice allows without naming a loss or a doubt. */
function findAdvisedQuorums(text: string, quorums: readonly FirstQuorum[]): (readonly number[])[] {
  const all = quorums.map(({ servers }) => servers);
  if (text.includes("can start in any order")) return all;
  if (/covers only|leader has everything|Do not start/.test(text)) return [];
  const include = sidsIn(/((?:S\d,? (?:or )?)+)must be in the first/.exec(text)?.[1]);
  const exclude = sidsIn(/((?:S\d,? (?:and )?)+)must not be in the first/.exec(text)?.[1]);
  if (include.length + exclude.length === 0) return [];
  return all
    .filter((sids) => include.length === 0 || sids.some((sid) => include.includes(sid)))
    .filter((sids) => !sids.some((sid) => exclude.includes(sid)));
}

/** Returns the kind of plan, if the text has one that names no loss or doubt. */
function expectPlanToKeepWrites(
  servers: readonly Server[],
  text: string,
  notes: string,
): "order" | "rescue" | undefined {
  const [source] = sidsIn(/saved folders of (S\d)/.exec(text)?.[1]);
  if (source !== undefined) {
    if (text.includes("do not continue")) return undefined;
    expect(findLostWrites(servers, [source], true), text).toEqual([]);
    return "rescue";
  }
  const first = sidsIn(/Start only (.*?)\./.exec(text)?.[1]?.replace(/S(\d) to S(\d)/, spellOutRange));
  if (first.length === 0) {
    // Only a server with a hole can stand in the way of an order.
    if (text.includes("be in the first quorum")) expect(notes).toContain("hole");
    return undefined;
  }
  // Whichever server loads first, there is no quorum until all of them are up.
  expect(first.length).toBe((servers.length + 1) / 2);
  if (/covers only|leader has everything/.test(text)) return undefined;
  expect(findLostWrites(servers, first, true), text).toEqual([]);
  return "order";
}

function spellOutRange(_: string, from: string, to: string): string {
  return Array.from({ length: Number(to) - Number(from) + 1 }, (_, at) => `S${Number(from) + at}`).join();
}

test("a start order that is said to keep all writes does keep them", property, async () => {
  const seen = { json: 0, table: 0, text: 0, brief: 0, losses: 0 };
  const plans = { order: 0, rescue: 0, warning: 0 };
  const check = async ({ size, events, logsLeftOut }: typeof stories extends fc.Arbitrary<infer T> ? T : never) => {
    const ensemble = new Ensemble(size);
    for (const event of events) ensemble.apply(event);
    const { servers } = ensemble;
    for (const server of servers) server.areLogsLeftOut = server.sid === logsLeftOut;
    fc.pre(servers.some((server) => server.canStart && server.snapshot));
    const folder = writeDirectories(servers);
    const explain = async (...flags: string[]) => (await runIn(folder, ["explain", ".", ...flags])).out;
    const expectNoLoss = (format: keyof typeof seen, quorum: readonly number[], snapshotsAgree: boolean) => {
      seen[format]++;
      expect(findLostWrites(servers, quorum, snapshotsAgree), `${format}, first quorum ${quorum}`).toEqual([]);
    };

    const quorums: FirstQuorum[] = JSON.parse(await explain("--json")).quorums;
    for (const { servers: sids, lacks, mayLackMore, hasHole, mayBeAcknowledged, assumes } of quorums) {
      if (findLostWrites(servers, sids, false).length > 0) seen.losses++;
      expect(mayBeAcknowledged).toBe(lacks.length > 0 || mayLackMore || hasHole);
      if (!mayBeAcknowledged) expectNoLoss("json", sids, assumes.includes("snapshots-agree"));
    }
    const markdown = await explain("--format", "markdown");
    for (const [, sids, cell = ""] of markdown.matchAll(/^\| (.*) \| S\d \| (none.*) \|$/gm)) {
      expectNoLoss("table", sidsIn(sids), cell.includes("snapshots agree"));
    }
    const texts = { text: markdown.slice(0, markdown.indexOf("|")), brief: await explain("--brief") };
    for (const format of ["text", "brief"] as const) {
      // "Must be in the first quorum" names no assumption, because it promises nothing.
      const snapshotsAgree =
        !texts[format].includes("can start in any order") || texts[format].includes("in their snapshots");
      for (const sids of findAdvisedQuorums(texts[format], quorums)) expectNoLoss(format, sids, snapshotsAgree);
    }
    const plan = expectPlanToKeepWrites(servers, texts.brief, markdown);
    if (plan) plans[plan]++;

    const { findings } = JSON.parse((await runIn(folder, ["diagnose", ".", "--json"])).out);
    const problems: string[] = findings.flatMap(({ kind, severity }: Finding) => (severity === "note" ? [] : kind));
    const alwaysLoses = /leader has everything|No start order keeps/.test(texts.brief);
    if (alwaysLoses) {
      plans.warning++;
      expect(texts.brief, "a warning must lead to steps").toContain("into one new folder");
    }
    if (!texts.brief.includes("a leader with a hole"))
      expect(problems.includes("newest-data"), texts.brief).toBe(alwaysLoses);
    expect(markdown + texts.brief).not.toMatch(/no client/i);
  };
  await fc.assert(fc.property(stories, check), sampleRuns(300));
  expect(Math.min(...Object.values(seen)), JSON.stringify(seen)).toBeGreaterThan(isQuickTier ? 0 : 100);
  if (!isQuickTier) expect(Math.min(...Object.values(plans)), JSON.stringify(plans)).toBeGreaterThan(0);
});

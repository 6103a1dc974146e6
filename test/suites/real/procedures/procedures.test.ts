// Rehearses the procedures of `diagnose` that move or remove data. Each test causes a fault on real servers, runs the
// built program on their files, performs the printed steps, and compares every server's tree with what must survive.
import { createHash } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { type Advice, wordAdvice } from "../../../../src/real-ensembles/diagnose/messages/advice.ts";
import * as procedures from "../../../../src/real-ensembles/diagnose/messages/procedures.en.ts";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { runProgram } from "../../../cli/run-program.ts";
import { listedPairs } from "../../../real-ensembles/diagnose/support/listed-pairs.ts";
import { Deployment } from "./deployment.ts";
import { collectLogsAndConfigs, expectNoFurtherRepair, writeInput } from "./diagnose-again.ts";
import {
  damageTwoLogs,
  electHollowServer,
  type Fault,
  joinThree,
  type Rehearsal,
  rehearsals,
  splitInOneEpoch,
} from "./rehearsals.ts";
import { performSteps, withoutCautions } from "./steps.ts";

// The spies show which procedure a fix comes from.
vi.mock("../../../../src/real-ensembles/diagnose/messages/procedures.en.ts", { spy: true });

const exported = { ...procedures };

test("every procedure has a rehearsal", () => {
  expect(new Set(rehearsals.map(({ procedure }) => procedure))).toEqual(new Set(Object.keys(exported)));
});

const actionsForHollowLeader = ["compare", "replace"] as const;

test("the README calls exactly the pairs rehearsed that have a rehearsal", () => {
  const hollowLeader = actionsForHollowLeader.map((action) => ({
    kind: "znodes-differ",
    procedure: "repairData",
    action,
  }));
  const performed = [...rehearsals, ...hollowLeader].map(
    ({ kind, procedure, action }) => `${kind} ${procedure} ${action}`,
  );
  const claimed = listedPairs
    .filter(({ isRehearsed }) => isRehearsed)
    .map(({ kind, procedure, action }) => `${kind} ${procedure} ${action}`);
  expect(new Set(claimed)).toEqual(new Set(performed));
});

for (const rehearsal of rehearsals) {
  test(`${rehearsal.action ?? rehearsal.procedure} works if ${rehearsal.title}`, async () => {
    const deployment = await Deployment.create(rehearsal.servers, { proxied: rehearsal.proxied ?? false });
    const fault = await rehearsal.cause(deployment);
    await performSteps(deployment, await diagnose(deployment, rehearsal, fault), rehearsal.useAlternative);
    await expectRecovered(deployment, fault);
  });
}

test("the comparison fails if servers are joined without the steps that give them the same files", async () => {
  const deployment = await Deployment.create(joinThree.servers);
  const fault = await joinThree.cause(deployment);
  const steps = await diagnose(deployment, joinThree, fault);
  await performSteps(
    deployment,
    steps.filter((step) => !/version-2|new folder/.test(step)),
  );
  await expect(expectRecovered(deployment, fault)).rejects.toThrow(/^the tree of S\d/);
});

test("restarting a split leaves different znodes with equal counts, which the steps notice and repair", async () => {
  const deployment = await Deployment.create(5);
  const survivors = await splitInOneEpoch(deployment, { rightChildren: 2 });
  const readTrees = () => Promise.all(deployment.sids.map((sid) => deployment.readTree(sid)));
  const duringSplit = await readTrees();
  await performSteps(deployment, ["Stop all servers.", "Make the server lines identical in all files."]);
  await deployment.serve();
  expect(await readTrees()).toEqual(duringSplit);
  expect(duringSplit[0]).not.toEqual(duringSplit[4]);
  expect(duringSplit.map((tree) => Object.keys(tree).length)).toEqual([6, 6, 6, 6, 6]);

  const [checkForSplit = ""] = listSteps(wordAdvice(procedures.joinPossibleSplit()));
  await performSteps(deployment, [checkForSplit]);
  expect(deployment.unsplit).toBeUndefined();

  // `diagnose` reports a split that has ended only if it lasted longer than this one.
  const fix = procedures.saveAbandonedWrites(diagnoseMessagesOf("en").createNames([]), [1, 2]);
  // The worst source is on the side whose logs the steps print, because it lacks writes that those logs do not show.
  deployment.chosen = 1;
  await performSteps(deployment, listSteps(wordAdvice(fix)));
  await expectRecovered(deployment, { survivors });
});

describe("compare", () => {
  const comparing = { procedure: "repairData", action: "compare" } as const;

  /** Performs the steps for the logs, and then those that `diagnose` prints for the copies. */
  async function compareTwice(deployment: Deployment, fault: Fault): Promise<void> {
    const damaged = hashFiles([2, 3].flatMap((sid) => deployment.dataFolders(sid)));
    await performSteps(deployment, await diagnose(deployment, { ...comparing, kind: "database" }, fault));
    const report = deployment.reportOnCopies.replace(/\n {5,}/g, " ");
    expect(report.replace(/\s+/g, " ")).toMatch(/S2 cannot load its data: .*\/log\.100000001.* the newest is on S1/);
    const [firstFinding = ""] = report.split("\n\n").filter((part) => part.includes("cannot load"));
    await performSteps(deployment, firstFinding.match(/(?<=^ {4}\d+\. ).*/gm) ?? []);
    expect(deployment.printedLogs.filter((log) => log.includes("CRC ERROR"))).toHaveLength(2);
    const kept = [2, 3].flatMap((sid) => deployment.safeCopies.get(sid) ?? []);
    expect(hashFiles(kept)).toEqual(damaged);
  }

  test("with two damaged logs leads to a rebuild from the sound disk, and keeps the damaged files", async () => {
    const deployment = await Deployment.create(3);
    const fault = await damageTwoLogs(deployment, { isSoundDiskBehind: false });
    await compareTwice(deployment, fault);
    await expectRecovered(deployment, fault);
  });

  test("with two damaged logs leads to a repair if the sound disk lacks writes", async () => {
    const deployment = await Deployment.create(3);
    const fault = await damageTwoLogs(deployment, { isSoundDiskBehind: true });
    await compareTwice(deployment, fault);
    await expectRecovered(deployment, fault);
  });

  test("with a leader that lacks znodes leads to another leader, whose data then replaces the old one's", async () => {
    const deployment = await Deployment.create(3);
    const survivors = await electHollowServer(deployment);
    for (const action of actionsForHollowLeader) {
      // Only after a write do the leader and its followers report the same zxid.
      Object.assign(survivors, await deployment.write(1, `before-${action}`));
      const input: Record<string, string> = {};
      for (const sid of deployment.sids) {
        await deployment.readTree(sid);
        input[`server-${sid}/srvr.txt`] = await deployment.ensemble.server(sid).sendCommand("srvr");
      }
      const steps = await diagnose(deployment, { ...comparing, action, kind: "znodes-differ" }, { survivors, input });
      await performSteps(deployment, steps);
    }
    await expectRecovered(deployment, { survivors });
  });
});

/** The checksum of each file in some folders. */
function hashFiles(folders: readonly string[]): string[] {
  const paths = folders.flatMap((folder) => fs.readdirSync(folder).map((name) => join(folder, name)));
  return paths.map((path) => createHash("sha1").update(fs.readFileSync(path)).digest("hex"));
}

test("a step with changed wording is not performed", async () => {
  const deployment = await Deployment.create(1);
  await expect(performSteps(deployment, ["Stop S1 and remove its data."])).rejects.toThrow("no action for this step");
});

/** Runs the built program, and returns the numbered steps that it prints for the rehearsal's finding. */
async function diagnose(
  deployment: Deployment,
  { kind, procedure, action }: Pick<Rehearsal, "kind" | "procedure" | "action">,
  fault: Fault,
): Promise<string[]> {
  const cwd = join(deployment.ensemble.folder, "input");
  const input = fault.input ?? collectLogsAndConfigs(deployment);
  writeInput(cwd, input);
  const run = (format: string) =>
    runProgram(["diagnose", ...Object.keys(input), "-f", format, "--lang", "en"], { cwd });
  const [json, annotations] = await Promise.all([run("json"), run("github")]);
  expect(json.out, json.err).not.toBe("");
  const { findings, situation }: Diagnosis = JSON.parse(json.out);
  const finding = findings.find((each) => each.kind === kind);
  if (!finding) throw new Error(`diagnose did not report ${kind}:\n${annotations.out}`);
  if (action) expect(finding.dataAdvice).toMatchObject({ action });

  // The JSON has no text, so the fix is rendered here. It must be what the program prints, and use the procedure.
  const fixOf = (each: Finding) => describeFinding(each, diagnoseMessagesOf("en"), situation && { situation }).fix;
  const fix = fixOf(finding);
  // The program calls a server by the name of its folder if no log shows its id.
  expect(decodeURIComponent(annotations.out).replace(/server-(\d)(?!\/)/g, "S$1")).toContain(fix);
  const { results } = vi.mocked(exported[procedure] as () => Advice).mock;
  const texts = results.map(({ value }) => wordAdvice(value).trim());
  // The fix may offer the procedures A and B.
  const chosen = fix.split("\nB: ").find((part) => texts.some((text) => withoutCautions(part).includes(text)));
  if (chosen === undefined) throw new Error(`${procedure} is not in the fix: ${fix}`);
  const repairs = decodeURIComponent(annotations.out).match(/ -r -y /g) ?? [];
  if (fault.repairs !== undefined) expect(repairs, "the repairs in the report").toHaveLength(fault.repairs);
  if (chosen.includes("Follow the steps of the other rebuild")) {
    const [other] = findings.filter((each) => each !== finding && each.dataAdvice?.action === "rebuild");
    expect(other?.dataAdvice, "the source of the other rebuild").toEqual(finding.dataAdvice);
    return listSteps(fixOf(other as Finding));
  }
  if (!chosen.includes("do all the steps for that server, then repeat")) return listSteps(chosen);
  return finding.sids.flatMap((sid) => listSteps(chosen.replaceAll("that server", `S${sid}`)));
}

function listSteps(fix: string): string[] {
  return fix.match(/(?<=^\d+\. ).*/gm) ?? [];
}

/** Checks that every server has exactly the surviving nodes, gets a new write, and is not told to repair again. */
async function expectRecovered(deployment: Deployment, { survivors, check }: Fault): Promise<void> {
  for (const sid of deployment.sids) await deployment.waitForMode(sid);
  check?.();
  const expected = { ...survivors, ...(await deployment.write(1, "afterwards")) };
  for (const sid of deployment.sids) expect(await deployment.readTree(sid), `the tree of S${sid}`).toEqual(expected);
  await expectNoFurtherRepair(deployment);
}

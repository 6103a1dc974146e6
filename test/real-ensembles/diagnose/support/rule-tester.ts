import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { diagnoseEnsemble } from "../../../../src/real-ensembles/diagnose/diagnose.ts";
import { isEpochFile, isMyidFile } from "../../../../src/real-ensembles/diagnose/evidence/data-dir.ts";
import { Document } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/document.ts";
import { looksLikeStatusOutput } from "../../../../src/real-ensembles/diagnose/evidence/status-output.ts";
import { isConfigName, looksLikeConfig } from "../../../../src/real-ensembles/diagnose/evidence/zoo-cfg.ts";
import { InputStore } from "../../../../src/real-ensembles/diagnose/facts/input-store.ts";
import { Collector } from "../../../../src/real-ensembles/diagnose/input/collector.ts";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { Period } from "../../../../src/real-ensembles/diagnose/model/period.ts";
import { placeholderSid } from "../../../../src/real-ensembles/logs/membership/member.ts";
import { withThreadDetails } from "../../../../src/real-ensembles/logs/patterns/define.ts";
import { electionPatterns } from "../../../../src/real-ensembles/logs/patterns/election-messages.ts";
import { failurePatterns } from "../../../../src/real-ensembles/logs/patterns/failures.ts";
import type { LogSource } from "../../../../src/real-ensembles/logs/read/read-log.ts";
import { MergedLogs } from "../../../../src/real-ensembles/logs/server-states/merge-logs.ts";
import { markSecondProcesses } from "../../../../src/real-ensembles/logs/server-states/second-process.ts";
import { openFiles } from "../../../../src/real-ensembles/logs/servers/open-files.ts";
import { Servers } from "../../../../src/real-ensembles/logs/servers/servers.ts";

const patterns = [...electionPatterns, ...failurePatterns].map(withThreadDetails);

/**
 * Diagnoses files that are given as a map from name to text. The kind of each file is detected from its name or
 * content.
 */
export async function diagnoseTexts(files: Readonly<Record<string, string>>): Promise<Diagnosis> {
  const given = new InputStore();
  const sources: LogSource[] = [];
  let stream = 0;
  for (const [file, text] of Object.entries(files)) {
    if (isMyidFile(file)) given.addMyid(file, text);
    else if (isEpochFile(file)) given.addEpoch(file, text);
    else if (looksLikeStatusOutput(text)) given.addStatusResponses(new Document(file, text));
    else if (looksLikeConfig(text) || (text === "" && isConfigName(file))) given.addConfig(file, text);
    else {
      const chunks = (async function* () {
        yield Buffer.from(text);
      })();
      sources.push({ file, chunks });
    }
  }
  const options = { patterns, unnamed: placeholderSid(), nextStream: () => stream++, warn: () => {} };
  const servers = new Servers();
  const collector = new Collector(given, servers);
  const timeline = new MergedLogs(servers.join(await openFiles(sources, options)).map(markSecondProcesses), (one) =>
    servers.processNumberOf(one),
  );
  await timeline.open();
  for await (const batch of timeline.read()) for (const timed of batch) collector.add(timed);
  return diagnoseEnsemble(collector.finish(), new Period());
}

/** Diagnoses all files in a folder, except .observed.txt. */
export function diagnoseFolder(folder: string): Promise<Diagnosis> {
  const names = readdirSync(folder).filter((name) => name !== ".observed.txt");
  return diagnoseTexts(Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), "utf8")])));
}

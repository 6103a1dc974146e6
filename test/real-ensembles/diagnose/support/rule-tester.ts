import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isEpochFile, isMyidFile } from "../../../../src/real-ensembles/diagnose/evidence/data-dir.ts";
import { Document } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/document.ts";
import { looksLikeStatusOutput } from "../../../../src/real-ensembles/diagnose/evidence/status-output.ts";
import { isConfigName, looksLikeConfig } from "../../../../src/real-ensembles/diagnose/evidence/zoo-cfg.ts";
import { Collector } from "../../../../src/real-ensembles/diagnose/input/collector.ts";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { placeholderSid } from "../../../../src/real-ensembles/diagnose/model/member.ts";
import { withThreadDetails } from "../../../../src/real-ensembles/logs/patterns/define.ts";
import { electionPatterns } from "../../../../src/real-ensembles/logs/patterns/election-messages.ts";
import { failurePatterns } from "../../../../src/real-ensembles/logs/patterns/failures.ts";
import { readLog } from "../../../../src/real-ensembles/logs/read/read-log.ts";
import { MergedLogs, type RecordBatches } from "../../../../src/real-ensembles/logs/server-states/merge-logs.ts";

const patterns = [...electionPatterns, ...failurePatterns].map(withThreadDetails);

/**
 * Diagnoses files that are given as a map from name to text. The kind of each file is detected from its name or
 * content.
 */
export async function diagnoseTexts(files: Readonly<Record<string, string>>): Promise<Diagnosis> {
  const diagnoser = new Collector();
  const logs: RecordBatches[] = [];
  let stream = 0;
  for (const [file, text] of Object.entries(files)) {
    if (isMyidFile(file)) diagnoser.given.addMyid(file, text);
    else if (isEpochFile(file)) diagnoser.given.addEpoch(file, text);
    else if (looksLikeStatusOutput(text)) diagnoser.addStatusResponses(new Document(file, text));
    else if (looksLikeConfig(text) || (text === "" && isConfigName(file))) diagnoser.given.addConfig(file, text);
    else {
      const chunks = (async function* () {
        yield Buffer.from(text);
      })();
      const options = { patterns, unnamed: placeholderSid(), nextStream: () => stream++, warn: () => {} };
      logs.push(readLog({ file, chunks }, options));
    }
  }
  const timeline = new MergedLogs(logs, () => {});
  await timeline.open();
  for await (const batch of timeline.read())
    for (const { record, processNumber, died } of batch) diagnoser.add(record, processNumber > 0, died);
  return diagnoser.diagnose([]);
}

/** Diagnoses all files in a folder, except observed.txt. */
export function diagnoseFolder(folder: string): Promise<Diagnosis> {
  const names = readdirSync(folder).filter((name) => name !== "observed.txt");
  return diagnoseTexts(Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), "utf8")])));
}

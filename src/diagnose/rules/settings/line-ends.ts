/** That line ends of Windows do harm. */
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Finding } from "../../model/finding.ts";

export function lineEndFindings(about: Facts): Finding[] {
  const { configs, strayFolders, isFromWindows } = about;
  // Where logs have them, too, the files have been on Windows since.
  const lines = isFromWindows ? [] : configs.flatMap(({ windowsLine }) => windowsLine ?? []);
  const evidence = [...strayFolders, ...lines];
  if (evidence.length === 0) return [];
  // Nobody may call the script: then no harm is done.
  const severity = strayFolders.length === 0 && determineLeadership(about).isSeen ? "note" : "warning";
  return [findingFromFiles(severity, [], evidence, { kind: "line-ends" })];
}

/** That line ends of Windows do harm. */
import { type Case, configured } from "../../facts/facts.ts";
import { leadershipOf } from "../../facts/leadership.ts";
import type { Finding } from "../../model/finding.ts";

export function lineEndFindings(about: Case): Finding[] {
  const { configs, strayFolders, isFromWindows } = about;
  // Where logs have them, too, the files have been on Windows since.
  const lines = isFromWindows ? [] : configs.flatMap(({ windowsLine }) => windowsLine ?? []);
  const evidence = [...strayFolders, ...lines];
  if (evidence.length === 0) return [];
  // Nobody may call the script: then no harm is done.
  const severity = strayFolders.length === 0 && leadershipOf(about).isSeen ? "note" : "warning";
  return [configured(severity, [], evidence, { kind: "line-ends" })];
}

import { replaceIdsWithNames } from "../facts/server-names.ts";
import type { Diagnosis } from "../model/diagnosis.ts";
import type { Finding } from "../model/finding.ts";
import { replaceSettingsWithVariables } from "./env-variables.ts";
import type { DiagnoseMessages } from "./messages.en.ts";
import { describeFinding, sanitizeDeep } from "./render-report.ts";

const levels: Record<Finding["severity"], string> = { error: "error", warning: "warning", note: "notice" };

/** GitHub Actions shows each finding next to the input line that it is about. */
export function renderGithubAnnotations(diagnosis: Diagnosis, words: DiagnoseMessages): string {
  const { findings, verdict, service, ensembles } = diagnosis;
  if (ensembles) return ensembles.map((one) => renderGithubAnnotations(one, words)).join("");
  const lines = findings.map((raw) => {
    const finding = sanitizeDeep(raw);
    const { what, effect, fix } = describeFinding(finding, words);
    const [shown] = finding.evidence;
    const place = shown ? [`file=${escapeProperty(shown.file)}`, `line=${shown.line}`] : [];
    const message = replaceIdsWithNames(
      [what, words.effect(effect), words.fix(replaceSettingsWithVariables(fix, diagnosis.variables))].join("\n"),
      sanitizeDeep(diagnosis.names),
    );
    return `::${levels[finding.severity]} ${[...place, `title=${finding.kind}`].join(",")}::${escapeData(message)}`;
  });
  if (verdict.kind === "undecided") {
    const { why, get } = words.doubt(sanitizeDeep(verdict.doubt), service);
    lines.push(
      `::warning title=undecided::${escapeData(replaceIdsWithNames(`${words.undecided(why)}\n${get}`, sanitizeDeep(diagnosis.names)))}`,
    );
  }
  if (diagnosis.unchecked)
    lines.push(`::notice title=unchecked::${escapeData(words.unchecked(sanitizeDeep(diagnosis.unchecked)))}`);
  return lines.map((line) => `${line}\n`).join("");
}

function escapeData(text: string): string {
  return text.replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A");
}

function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
}

import { named } from "../facts/server-names.ts";
import type { Diagnosis } from "../model/diagnosis.ts";
import type { Finding } from "../model/finding.ts";
import type { DiagnoseMessages } from "./en/index.ts";
import { withVariables } from "./env-variable-names.ts";
import { cleaned, sentencesOf } from "./render.ts";

const levels: Record<Finding["severity"], string> = { error: "error", warning: "warning", note: "notice" };

/**
 * A diagnosis as commands of a GitHub workflow, a line each: what they say stands beside the line of the file that shows
 * it ("Workflow commands for GitHub Actions").
 */
export function annotations(diagnosis: Diagnosis, words: DiagnoseMessages): string {
  const { findings, verdict, service, ensembles } = diagnosis;
  if (ensembles) return ensembles.map((one) => annotations(one, words)).join("");
  const lines = findings.map((raw) => {
    const finding = cleaned(raw);
    const { what, effect, cure } = sentencesOf(finding, words);
    const [shown] = finding.evidence;
    const place = shown ? [`file=${property(shown.file)}`, `line=${shown.line}`] : [];
    const message = named(
      [what, words.effect(effect), words.cure(withVariables(cure, diagnosis.variables))].join("\n"),
      cleaned(diagnosis.names),
    );
    return `::${levels[finding.severity]} ${[...place, `title=${finding.kind}`].join(",")}::${data(message)}`;
  });
  if (verdict.kind === "undecided") {
    const { why, get } = words.doubt(cleaned(verdict.doubt), service);
    lines.push(
      `::warning title=undecided::${data(named(`${words.undecided(why)}\n${get}`, cleaned(diagnosis.names)))}`,
    );
  }
  return lines.map((line) => `${line}\n`).join("");
}

function data(text: string): string {
  return text.replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A");
}

function property(text: string): string {
  return data(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
}

import { escapeJsonForTerminal } from "../../errors/quote.ts";
import { renderBlocks } from "../../render/render-blocks.ts";
import type { Style } from "../../render/style.ts";
import type { Diagnosis, EnsembleDiagnosis } from "../model/diagnosis.ts";
import type { Finding } from "../model/finding.ts";
import { renderGithubAnnotations } from "./github-annotations.ts";
import { diagnoseMessagesOf } from "./messages.ts";
import { buildDiagnosisBlocks } from "./render.ts";

type ToldToPrograms<T> = Omit<T, "findings" | "explained"> & {
  /** Whether all is shown to be well: notes may stand there. */
  readonly healthy: boolean;
  /** The cause first, then by severity, and in time; last what only follows from others. */
  readonly findings: readonly (Finding & {
    /** It only follows from others, and has no cure of its own. */
    readonly explained?: true;
  })[];
};

/** A diagnosis as `--json` has it. */
export interface DiagnosisDocument extends ToldToPrograms<Omit<Diagnosis, "ensembles">> {
  readonly type: "diagnosis";
  readonly version: 1;
  /** Where the logs are of several ensembles, each by itself: all else is then what they have together. */
  readonly ensembles?: readonly ToldToPrograms<EnsembleDiagnosis>[];
}

export type DiagnosisFormat = "text" | "markdown" | "json" | "github";

/** A diagnosis as it is printed. */
export function formatDiagnosis(diagnosis: Diagnosis, format: DiagnosisFormat, style: () => Style): string {
  if (format === "json") {
    const { ensembles, ...all } = diagnosis;
    const document: DiagnosisDocument = {
      ...{ type: "diagnosis", version: 1, ...documentOf(all) },
      ...(ensembles && { ensembles: ensembles.map(documentOf) }),
    };
    return `${escapeJsonForTerminal(JSON.stringify(document, undefined, 2))}\n`;
  }
  const look = style();
  const words = diagnoseMessagesOf(look.messages.language);
  if (format === "github") return renderGithubAnnotations(diagnosis, words);
  const blocks = buildDiagnosisBlocks(diagnosis, words);
  return renderBlocks(blocks, format, look);
}

/** The same for programs: what follows from another finding is among the others. */
function documentOf<T extends Omit<Diagnosis, "ensembles">>(diagnosis: T): ToldToPrograms<T> {
  const { explained, findings, ...told } = diagnosis;
  const all = [...findings, ...explained.map((one) => ({ ...one, explained: true as const }))];
  return { healthy: diagnosis.verdict.kind === "healthy", ...told, findings: all };
}

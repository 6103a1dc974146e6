import type { ErrorCode } from "../../../core/errors/error-codes.ts";
import { InputError, type LocatedError } from "../../../core/errors/input-error.ts";
import { looksLikeCompose } from "../../../core/formats/containers/compose-servers.ts";
import type { UnreadYaml } from "../../../core/formats/containers/unread-yaml.ts";
import { detectKeeperConfig, detectKraftConfig } from "../../../core/importers/config/kraft.ts";
import { detectDataDump } from "../evidence/data-dir.ts";
import { hasErrorLine } from "../evidence/pasted-text/embedded-files.ts";
import type { TailBuffer } from "../evidence/server-log/tail-buffer.ts";
import { countParts, type Diagnosis } from "../model/diagnosis.ts";
import type { ClassifiedFiles } from "./classify-files.ts";
import type { Reading, ScenarioReader } from "./reading.ts";

/** @throws InputError, with the reason for each file, if there was nothing to diagnose */
export function rejectEmptyDiagnosis(
  { looked, findings }: Diagnosis,
  files: readonly string[],
  unusable: readonly LocatedError[],
  reading: Reading,
): void {
  const { dataFileErrors, inputFiles, faults } = reading.classified;
  const parts = countParts(looked);
  const hasOnlyLooseData = parts === looked.dataFiles && parts === dataFileErrors.length;
  if (parts > 0 && (findings.length > 0 || !hasOnlyLooseData)) return;
  let reasons = parts > 0 ? [...unusable, ...dataFileErrors] : unusable;
  if (reasons.length === 0) reasons = explainEmptyInputs(inputFiles);
  const errors = [...(reading.emptyArgumentErrors ?? []), ...faults, ...reasons];
  throw new InputError(errors.length > 0 ? errors : files.map((file) => ({ file, fault: ["notLog"] })));
}

function explainEmptyInputs(inputFiles: ClassifiedFiles["inputFiles"]): LocatedError[] {
  const inputsByFile = new Map(inputFiles.map(({ file, inputs }) => [file, inputs]));
  return Array.from(inputsByFile, ([file, inputs]): LocatedError => {
    const texts = inputs.flatMap((input) =>
      input.kind === "containers" && !input.origin ? input.parts.map(({ text }) => text) : [],
    );
    const name = /SERVERS["']?\s*[=:]\s*["']?\$\{?(\w+)/.exec(texts.filter(looksLikeCompose).join("\n"))?.[1];
    if (name !== undefined) return { file, fault: ["unfilledVariable", name] };
    const hasContainers = inputs.some(({ kind }) => ["containers", "kubernetes", "unrelated-objects"].includes(kind));
    return { file, fault: hasContainers ? ["unreadContainers"] : ["notLog"] };
  });
}

export function listUnreadYaml({ inputFiles }: ClassifiedFiles): UnreadYaml[] {
  const all = inputFiles.flatMap(({ inputs }) => inputs.filter((input) => input.kind === "unread-yaml"));
  // Each of the files that Compose merges brings the same error.
  return [...new Map(all.map((unread) => [`${unread.error.file}:${unread.error.line}`, unread])).values()];
}

/** The files that were not understood, and the pasted texts with an error. */
export function findUnreadFiles(
  unusable: readonly LocatedError[],
  { sources, logsWithEmbeddedInputs }: ClassifiedFiles,
): string[] {
  const others = unusable.filter(({ fault: [kind] }) => kind !== "emptyFile").map(({ file = "" }) => file);
  const pastes = sources.filter(
    ({ source, tail }) => logsWithEmbeddedInputs.has(source.file) && hasErrorLine(tail.text),
  );
  return [...others, ...pastes.map(({ source }) => source.file)];
}

/** With any suffix of a rotation. */
const logExtension = /\.(?:log|out)(?:[.-][\d._-]*\d)?(?:\.gz)?$/i;

export async function explainUnusableFile(
  file: string,
  { text, isWhole }: TailBuffer,
  readScenario: ScenarioReader,
): Promise<ErrorCode> {
  // The tail of a large file is also empty if its last line is very long.
  if (text === "" && isWhole) return ["emptyFile"];
  const dataDump = detectDataDump(text);
  if (dataDump) return ["isData", dataDump];
  const keeperError = detectKeeperConfig(text);
  if (keeperError) return keeperError;
  if (!isWhole) return ["notLog"];
  // Reading a log as a scenario takes far longer than reading it as a log.
  if (logExtension.test(file)) return detectKraftConfig(text) ?? ["notLog"];
  return readScenario(text, file).then(
    () => ["isDescription"],
    (error: unknown) => {
      const [first] = error instanceof InputError ? error.faults : [];
      if (first?.fault[0] === "isKraft") return first.fault;
      return /^(?:apiVersion|services) *:/m.test(text) ? ["unreadContainers"] : ["notLog"];
    },
  );
}

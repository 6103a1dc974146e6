import { sortUnique } from "../../../core/lists.ts";
import { noLeadership } from "../facts/present.ts";
import type { Diagnosis } from "../model/diagnosis.ts";
import { groupsToArguments } from "../parse/ensemble-names.ts";
import { findWorstVerdict } from "./verdict.ts";

export interface DiagnosedEnsemble {
  readonly diagnosis: Diagnosis;
  readonly files: readonly string[];
  /** Default: the arguments that select its files. */
  readonly name?: string;
}

export function combineEnsembles(ensembles: readonly DiagnosedEnsemble[]): Diagnosis {
  const diagnoses = ensembles.map(({ diagnosis }) => diagnosis);
  const [first] = diagnoses;
  if (first && diagnoses.length === 1) return first;
  const names = groupsToArguments(ensembles.map(({ files }) => files)).map((words) => words.join(" "));
  const sum = (count: (looked: Diagnosis["looked"]) => number) =>
    diagnoses.reduce((all, { looked }) => all + count(looked), 0);
  return {
    verdict: findWorstVerdict(diagnoses.map(({ verdict }) => verdict)),
    // Several ensembles have no single leader.
    service: noLeadership,
    // Id 1 can be a different server in each ensemble.
    names: [],
    looked: {
      logs: sum(({ logs }) => logs),
      configs: sum(({ configs }) => configs),
      myids: sum(({ myids }) => myids),
      answers: sum(({ answers }) => answers),
      dataFiles: sum(({ dataFiles }) => dataFiles),
      servers: sortUnique(diagnoses.flatMap(({ looked }) => looked.servers)),
      elections: sum(({ elections }) => elections),
    },
    findings: diagnoses.flatMap(({ findings }) => findings),
    explained: diagnoses.flatMap(({ explained }) => explained),
    changes: diagnoses.flatMap(({ changes }) => changes),
    incidents: diagnoses.flatMap(({ incidents }) => incidents),
    ensembles: ensembles.map(({ diagnosis, files, name }, at) => ({
      name: name ?? names[at] ?? "",
      files,
      ...diagnosis,
    })),
  };
}

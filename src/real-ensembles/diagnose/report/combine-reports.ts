import { sortUnique } from "../../../core/trace/lists.ts";
import type { Diagnosis } from "../model/diagnosis.ts";
import { groupsToArguments } from "../parse/ensemble-names.ts";

/** Several ensembles have no single leader. */
const noLeadership = {
  leader: null,
  elected: null,
  isSeen: false,
  following: [],
  missing: [],
  missingSince: null,
  unlogged: [],
};

/** @param files the logs of each ensemble */
export function combineEnsembles(
  diagnoses: readonly Diagnosis[],
  files: readonly (readonly string[])[],
  givenNames?: readonly (readonly string[])[],
): Diagnosis {
  const [first] = diagnoses;
  if (first && diagnoses.length === 1) return first;
  const names = givenNames ?? groupsToArguments(files);
  const sum = (count: (looked: Diagnosis["looked"]) => number) =>
    diagnoses.reduce((all, { looked }) => all + count(looked), 0);
  return {
    verdict: worstOf(diagnoses),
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
    ensembles: diagnoses.map((one, at) => ({ name: (names[at] ?? []).join(" "), files: files[at] ?? [], ...one })),
  };
}

function worstOf(diagnoses: readonly Diagnosis[]): Diagnosis["verdict"] {
  const verdicts = diagnoses.map(({ verdict }) => verdict);
  const of = (kind: Diagnosis["verdict"]["kind"]) => verdicts.find((verdict) => verdict.kind === kind);
  return of("problems") ?? of("undecided") ?? { kind: "healthy" };
}

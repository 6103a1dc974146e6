import { variablesOfImage } from "../../../../core/formats/containers/images.ts";
import { extractContainers } from "../../../../core/formats/containers/kubernetes.ts";
import { isStatefulSet, type Workload } from "../../../../core/formats/containers/kubernetes-workloads.ts";
import { fieldsOf, listOf } from "../../../../core/formats/object-type-guards.ts";
import { idVariableOf } from "../../analysis/startup-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import { quoteField } from "../../evidence/manifests.ts";
import { showsMissingMyid } from "../../evidence/pasted-text/printed-myids.ts";
import { type Facts, findingFromFiles, findingFromLogs } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";
import { decodeAsLatin1 } from "../../parse/java-properties-quirks.ts";

export const myidNotNumberRule: Rule<"myid-not-number"> = {
  kind: "myid-not-number",
  summary: "The myid file does not contain a number.",
  severities: ["error"],
  needs: ["server logs", "myid", "containers"],
  basis: "observed",
  tags: ["process-down", "failed-start"],
  endsBy: ["restart", "later-failure", "later-status", "closing-status"],
  check: (facts) => [...facts.workloads.flatMap(findInManifest), ...findInLogs(facts), ...findInFiles(facts)],
  isSameFault: (logged, inFile) => withoutNumber(logged.found) === withoutNumber(inFile.found),
};

/** Makes the pods of one StatefulSet compare as equal. */
function withoutNumber(found: string): string {
  return found.trim().replace(/(?<=\D)\d+$/, "");
}

const nonNumericFields = /^(?:metadata\.(?:name|namespace|uid)|status\.\w+|spec\.\w+)$/;

function findInManifest(set: Workload): FindingOf<"myid-not-number">[] {
  if (!isStatefulSet(set)) return [];
  return extractContainers(set).flatMap(({ image, mayScriptId, fields, path }) => {
    const variable = variablesOfImage(image)?.id;
    const env = listOf(fields["env"]).map(fieldsOf);
    const index = env.findLastIndex(({ name }) => name === variable);
    const field = String(fieldsOf(fieldsOf(env[index]?.["valueFrom"])["fieldRef"])["fieldPath"]);
    if (!variable || mayScriptId || !nonNumericFields.test(field)) return [];
    const line = quoteField(set, [...path, "env", index, "valueFrom", "fieldRef"], "fieldPath");
    const found = field === "metadata.name" ? `${set.name}-0` : field;
    return [findingFromFiles("error", [], [line], { kind: "myid-not-number", found, field, variable })];
  });
}

function findInLogs(facts: Facts): FindingOf<"myid-not-number">[] {
  return facts.tallies.of("myid-not-number").map((tally) => {
    const logged = String(tally.args["id"]);
    // If ZooKeeper rejected a valid number, the file must start with a byte order mark. Make the mark visible.
    const id = /^\ufeff?\d{1,18}$/.test(logged) ? decodeAsLatin1(`\ufeff${logged.replace("\ufeff", "")}`) : logged;
    // If the myid file is empty, ZooKeeper logs "serverid null is not a number".
    const detail = { found: id === "null" ? "" : id, ...idVariableOf(tally.sid, facts) };
    return findingFromLogs("error", [tally.sid], [tally], { kind: "myid-not-number", ...detail });
  });
}

function findInFiles({ myids }: Facts): FindingOf<"myid-not-number">[] {
  return myids
    .filter(({ id, text }) => id === undefined && !showsMissingMyid(text))
    .map(({ text, evidence }) =>
      findingFromFiles("error", [], [evidence], { kind: "myid-not-number", found: decodeAsLatin1(text) }),
    );
}

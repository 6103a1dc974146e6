import type { Support } from "../../../trace/cluster/quorum.ts";
import { groupBy } from "../../../trace/lists.ts";
import type { Fact } from "../../explain/explanation.ts";
import { javaReferencesOf } from "../../explain/zookeeper-source-references.ts";

/** Such as "FastLeaderElection: lookForLeader". `kinds` selects the facts that the sentence describes. */
export function formatJavaReferences(
  kinds: readonly Fact["kind"][],
  facts: readonly Fact[],
  unit: Support["unit"],
): string {
  const describedFacts = kinds.flatMap((kind) => facts.filter((fact) => fact.kind === kind));
  const methods = [...new Set(describedFacts.flatMap((fact) => javaReferencesOf(fact, unit)))].map((name) => {
    const dot = name.lastIndexOf(".");
    return { of: name.slice(0, dot), method: name.slice(dot + 1) };
  });
  return groupBy(methods, (name) => name.of)
    .map((group) => `${group[0].of}: ${group.map(({ method }) => method).join(", ")}`)
    .join("; ");
}

/** Checks an explanation against its trace, claim by claim. */

import { Explainer } from "../../../../src/core/explain/explainer.ts";
import type { Explanation } from "../../../../src/core/explain/explanation.ts";
import type { TraceLine } from "../../../../src/core/trace/format/events.ts";
import { stringifySorted } from "../../election/step-results.ts";
import { assertEqual } from "./assertions.ts";
import { checkAllLosersListed, checkAnswer, checkLoss } from "./losses.ts";
import { checkPart, checkPartFact, findOmissions, findSectionRanges } from "./parts.ts";
import { supportOf } from "./quorums.ts";
import { ReferenceModel } from "./reference-model.ts";

/**
 * Builds the explanation of a trace.
 *
 * @param lines a whole trace, or the beginning of one, which is then explained as truncated
 */
export function explain(lines: readonly TraceLine[]): Explanation {
  const [header, ...rest] = lines;
  if (header?.type !== "trace") throw new Error("no header");
  const explainer = new Explainer(header, { condenses: false });
  for (const [at, line] of rest.entries()) {
    if (line.type === "result") return explainer.finish(line, at + 2);
    if (line.type !== "trace") explainer.add(line, at + 2);
  }
  return explainer.finish(undefined, lines.length);
}

/** Returns one line for each false claim in an explanation. The list is empty if every claim is true. */
export function findFalseClaims(explanation: Explanation, lines: readonly TraceLine[]): string[] {
  const reading = new ReferenceModel(lines);
  const wrong: string[] = [];
  const attempt = (what: string, subject: object, check: () => void) => {
    try {
      check();
    } catch (error) {
      wrong.push(`${what}: ${error instanceof Error ? error.message : error}\n    ${stringifySorted(subject)}`);
    }
  };
  const { answer, others, parts } = explanation;
  attempt("head", { ...explanation, parts: 0, others: 0 }, () => checkHead(explanation, reading));
  attempt("answer", answer, () => checkAnswer(answer, reading));
  attempt("others", { others }, () => checkAllLosersListed(explanation, reading));
  for (const loss of others) attempt(`loss ${loss.criterion}`, loss, () => checkLoss(loss, answer, reading));
  const places = findSectionRanges(explanation, reading);
  for (const [at, part] of parts.entries()) {
    const place = places[at];
    if (!place) continue;
    attempt("part", { ...part, facts: 0 }, () => checkPart(part, place));
    for (const fact of part.facts) attempt(`fact ${fact.kind}`, fact, () => checkPartFact(fact, place));
  }
  attempt("parts", {}, () => {
    const steps = reading.events.filter(({ event }) => event.type === "step").map(({ line }) => line);
    assertEqual(
      parts.flatMap(({ step }) => step?.events ?? []),
      steps,
      "steps",
    );
    assertEqual(
      parts.map(({ number }) => number),
      parts.map((_, at) => at + 1),
      "numbers of the parts",
    );
  });
  attempt("complete", {}, () => {
    for (const omission of findOmissions(explanation, places, reading)) wrong.push(`complete: ${omission}`);
  });
  return wrong;
}

function checkHead(explanation: Explanation, reading: ReferenceModel): void {
  const { header, cluster, result } = reading;
  const { source, servers, quorum, initialLeader, leader, title, expect } = explanation;
  assertEqual({ source, title }, { source: header.source, title: cluster.title }, "head");
  const expectation = cluster["expect"] as { leader: number | null } | undefined;
  assertEqual(
    expect,
    result?.expect && { leader: expectation?.leader, met: result.expect === "met" },
    "expected leader",
  );
  assertEqual(servers, cluster.servers, "servers");
  assertEqual({ have: 0, ...quorum }, supportOf(cluster, []), "quorum");
  assertEqual(initialLeader, cluster.leader ?? null, "initial leader");
  assertEqual(leader, result?.leader ?? null, "leader at the end");
}

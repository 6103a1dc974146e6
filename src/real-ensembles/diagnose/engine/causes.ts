/** The report shows only root causes, because a symptom needs no fix of its own. */

import { graceMs } from "../facts/facts.ts";
import { type Finding, includesAll, includesAny } from "../model/finding.ts";
import type { AnyRule, Cause, CauseCondition, CauseContext, RuleSet } from "./rule.ts";
import { reportOrder } from "./sort-findings.ts";

export interface LinkedFindings {
  readonly causes: readonly Finding[];
  readonly explained: readonly Finding[];
  /** The warnings that explain a revealed outage. Later stages no longer know which warnings are about the past. */
  readonly outageCauses?: readonly Pick<Finding, "kind" | "first">[];
}

/** `leader` is the server that leads at the end of the logs, if any. */
type Ensemble = Pick<CauseContext, "leader" | "servers" | "states">;

export function separateCausesFromEffects(
  findings: readonly Finding[],
  ensemble: Ensemble,
  rules: RuleSet,
): LinkedFindings {
  const followsFrom = (effect: Finding, candidates: readonly Finding[]) => {
    const others = candidates.filter(
      (other) => other !== effect && other.severity !== "note" && mayCause(other, effect, rules),
    );
    return hasCause(effect, others, ensemble, rules);
  };
  const roots = findRootCauses(findings, followsFrom, reportOrder(findings, rules));
  return { causes: findings.filter((one) => roots.has(one)), explained: findings.filter((one) => !roots.has(one)) };
}

/** Without a leader, a warning is not enough: unless another error is reported, the lack of service is. */
export function revealOutage(
  { causes, explained }: LinkedFindings,
  isLastingError: (finding: Finding) => boolean,
  ensemble: Ensemble,
  rules: RuleSet,
): LinkedFindings {
  if (ensemble.leader !== null || causes.some(isLastingError)) return { causes, explained };
  const outages = explained.filter((finding) => rules.hasTag(finding, "no-service") && isLastingError(finding));
  const revealed = separateCausesFromEffects(outages, ensemble, rules).causes;
  // No cause is a lasting error, so the report shows each as a warning at most.
  const explainsOutage = (cause: Finding) =>
    revealed.some(
      (outage) =>
        mayCause(cause, outage, rules) && hasCause(outage, [{ ...cause, severity: "warning" }], ensemble, rules),
    );
  return {
    causes: [...causes, ...revealed],
    explained: explained.filter((finding) => !revealed.includes(finding)),
    outageCauses: causes.filter(explainsOutage),
  };
}

/** A warning that explains a revealed outage has the more precise fix, so it comes before that error. */
export function putOutageCausesFirst(
  sorted: readonly Finding[],
  { outageCauses = [] }: LinkedFindings,
  rules: RuleSet,
): Finding[] {
  const [top] = sorted;
  if (top?.severity !== "error" || !rules.hasTag(top, "no-service")) return [...sorted];
  const causes = sorted.filter(
    ({ severity, kind, first }) =>
      severity === "warning" && outageCauses.some((cause) => cause.kind === kind && cause.first === first),
  );
  return [...causes, ...sorted.filter((finding) => !causes.includes(finding))];
}

/** A problem that is over does not explain one that lasts. It does explain a warning or a loop from its own time. */
function mayCause(cause: Finding, effect: Finding, rules: RuleSet): boolean {
  if (rules.concernsNextStart(cause)) return false;
  if (!cause.past || effect.past) return true;
  const mayBeOver = effect.severity !== "error" || rules.hasTag(effect, "intermittent");
  return mayBeOver && (effect.last?.ms ?? Number.POSITIVE_INFINITY) <= (cause.last?.ms ?? 0) + graceMs;
}

function hasCause(effect: Finding, candidates: readonly Finding[], ensemble: Ensemble, rules: RuleSet): boolean {
  const { causedBy = [], ignoresAsCause } = rules.of(effect);
  const others = candidates.filter((other) => !ignoresAsCause?.(effect, other));
  const errors = others.filter(({ severity }) => severity === "error");
  const context: CauseContext = {
    ...ensemble,
    others,
    cutOff: new Set(errors.flatMap((error) => rules.cutOff(error))),
    hasTag: rules.hasTag,
    involves: (finding, sids) => includesAny(rules.involved(finding), sids),
    absent: rules.absent,
    isExplained: (other) =>
      hasCause(
        other,
        others.filter((rest) => rest !== other),
        ensemble,
        rules,
      ),
  };
  const explainsEffect = (cause: Finding) =>
    rules
      .of(cause)
      .explains?.some(({ kinds, when }) => kinds.includes(effect.kind) && (when?.(effect, cause, context) ?? true));
  return others.some(explainsEffect) || causedBy.some((cause) => causeApplies(cause, effect, context, rules));
}

function causeApplies(cause: Cause<Finding>, effect: Finding, context: CauseContext, rules: RuleSet): boolean {
  // The cast is safe, because `isCandidateFor` passes each callback only the kind that it expects.
  const { errorsOnly, when, forAll, covers } = cause as CauseCondition<Finding, Finding>;
  const matches = context.others.filter(
    (other) =>
      isCandidateFor(cause, rules.of(other)) &&
      (!errorsOnly || other.severity === "error") &&
      (when?.(effect, other, context) ?? true),
  );
  if (!forAll) return matches.length > 0;
  const wanted = forAll(effect);
  const covered = matches.flatMap((match) => covers?.(effect, match, context) ?? match.sids);
  return wanted.length > 0 && includesAll(covered, wanted);
}

function isCandidateFor(cause: Cause<Finding>, { kind, tags = [] }: AnyRule): boolean {
  if (cause.kind !== undefined) return cause.kind === kind;
  return cause.anyOf === "all" || includesAny(cause.anyOf, [kind, ...tags]);
}

/** A finding never counts as its own cause. */
type FollowsFrom<T> = (finding: T, candidates: readonly T[]) => boolean;

/** Returns the findings that no other causes. Of findings that cause each other in a cycle, `compare` chooses one. */
export function findRootCauses<T>(
  findings: readonly T[],
  followsFrom: FollowsFrom<T>,
  compare: (a: T, b: T) => number,
): ReadonlySet<T> {
  const withConsequences = (causes: Iterable<T>): Set<T> => {
    const reached = new Set(causes);
    for (;;) {
      const candidates = findings.filter((one) => reached.has(one));
      const next = findings.filter((one) => !reached.has(one) && followsFrom(one, candidates));
      if (next.length === 0) return reached;
      for (const one of next) reached.add(one);
    }
  };
  const roots = new Set(findings.filter((one) => !followsFrom(one, findings)));
  const added: T[] = [];
  let covered = withConsequences(roots);
  for (const one of findings.toSorted(compare)) {
    if (covered.has(one)) continue;
    added.push(one);
    roots.add(one);
    covered = withConsequences([...covered, one]);
  }
  // Drop each finding that was added for a cycle, but that the other roots explain.
  for (const one of added.slice(0, -1)) {
    roots.delete(one);
    if (withConsequences(roots).size < covered.size) roots.add(one);
  }
  return roots;
}

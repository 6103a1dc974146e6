/** For a text that is refused, finds the flags for its beginning. The user can then finish the command. */
import { unlessRefused } from "../../errors/input-error.ts";
import { maxOf } from "../../lists.ts";
import { applyFlags, type ScenarioFlags } from "../../scenario/flags/apply-flags.ts";
import { flagsFromCluster, flagsToArgv } from "../../scenario/flags/to-flags.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Description } from "../../scenario/model/description.ts";
import { findRoleStep } from "../../scenario/model/roles.ts";
import { normalize } from "../../scenario/normalize/normalize.ts";
import { serializeCluster } from "../../scenario/normalize/to-json.ts";
import { planSteps } from "../../scenario/plan/plan-steps.ts";
import type { Fact } from "./sentence/parser-state.ts";
import type { Sentence } from "./sentences.ts";
import { factsToFlags, type KnownServers } from "./to-flags.ts";

/** Stops before the first clause that is in doubt, because its facts may be misread, and later ones depend on it. */
export function findUnderstoodFlags(sentences: readonly Sentence[], known?: KnownServers): ScenarioFlags | undefined {
  let facts = listFactsBeforeDoubt(sentences);
  if (!known && !facts.some(givesSize)) facts = [...findSize(sentences), ...facts];
  for (;;) {
    const { flags, unused = [] } = factsToFlags([], facts, known) ?? {};
    if (unused.length === 0) return flags;
    facts = facts.slice(0, Math.min(...unused.map((fact) => facts.indexOf(fact))));
  }
}

const givesSize = ({ says }: Fact) => says === "count" || says === "members";

/** The beginning of a text may name only some of the servers. */
function findSize(sentences: readonly Sentence[]): Fact[] {
  const facts = sentences.flatMap(({ parsed }) => parsed.facts);
  const given = facts.find(givesSize);
  if (given) return [given];
  const count = maxOf(facts.flatMap((fact) => (fact.says === "start" ? fact.who.sids : [])));
  return count > 1 ? [{ says: "count", count, at: 0, end: 0 }] : [];
}

function listFactsBeforeDoubt(sentences: readonly Sentence[]): readonly Fact[] {
  const facts: Fact[] = [];
  for (const { text, parsed } of sentences) {
    const isUnknownEvent = parsed.isUnknownSentence || parsed.hasUnreadEvent;
    if (isUnknownEvent && facts.length > 0) return facts;
    const hasCrash = [...facts, ...parsed.facts].some((fact) => fact.says === "event" && fact.event === "fail");
    const doubts = [
      ...[...parsed.unparsedWords, ...(hasCrash ? parsed.skippedStarts : [])].map(({ word }) => word.at),
      ...parsed.facts.filter(({ says }) => says === "unsupported").map(({ at }) => at),
    ];
    if (doubts.length === 0) {
      facts.push(...parsed.facts);
      continue;
    }
    const clause = text.lastIndexOf(",", Math.min(...doubts)) + 1;
    // The count of an earlier clause is recorded only when the next verb or subject has been read.
    return [...facts, ...parsed.facts.filter(({ says, end }) => (says === "count" ? clause > 0 : end < clause))];
  }
  return facts;
}

/** Returns undefined unless flags alone give the same run, as they do not for a table with weights. */
export function describeAsFlags(description: Description): ScenarioFlags | undefined {
  const cluster = toCluster(description);
  const flags = cluster && flagsFromCluster(cluster);
  const fromFlags = flags && toCluster(applyFlags(undefined, flags));
  if (!cluster || !fromFlags) return undefined;
  return JSON.stringify(serializeCluster(cluster)) === JSON.stringify(serializeCluster(fromFlags)) ? flags : undefined;
}

function toCluster(description: Description): Cluster | undefined {
  return unlessRefused(() => {
    const planned = planSteps(description, {});
    return findRoleStep(planned) === undefined ? normalize(planned, {}) : undefined;
  });
}

export function formatFlags(flags: ScenarioFlags | undefined): string | undefined {
  return flags && flagsToArgv(flags, {}).join(" ");
}

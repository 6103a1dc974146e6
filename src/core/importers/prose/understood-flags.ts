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

/**
 * Takes only the whole sentences before the offset `refusedAt`, and stops at one that is in doubt. Any of its facts may
 * be misread, and later ones depend on it.
 */
export function findUnderstoodFlags(
  sentences: readonly Sentence[],
  refusedAt: number,
  known?: KnownServers,
): ScenarioFlags | undefined {
  const doubtful = findDoubtful(sentences, refusedAt);
  const clear = sentences.filter((sentence) => !doubtful.has(sentence));
  const size = known ? [] : findSize(listFacts(clear), listFacts([...doubtful]));
  if (!size) return undefined;

  const [firstDoubtful] = doubtful;
  let understood = firstDoubtful ? sentences.slice(0, sentences.indexOf(firstDoubtful)) : sentences;
  for (;;) {
    const facts = listFacts(understood);
    const { flags, unused = [] } = factsToFlags([], facts.some(givesSize) ? facts : [...size, ...facts], known) ?? {};
    if (unused.length === 0 && (known || !flags || canRun(flags))) return flags;
    const misfit =
      unused.length === 0
        ? understood.length - 1
        : understood.findIndex(({ parsed }) => parsed.facts.some((fact) => unused.includes(fact)));
    if (misfit === -1) return undefined;
    understood = understood.slice(0, misfit);
  }
}

/** "S3 starts. S2 crashes." is understood, but S2 does not run. Only a simulation can check a step with a role. */
function canRun(flags: ScenarioFlags): boolean {
  const checked = unlessRefused(() => {
    const planned = planSteps(applyFlags(undefined, flags), {});
    return findRoleStep(planned) === undefined ? normalize(planned, {}) : planned;
  });
  return checked !== undefined;
}

const givesSize = ({ says }: Fact) => says === "count" || says === "members";

const listFacts = (sentences: readonly Sentence[]) => sentences.flatMap(({ parsed }) => parsed.facts);

/** The beginning of a text may name only some of the servers. Returns undefined if the size itself is in doubt. */
function findSize(clear: readonly Fact[], doubtful: readonly Fact[]): Fact[] | undefined {
  const given = clear.find(givesSize);
  if (given) return [given];
  if (doubtful.some(givesSize)) return undefined;
  const count = maxOf(clear.flatMap((fact) => (fact.says === "start" ? fact.who.sids : [])));
  return count > 1 ? [{ says: "count", count, at: 0, end: 0 }] : [];
}

function findDoubtful(sentences: readonly Sentence[], refusedAt: number): ReadonlySet<Sentence> {
  const refused = sentences.find(({ at, text }) => at + text.length > refusedAt);
  const doubtful = new Set<Sentence>();
  let hasFacts = false;
  let hasCrash = false;
  for (const sentence of sentences) {
    const { facts, unparsedWords, skippedStarts, isUnknownSentence, hasUnreadEvent } = sentence.parsed;
    hasCrash ||= facts.some((fact) => fact.says === "event" && fact.event === "fail");
    // Before the first fact, an unknown sentence is a title.
    const isUnknownEvent = hasFacts && (isUnknownSentence || hasUnreadEvent);
    const hasUnreadWords = unparsedWords.length > 0 || (hasCrash && skippedStarts.length > 0);
    const isUnsupported = facts.some(({ says }) => says === "unsupported");
    if (sentence === refused || isUnknownEvent || hasUnreadWords || isUnsupported) doubtful.add(sentence);
    hasFacts ||= facts.length > 0;
  }
  return doubtful;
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

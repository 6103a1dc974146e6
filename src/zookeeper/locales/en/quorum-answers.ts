/** What follows from counts of servers: the words. */
import { plural, pluralForm } from "../../../locales/en/grammar.ts";

/** Of so many servers, so many are needed and may fail; one or the other, or both, are given. */
export interface QuorumCounts {
  /** All that have a vote. */
  readonly servers: number;
  /** More than half of them. */
  readonly needed: number;
  /** How many may fail, so that a leader is still elected. */
  readonly mayFail: number;
  /** How many fail in the question. */
  readonly failed?: number;
  /** The question asks how many servers it takes, so that so many may fail. */
  readonly isSought?: true;
}

interface Told {
  readonly answer: string;
  readonly why: string;
}

/** In English. */
export const en = {
  /** What becomes of an ensemble, of which some servers fail; or how many may. */
  told(counts: QuorumCounts): Told {
    const { servers, needed, mayFail, failed, isSought } = counts;
    if (failed !== undefined) return afterFailures(counts, failed);
    if (isSought) {
      return {
        answer: `You need ${servers} servers to survive ${plural(mayFail, "failure")}`,
        why: `That is 2 × ${mayFail} + 1: the remaining ${needed} are more than half.`,
      };
    }
    if (servers === 1) return { answer: "A single server works", why: "If it fails, there is no service." };
    if (servers === 2) {
      return {
        answer: "Two servers work only while both are up",
        why: "A majority of two is two, so two servers are no safer than one. Three survive one failure.",
      };
    }
    const fewer = servers % 2 === 0 ? ` ${servers - 1} servers survive the same number of failures.` : "";
    return {
      answer: `With ${servers} servers, ${needed} are needed and ${mayFail} may fail`,
      why: `More than half must be up and vote for the same leader. Observers do not count.${fewer}`,
    };
  },
};

function afterFailures({ servers, needed, mayFail }: QuorumCounts, failed: number): Told {
  const up = servers - failed;
  const left = up === 0 ? "None is left" : `${up} ${pluralForm(up, "is", "are")} left`;
  const why = `${left}, and ${needed} ${pluralForm(needed, "is", "are")} needed: more than half of ${servers}.`;
  return failed <= mayFail
    ? { answer: `With ${failed} of ${plural(servers, "server")} down, the others keep working`, why }
    : { answer: `With ${failed} of ${plural(servers, "server")} down, there is no leader and no service`, why };
}

/** What a language must provide. */
export type QuorumAnswerMessages = typeof en;

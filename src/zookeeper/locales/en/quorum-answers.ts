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
        answer: `It takes ${servers} servers, so that ${mayFail} may fail`,
        why: `That is 2 × ${mayFail} + 1: the ${needed} that are left are more than half.`,
      };
    }
    if (servers === 1) return { answer: "One server works alone", why: "When it fails, there is no service." };
    if (servers === 2) {
      return {
        answer: "Two servers work while both are up: none may fail",
        why: "More than half of two is two. So they are no safer than one, and three survive a failure.",
      };
    }
    const fewer = servers % 2 === 0 ? ` ${servers - 1} servers survive as many failures.` : "";
    return {
      answer: `Of ${servers} servers ${needed} are needed, and ${mayFail} may fail`,
      why: `More than half must be up, and vote for the same leader; observers do not count.${fewer}`,
    };
  },
};

function afterFailures({ servers, needed, mayFail }: QuorumCounts, failed: number): Told {
  const up = servers - failed;
  const left = up === 0 ? "None is left" : `${up} ${pluralForm(up, "is", "are")} left`;
  const why = `${left}, and ${needed} ${pluralForm(needed, "is", "are")} needed: more than half of ${servers}.`;
  return failed <= mayFail
    ? { answer: `With ${failed} of ${plural(servers, "server")} down, the others go on`, why }
    : { answer: `With ${failed} of ${plural(servers, "server")} down, there is no leader and no service`, why };
}

/** What a language must provide. */
export type QuorumAnswerMessages = typeof en;

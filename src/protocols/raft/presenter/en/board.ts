import { capitalize, plural, pluralForm, shortServers } from "../../../../locales/en/grammar.ts";
import type { ShortFactMessages } from "../../../api/presenter-interface.ts";
import type { Answer, Entries, RaftFact } from "../../explain/explanation-types.ts";

export const entries = ({ first, last }: Pick<Entries, "first" | "last">) =>
  first === last ? `entry ${first}` : `entries ${first} to ${last}`;

/** Explains why a candidate's log is older than those of the voters that refused it. */
export function describeOlderLog({ sids, end, candidate }: Answer): string {
  const theirs = `${pluralForm(sids, "that", "those")} of ${shortServers(sids)}`;
  if (candidate.index === 0) return `it is empty, but ${theirs} ${pluralForm(sids, "is", "are")} not`;
  return end.term === candidate.term
    ? `it ends at entry ${candidate.index}, ${theirs} at entry ${end.index}`
    : `it ends in term ${candidate.term}, ${theirs} in term ${end.term}`;
}

/** The English messages of Raft's election table. */
export const en = {
  votes: "votes",
  count: (have: number, of: number, check: string | undefined) =>
    `${have} of ${of}${check === undefined ? "" : ` ${check}`}`,
  term: (term: number) => `term ${term}`,
  terms: (first: number, last: number) =>
    first === last ? `term ${first}` : `terms ${first} ${last === first + 1 ? "and" : "to"} ${last}`,
  before: (term: number) => `before term ${term}`,

  leads: (term: number) => `LEADS t${term}`,
  stands: "stands",
  votesFor: (sid: number) => `votes S${sid}`,
  refuses: "refuses",
  asks: "asks",
  would: "would",
  waits: "waits",

  /** The first line of the legend. `term` is the term of the first leader shown, and is used as the example. */
  needed: (voters: number, need: number, term: number) =>
    `${plural(voters, "server")}, so ${need} vote${pluralForm(need, " is", "s are")} needed. "LEADS t${term}" means leader in term ${term}.`,
  rule: "A server that hears from no leader within its random timeout becomes a candidate in a new term. Each server votes for the first candidate in a term, unless its own log is newer.",
  preVote: "Before a server starts a term, it asks if the others would vote for it (pre-vote).",

  reasons: {
    candidacy({ sid, term, pre, encouraged, ms, no, votes, need, won, first, rivals, silent, of }, isNew) {
      if (pre) {
        const [alive] = no.filter(({ why }) => why === "leader-alive");
        if (alive && isNew(`alive ${sid}`)) return `S${sid} starts no new term, because S${alive.leader} still leads.`;
        return silent.length > of - need && isNew(`alone ${sid}`)
          ? `S${sid} reaches too few voters, so it starts no new term and will not disrupt the others when it returns.`
          : undefined;
      }
      if (won) {
        if (encouraged) return `S${sid} wins term ${term}: a majority had agreed in the pre-vote.`;
        return `S${sid} wins term ${term}: its timeout ran out ${first ? "first" : "next"}, after ${ms} ms, and no voter has a newer log.`;
      }
      const behind = no.find(({ why }) => why === "log-behind");
      if (behind) {
        return isNew(`behind ${sid}`)
          ? `S${sid} ${first ? "was the first" : "also became a"} candidate, after ${ms} ms, but its log is older: ${describeOlderLog(behind)}.`
          : undefined;
      }
      if (votes >= need) return `S${sid} got enough votes in term ${term}, but a later term began before they arrived.`;
      if (rivals.length > 0 && isNew("split")) {
        return `Term ${term} has no winner: ${shortServers([sid, ...rivals])} were candidates at the same time, and split the votes.`;
      }
      if (silent.length > of - need && isNew("silent")) {
        return `S${sid} reaches fewer than ${need} servers, so it keeps starting new terms without winning.`;
      }
      return undefined;
    },
    "won-late": ({ sid, term }) => `S${sid} wins term ${term} with votes that it had requested earlier.`,
    "led-on": ({ sid, beside: otherLeaders }) =>
      `S${sid} still considers itself the leader, alongside ${shortServers(otherLeaders)}, until it reads its pending messages. It cannot commit, but may answer reads with stale data.`,
    "steps-down": ({ sid, from }) =>
      `S${sid} steps down because S${from} is in a higher term: the higher term always wins.`,
    written({ leader, entries: written, on, of, need, committed, later }) {
      const what = `${capitalize(entries(written))} of leader S${leader}`;
      const have = `${shortServers(on)} ${pluralForm(on, "has", "have")} it, ${on.length} of ${of}`;
      if (committed) return `${what}: committed, because ${have}.`;
      const why = on.length < need ? `only ${have}` : `S${leader} has no confirmation that ${have}`;
      return later === undefined
        ? `${what}: not committed, because ${why}.`
        : `${what}: committed only in step ${later}; at first ${why}.`;
    },
    "not-written": () => "Client writes are not accepted: there is no leader.",
    discards: ({ sids, entries: lost, leader, wiped }, isNew) => {
      if (!isNew(`log ${sids}`)) return undefined;
      const deletes = `${shortServers(sids)} ${pluralForm(sids, "deletes its", "delete their")} ${entries(lost)}`;
      return wiped
        ? `${deletes}, committed or not: leader S${leader} has different entries there, because ${shortServers(wiped)} got ${pluralForm(wiped, "an empty disk", "empty disks")}.`
        : `${deletes}, never committed: leader S${leader} has different entries there.`;
    },
    "caught-up": ({ sids }, isNew) =>
      !isNew(`log ${sids}`)
        ? undefined
        : `${shortServers(sids)} ${pluralForm(sids, "gets", "get")} the entries that ${pluralForm(sids, "it lacks", "they lack")}.`,
  } as ShortFactMessages<RaftFact>,
};

export type RaftBoardMessages = typeof en;

import { plural, pluralForm, shortServers } from "../../messages/grammar.en.ts";
import type { ShortFactMessages } from "../presenter.ts";
import type { Answer, Entries, RaftFact } from "./explain/explanation-types.ts";

export const entries = ({ first, last }: Pick<Entries, "first" | "last">) =>
  first === last ? `entry ${first}` : `entries ${first} to ${last}`;

export function describeOlderLog(sid: number, { sids, end, candidate }: Answer): string {
  const voters = shortServers(sids);
  if (candidate.index === 0)
    return `S${sid} has an empty log, but ${voters} already ${pluralForm(sids, "has", "have")} log entries.`;
  const newerLogsEnd = pluralForm(sids, `the log of ${voters} ends`, `the logs of ${voters} end`);
  return end.term === candidate.term
    ? `S${sid}'s log ends at entry ${candidate.index}, but ${newerLogsEnd} at entry ${end.index}.`
    : `S${sid}'s log ends in term ${candidate.term}, but ${newerLogsEnd} in term ${end.term}.`;
}

export const texts = {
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

  needed: (voters: number, need: number, term: number) =>
    `${plural(voters, "server")}, so ${need} vote${pluralForm(need, " is", "s are")} needed. "LEADS t${term}" means leader in term ${term}.`,
  rule: "If a server hears from no leader within a random timeout, it becomes a candidate in a new term. Each server votes for the first candidate of a term, unless the candidate's log is older than the voter's log.",
  preVote: "Pre-vote: before starting a term, a server asks if the others would vote for it.",

  reasons: {
    candidacy({ sid, term, pre, encouraged, ms, no, votes, need, won, first, rivals, silent, of }, isNew) {
      if (pre) {
        const [alive] = no.filter(({ why }) => why === "leader-alive");
        if (alive && votes < need && isNew(`alive ${sid}`))
          return `S${sid} loses its trial election (pre-vote), because S${alive.leader} still leads. So S${sid} starts no new term.`;
        return silent.length > of - need && isNew(`alone ${sid}`)
          ? `S${sid} cannot reach a majority, so it starts no new term. When S${sid} reconnects, it has no new term that would force a leader to step down.`
          : undefined;
      }
      if (won) {
        if (encouraged) return `S${sid} wins term ${term}: a majority had agreed to vote for S${sid} in the pre-vote.`;
        return `S${sid} wins term ${term}: it is the ${first ? "first" : "next"} server to time out (after ${ms} ms), and its log is new enough to get a majority of the votes.`;
      }
      const behind = no.find(({ why }) => why === "log-behind");
      if (behind) {
        return isNew(`behind ${sid}`)
          ? `S${sid} ${first ? "becomes the first" : "also becomes a"} candidate after ${ms} ms, but its log is too old. ${describeOlderLog(sid, behind)}`
          : undefined;
      }
      if (votes >= need)
        return `S${sid} does not win term ${term}: enough servers voted for S${sid}, but a later term began before their votes arrived.`;
      if (rivals.length > 0 && isNew("split")) {
        return `Term ${term} has no winner: ${shortServers([sid, ...rivals])} were candidates at the same time, and split the votes.`;
      }
      if (silent.length > of - need && isNew("silent")) {
        return `S${sid} cannot reach the ${need} servers needed for a majority, so it keeps starting new terms without winning an election.`;
      }
      return undefined;
    },
    "won-late": ({ sid, term }) =>
      `S${sid} wins term ${term}: it asked for votes in an earlier step, and the votes arrive only now.`,
    "led-on": ({ sid, beside: otherLeaders }) =>
      `S${sid} has been replaced by ${shortServers(otherLeaders)}, but considers itself the leader until it reads its pending messages. S${sid} cannot commit writes, but may answer reads with stale data.`,
    "steps-down": ({ sid, from }) =>
      `S${sid} steps down as leader, because it learns that S${from} is in a higher term.`,
    written({ leader, entries: written, on, of, need, committed, later }) {
      const isOne = written.first === written.last;
      const entriesAre = `Leader S${leader}'s ${entries(written)} ${isOne ? "is" : "are"}`;
      const serversHaveEntries = `${shortServers(on)} (${on.length} of ${of} servers) ${pluralForm(on, "has", "have")} ${isOne ? "the entry" : "the entries"}`;
      if (committed) return `${entriesAre} committed: ${serversHaveEntries}.`;
      const why =
        on.length < need
          ? `only ${serversHaveEntries}`
          : `too few acknowledgements reach S${leader}, although ${serversHaveEntries}`;
      return later === undefined
        ? `${entriesAre} not committed: ${why}.`
        : `${entriesAre} not committed until step ${later}. At first, ${why}.`;
    },
    "not-written": () => "Client writes are not accepted: there is no leader.",
    discards: ({ sids, entries: lostEntries, leader, wiped }, isNew) => {
      if (!isNew(`log ${sids}`)) return undefined;
      const serversDelete = `${shortServers(sids)} ${pluralForm(sids, "deletes", "delete")}`;
      return wiped
        ? `${serversDelete} ${entries(lostEntries)} to match leader S${leader}'s log. Even committed entries may be lost, because the ${pluralForm(wiped, "disk", "disks")} of ${shortServers(wiped)} ${pluralForm(wiped, "was", "were")} wiped.`
        : `${serversDelete} uncommitted ${entries(lostEntries)} to match leader S${leader}'s log.`;
    },
    "caught-up": ({ sids }, isNew) =>
      !isNew(`log ${sids}`)
        ? undefined
        : `${shortServers(sids)} ${pluralForm(sids, "gets", "get")} ${pluralForm(sids, "its", "their")} missing log entries from the leader.`,
  } as ShortFactMessages<RaftFact>,
};

export type RaftElectionTableMessages = typeof texts;

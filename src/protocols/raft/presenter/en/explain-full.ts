import { capitalize, plural, pluralForm, shortServers } from "../../../../locales/en/grammar.ts";
import { en as steps } from "../../../../locales/en/tables.ts";
import { joinList } from "../../../../locales/shared/lists.ts";
import type { FactMessages } from "../../../api/presenter-interface.ts";
import type { End } from "../../algorithm/log.ts";
import type { Answer, Entries, LateFact, RaftFact, WonLateFact } from "../../explain/explanation-types.ts";

const log = ({ term, index }: End) => `(${term}, ${index})`;

function range({ first, last }: Entries): string {
  return first === last ? `entry ${first}` : `entries ${first} to ${last}`;
}

/** Describes an entry that was not committed within its own step. `later` is the step that committed it, if any. */
function unfinished(later: number | undefined): string {
  return later === undefined ? "not committed" : `committed only in step ${later}`;
}

function refusal({ sids, why, end, term, votedFor, leader, candidate }: Answer): string {
  const many = sids.length > 1;
  const [sid] = sids;
  switch (why) {
    case "granted":
      return `${shortServers(sids)} ${pluralForm(sids, "agrees", "agree")}`;
    case "log-behind":
      return `${shortServers(sids)} ${pluralForm(sids, "refuses", "refuse")}: ${many ? "their logs end" : "its log ends"} at ${log(end)}, which is more up to date than the candidate's ${log(candidate)}`;
    case "already-voted":
      if (votedFor === sid)
        return `${shortServers(sids)} ${many ? "have voted for themselves" : "has voted for itself"}`;
      return `${shortServers(sids)} ${many ? "have" : "has"} voted for S${votedFor}`;
    case "older-term":
      return `${shortServers(sids)} ${many ? "are" : "is"} in term ${term} already`;
    case "leader-alive":
      return leader === sid
        ? `S${sid} is the leader itself`
        : `${shortServers(sids)} still ${pluralForm(sids, "hears", "hear")} from leader S${leader}`;
  }
}

const wherever = (end: End) => `its log ends at ${log(end)}`;

/** The English messages of Raft's full explanation. */
export const words: FactMessages<RaftFact> = {
  leads: ({ leader, term, votes, of: total, ms, end, first, behind, split }) => {
    const others = votes.filter((sid) => sid !== leader);
    const logComparison =
      others.length > 0
        ? `its log ${log(end)} is at least as up to date as ${pluralForm(others, "that", "those")} of ${shortServers(others)}`
        : "it is the only voter";
    const because = first
      ? `its timeout ran out first, ${ms} ms into the step, and ${logComparison}`
      : `its timeout ran out ${ms} ms into the step, and ${logComparison}`;
    const before =
      behind.length > 0
        ? ` ${capitalize(shortServers(behind))} asked earlier, with ${pluralForm(behind, "a log that is", "logs that are")} behind.`
        : "";
    return `S${leader} leads in term ${term} with ${votes.length} of ${total} votes (${shortServers(votes)}): ${because}.${before}${split > 0 ? ` In the ${split === 1 ? "term" : `${split} terms`} before, the votes were split.` : ""}`;
  },
  "leads-late": ({ leader, term, votes, of: total, end }) => {
    const others = votes.filter((sid) => sid !== leader);
    return `S${leader} leads in term ${term} with ${votes.length} of ${total} votes (${shortServers(votes)}), which it had requested in an earlier step. Its log ${log(end)} is at least as up to date as ${pluralForm(others, "that", "those")} of ${shortServers(others)}.`;
  },
  "still-leads": ({ leader, term }) =>
    `S${leader} leads in term ${term}, as it did from the beginning: no other server won an election.`,
  "too-few": ({ up, of: total, need, terms }) =>
    `There is no leader: a leader needs ${need} of ${total} votes, and ${up === 0 ? "no voter is up" : `only ${plural(up, "voter is", "voters are")} up`}.${terms > 0 ? ` Every election fails.` : ""}`,
  "cut-off": ({ leader, term, need, of: total }) =>
    `No leader has a majority: S${leader} considers itself the leader of term ${term}, but cannot reach ${need} of ${total} voters.`,
  "no-winner": ({ terms, won, split, slow }) => {
    const begun = `There is no leader: ${plural(terms, "term was", "terms were")} started,`;
    const why = slow
      ? ` Answers may take ${slow.roundTrip} ms, but election timeouts are ${slow.timeout.join(" to ")} ms, so candidates time out before the votes arrive. A broadcast must take far less time than an election timeout (§5.6).`
      : "";
    if (won > 0) {
      return `${begun} and ${plural(won, "was", "were")} won, but each leader learned of a higher term and stepped down.${why}`;
    }
    return `${begun} and ${split ? "in each the votes were split" : "no candidate got a majority's votes"}.${why}`;
  },
  unknown: () => "There is no leader yet: no timeout has run out.",

  step: ({ number, of: total, action }) => steps.step(number, total, action),
  "why-not": () => "Why not the others",
  "beside-zookeeper": () => "Compared with ZooKeeper",

  "leader-gone": ({ leader, term, alone }) =>
    `Leader S${leader} of term ${term} is gone${alone ? ", and no other voter is up." : ". The followers are not notified: each waits for a heartbeat until its own random timeout runs out (§5.2)."}`,
  candidacy: ({ sid, term, pre, encouraged, ms, end, yes, no, silent, votes, need, of: total, won, first, rivals }) => {
    const when = encouraged
      ? ""
      : first
        ? `S${sid}'s timeout is the first to run out, after ${ms} ms. `
        : `S${sid}'s timeout runs out after ${ms} ms. `;
    const asks = pre
      ? `It asks who would vote for it; ${wherever(end)}.`
      : encouraged
        ? `So S${sid} begins term ${term} and votes for itself; ${wherever(end)}.`
        : `It begins term ${term} and votes for itself; ${wherever(end)}.`;
    const verb = pre ? "would" : `${pluralForm(yes, "votes", "vote")} for it`;
    const agree = yes.length > 0 ? ` ${capitalize(shortServers(yes))} ${verb}.` : "";
    const refuse =
      no.length > 0
        ? ` ${joinList(
            no.map((answer) => refusal(answer)),
            "; and ",
          )}.`
        : "";
    const quiet =
      silent.length > 0 ? ` ${capitalize(shortServers(silent))} ${pluralForm(silent, "does", "do")} not answer.` : "";
    const result = won
      ? ` It leads with ${votes} of ${total} votes.`
      : votes >= need
        ? pre
          ? ` ${votes} of ${total} servers are a majority.`
          : ` ${votes} of ${total} servers voted for it, but a later term began before their answers arrived.`
        : ` It has ${votes} of ${total} votes${pre ? ", not a majority, so its term stays unchanged" : `, but ${need} are needed`}${rivals.length > 0 && !pre ? `: ${shortServers(rivals)} asked in the same term` : ""}.`;
    return `${pre ? `Before term ${term}` : `Term ${term}`}: ${when}${asks}${agree}${refuse}${quiet}${result}`;
  },
  likewise: ({ pre, first, last, candidates, unanswered, need }) =>
    `${pre ? `Before term ${first}, repeatedly` : `Terms ${first} to ${last}`}: ${shortServers(candidates)} ${pluralForm(candidates, "keeps", "keep")} trying in the same way, ${unanswered ? `and no majority (${need}) answers` : "and no candidate gets a majority"}.`,
  late: ({ candidate, pre, first, last, yes, no }) => {
    const what = pre ? `before term ${last}` : first === last ? `in term ${last}` : `in terms ${first} to ${last}`;
    const refuse =
      pre && no.length > 0
        ? ` ${joinList(
            no.map((answer) => refusal(answer)),
            "; and ",
          )}.`
        : "";
    const agree =
      yes.length === 0
        ? ""
        : pre
          ? ` ${shortServers(yes)} would vote for it.`
          : ` ${shortServers(yes)} ${pluralForm(yes, "votes", "vote")} for it in term ${last}.`;
    return `The requests that S${candidate} sent ${what} arrive only now.${agree}${refuse}`;
  },
  "won-late": ({ sid, term, votes, of: total }) =>
    `S${sid} now has ${votes.length} of ${total} votes in term ${term} (${shortServers(votes)}), and leads.`,
  "steps-down": ({ sid, was, term, from }) =>
    `S${sid} led in term ${was}. Now it learns of term ${term} from S${from}, and steps down: the higher term always wins (§5.1).`,
  "no-op": ({ leader, term, index, commits, later, on, of: total }) =>
    `S${leader} begins its term with an empty entry (§8), entry ${index} of term ${term}. Entries from earlier terms are committed only together with one from the leader's own term (§5.4.2). ${commits === undefined ? `The empty entry is on ${shortServers(on)} (${on.length} of ${total} servers): ${unfinished(later)}.` : `The empty entry reaches ${shortServers(on)} (${on.length} of ${total} servers), so everything up to entry ${commits} is committed.`}`,
  written({ leader, term, entries, on, of: total, need, committed, later }) {
    const appends = `Leader S${leader} appends ${range(entries)} in term ${term}.`;
    if (committed) return `${appends} This is committed on ${shortServers(on)} (${on.length} of ${total} servers).`;
    const have = `${shortServers(on)} ${pluralForm(on, "has", "have")} ${entries.first === entries.last ? "it" : "them"}`;
    return on.length < need
      ? `${appends} Only ${have} (${on.length} of ${total} servers), but ${need} are needed; ${unfinished(later)}.`
      : `${appends} ${capitalize(have)} (${on.length} of ${total} servers), but S${leader} gets no confirmation; ${unfinished(later)}.`;
  },
  "not-written": () => "Client writes are not accepted: there is no leader.",
  "caught-up": ({ sids, last }) =>
    `${capitalize(shortServers(sids))} lacked entries, and now ${pluralForm(sids, "has", "have")} all of them up to ${log(last)}.`,
  discards: ({ sids, entries, leader, wiped }) => {
    const them = pluralForm(entries.last - entries.first + 1, "It", "They");
    const commitNote = wiped
      ? `${them} may have been committed: the disks of ${shortServers(wiped)} were replaced by empty ones, and committed entries are safe only while a majority keeps its disks.`
      : `${them} ${pluralForm(entries.last - entries.first + 1, "was", "were")} not committed, so no acknowledged write is lost.`;
    return `${capitalize(shortServers(sids))} ${pluralForm(sids, "discards", "discard")} ${range(entries)} (term ${entries.term}): leader S${leader} has different entries there (§5.3). ${commitNote}`;
  },
  quiet: ({ leader, term }) =>
    leader === undefined ? "Nothing changes." : `Nothing changes: S${leader} leads in term ${term}.`,
  "two-leaders": ({ old, oldTerm, leader, term }) =>
    `S${old} does not know this and still considers itself the leader of term ${oldTerm}. It cannot commit without a majority, and should not answer reads without asking a majority first (§8). S${leader} leads in term ${term}.`,

  "led-on": ({ sid, term, beside: otherLeaders, ms }) =>
    `S${sid} remained the leader of term ${term} for ${ms} ms after its pause, alongside ${shortServers(otherLeaders)}, because it had not read its pending messages yet. It could not commit, but it could answer reads with stale data, unless a leader asks a majority before each answer (§8).`,

  down: () => "down",
  "not-up": ({ leader }) => `was not up when S${leader} was elected`,
  "heard-another": ({ leader, other }) =>
    `was cut off together with leader S${other}, still heard from it, and did not get S${leader}'s vote request`,
  "out-of-reach": ({ leader }) => `did not get S${leader}'s vote request, or hear from the other voters`,
  deposed: ({ term, now }) => `led in term ${term}, until it learned of term ${now}`,
  observer: () => "has no vote (an observer): it receives entries, but is never a candidate",
  "log-behind": ({ end, newer, newest, need }) =>
    `its log is behind: ${log(end)} < ${log(newest)}; ${shortServers(newer)} would not vote for it, and it needs ${need} votes`,
  "too-late": ({ leader, asked }) =>
    asked
      ? `its log was good enough, but its timeout ran out too late: S${leader} already had the votes`
      : `its log was good enough, but its timeout had not run out when S${leader} asked`,
  stale: ({ term, now }) => `led in term ${term}, which is over: term ${now} has another leader`,
  "no-majority": ({ need }) => `does not get the ${need} votes that are needed`,
  follows: ({ leader }) => `hears from leader S${leader}, so it does not ask for votes`,
  contrast: () =>
    "In Raft the first candidate wins, unless the votes are split or its log is too old to get a majority. In ZooKeeper each server votes for the best candidate that it knows, so the highest (epoch, zxid, sid) wins even if it is not the first.",
  "contrast-none": () => "ZooKeeper's election also needs a majority, and elects no leader without one.",
  "pre-vote-today": ({ preVote }) =>
    preVote
      ? "Pre-vote is an option here, as in the thesis (§9.6). It is on by default in etcd since 3.5, and in HashiCorp's library (used by Consul) since 1.7."
      : "This is Raft as in the paper. Current systems hold a pre-vote before they start a term (thesis §9.6; the preVote option here): etcd by default since 3.5, HashiCorp's library (used by Consul) since 1.7, and Kafka's KRaft since 4.0.",
  "left-out": () =>
    "Not simulated: snapshots and membership changes (§6, §7). The paper's defence against disruptive servers is also left out (§6): a server ignores vote requests and their terms if it has heard from a leader within the minimum election timeout. So is etcd's check quorum: a leader steps down when it no longer hears from a majority.",
};

/** The English messages of Raft's tables. */
export const tables = {
  term: (term: number) => `Term ${term}`,
  before: (term: number) => `Pre-vote for term ${term}`,
  firstTimeout: (sid: number, ms: number) => `S${sid}'s timeout is the first to run out, after ${ms} ms`,
  timeout: (sid: number, ms: number) => `S${sid}'s timeout runs out after ${ms} ms`,
  encouraged: (sid: number) => `a majority would vote for S${sid}`,
  legend:
    "A log is shown as the (term, index) of its last entry. The log with the higher term is more up to date. If the terms are equal, the longer log is more up to date.",
  columns: { candidate: "candidate", log: "log", answers: "answers", votes: "votes" },
  /** Formats an answer with the servers that gave it, for example "S1,S2: yes". */
  said: (sids: string, answer: string) => `${sids}: ${answer}`,
  yes: (pre: boolean): string => (pre ? "would" : "yes"),
  logBehind: (own: string, its: string, many: boolean) =>
    many ? `no, their logs ${own} are ahead of ${its}` : `no, its log ${own} is ahead of ${its}`,
  votedItself: (many: boolean): string => (many ? "no, vote for themselves" : "no, votes for itself"),
  votedFor: (whom: number) => `no, voted for S${whom}`,
  olderTerm: (term: number, many: boolean) => `no, ${many ? "are" : "is"} in term ${term}`,
  leadsItself: (many: boolean): string => (many ? "no, are leaders" : "no, is the leader"),
  leaderAlive: (leader: number, many: boolean) => `no, ${many ? "hear" : "hears"} leader S${leader}`,
  silent: "no answer",
  amount: (have: number, total: number) => `${have} of ${total}`,
  leads: "leads",
  majority: "majority",
  likewise: (pre: boolean, first: number, last: number, sids: readonly number[], unanswered: boolean, need: number) =>
    words.likewise({ kind: "likewise", pre, first, last, candidates: sids, unanswered, need }),
  late: (fact: LateFact) => words.late(fact),
  wonLate: (fact: WonLateFact) => words["won-late"](fact),
  replication: "Replication",
  under: (sid: number, term: number) => `leader S${sid}, term ${term}`,
  logColumns: {
    server: "server",
    had: "had",
    discards: "discards",
    appends: "appends",
    has: "has",
    committed: "committed",
  },
  entries: (range: string, term: number) => `${range}, term ${term}`,
  nowLeads: (leader: number, term: number, with_: readonly number[]) =>
    `S${leader} leads in term ${term}${with_.length > 0 ? `; ${shortServers(with_)} ${pluralForm(with_, "follows", "follow")}` : ""}.`,
  believes: (sid: number, term: number) => `S${sid} still considers itself the leader of term ${term}.`,
  stepsDown: (sid: number, was: number, term: number) =>
    `S${sid}, leader of term ${was}, learns of term ${term} and steps down.`,
  nobody: (up: number, total: number, need: number) =>
    up < need
      ? `There is no leader: ${up === 0 ? "none" : up} of ${total} voters ${up <= 1 ? "is" : "are"} up, and ${need} votes are needed.`
      : "There is no leader.",
};

/** The Raft table messages that every language must provide. */
export type RaftTableMessages = typeof tables;

export const decides =
  "the first to time out whose log is as new as a majority's (as in etcd, Consul and Kafka's KRaft)";

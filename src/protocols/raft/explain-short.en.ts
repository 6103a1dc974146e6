import { texts as electionTable } from "../../messages/election-table.en.ts";
import { pluralForm, sentence, shortServers } from "../../messages/grammar.en.ts";
import { parseSidList } from "../../trace/trackers/leadership-tracker.ts";
import type { ShortFactMessages } from "../presenter.ts";
import { texts as inTable } from "./election-table.en.ts";
import type { RaftFact } from "./explain/explanation-types.ts";

export const texts: ShortFactMessages<RaftFact> = {
  ...inTable.reasons,
  leads({ leader, term, votes, of: total, behind, split }) {
    const others = votes.filter((sid) => sid !== leader);
    if (others.length === 0) return `S${leader} leads: it is the only voting server.`;
    const why =
      split > 0
        ? `${split === 1 ? "An earlier term" : "Earlier terms"} ended in a split vote, and S${leader} was the first candidate in term ${term}.`
        : `S${leader} was the first candidate whose log was new enough to win.`;
    const earlier =
      behind.length > 0
        ? ` ${shortServers(behind)} asked for votes earlier, but had ${pluralForm(behind, "an older log", "older logs")}.`
        : "";
    return `S${leader} leads with ${votes.length} of ${total} votes (${shortServers(votes)}). ${why}${earlier}`;
  },
  "leads-late": ({ leader, votes, of: total }) =>
    `S${leader} leads with ${votes.length} of ${total} votes (${shortServers(votes)}). S${leader} had requested these votes in an earlier scenario step.`,
  "still-leads": ({ leader, term }) => `S${leader} still leads, in term ${term}: no other server won an election.`,
  "too-few": ({ up, of: total, need }) =>
    `There is no leader: ${need} of ${total} votes are needed, but ${up === 0 ? "no voter is" : `only ${up} ${pluralForm(up, "voter is", "voters are")}`} up.`,
  step: ({ action }) =>
    sentence(
      Array.isArray(action["partition"])
        ? electionTable.sides(action["partition"].map(parseSidList))
        : electionTable.step(action, undefined),
    ),
  "leader-gone": ({ alone }, isNew) =>
    alone || !isNew("gone")
      ? undefined
      : "The followers are not told that the leader is gone. Each follower waits until its own random timeout expires.",
  likewise: () => undefined,
  late: () => undefined,
  quiet: ({ leader }) => (leader === undefined ? undefined : `S${leader} still leads.`),
  "two-leaders": ({ old, leader }) =>
    `S${old} does not know that S${leader} was elected, and still considers itself the leader. Without a majority, S${old} cannot commit writes.`,
  "no-op": ({ leader, index, commits }, isNew) =>
    commits === undefined || index === 1 || !isNew("no-op")
      ? undefined
      : `S${leader} begins its term with an empty log entry (entry ${index}). Once a majority has this entry, all entries before it are committed, too.`,
  "not-up": ({ leader }) => `not up when S${leader} was elected`,
  "heard-another": ({ leader, other }) =>
    `was isolated together with leader S${other}, and did not get S${leader}'s vote request`,
  "out-of-reach": ({ leader }) => `did not get S${leader}'s vote request`,
  deposed: () => "was the leader until it learned of a higher term",
  "log-behind": ({ end, newest }) =>
    `its log is too old to win a majority: the log ends ${end.term === newest.term ? `at entry ${end.index}, but another log ends at entry ${newest.index}` : `in term ${end.term}, but another log ends in term ${newest.term}`}`,
  "too-late": ({ leader, asked }) =>
    asked
      ? `asked for votes, but S${leader} already had a majority`
      : `had a log that was new enough, but S${leader} asked for votes first`,
  follows: ({ leader }) => `still following leader S${leader}`,
  contrast: () =>
    "In Raft, the first candidate whose log is new enough wins. In ZooKeeper, the best candidate wins (newest data, then highest id).",
  "contrast-none": () => undefined,
  "pre-vote-today": ({ preVote }) =>
    preVote
      ? undefined
      : "etcd and other systems hold a trial election (pre-vote) before each new term. To simulate pre-vote, add --set raft.preVote=true",
  "left-out": () => undefined,
};

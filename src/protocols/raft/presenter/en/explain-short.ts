import { en as board } from "../../../../locales/en/board.ts";
import { pluralForm, sentence, shortServers } from "../../../../locales/en/grammar.ts";
import { parseSidList } from "../../../../trace/trackers/leadership-tracker.ts";
import type { ShortFactMessages } from "../../../api/presenter-interface.ts";
import type { RaftFact } from "../../explain/explanation-types.ts";
import { en as onBoard } from "./board.ts";

/** The English messages of Raft's short explanation. */
export const en: ShortFactMessages<RaftFact> = {
  ...onBoard.reasons,
  leads({ leader, term, votes, of: total, behind, split }) {
    const others = votes.filter((sid) => sid !== leader);
    if (others.length === 0) return `S${leader} leads: it is the only server with a vote.`;
    const why =
      split > 0
        ? `It was the first to ask for votes in term ${term}; before that, the votes were split.`
        : "It was the first to ask for votes with a log at least as new as its voters' logs.";
    const earlier = behind.length > 0 ? ` ${shortServers(behind)} asked for votes earlier, but with an older log.` : "";
    return `S${leader} leads: ${shortServers(votes)} vote for it (${votes.length} of ${total} servers). ${why}${earlier}`;
  },
  "leads-late": ({ leader, votes, of: total }) =>
    `S${leader} leads: ${shortServers(votes)} vote for it (${votes.length} of ${total} servers). It had requested these votes in an earlier step.`,
  "still-leads": ({ leader, term }) => `S${leader} still leads, in term ${term}: no other server won an election.`,
  "too-few": ({ up, of: total, need }) =>
    `There is no leader: ${need} of ${total} votes are needed, and only ${up} server${pluralForm(up, " is", "s are")} up.`,
  step: ({ action }) =>
    sentence(
      Array.isArray(action["partition"])
        ? board.sides(action["partition"].map(parseSidList))
        : board.step(action, undefined),
    ),
  "leader-gone": ({ alone }, isNew) =>
    alone || !isNew("gone") ? undefined : "The followers are not notified: each waits for its own random timeout.",
  likewise: () => undefined,
  late: () => undefined,
  quiet: ({ leader }) => (leader === undefined ? undefined : `S${leader} still leads.`),
  "two-leaders": ({ old, leader }) =>
    `S${old} does not know about S${leader} and still considers itself the leader, but it cannot commit without a majority.`,
  "no-op": ({ leader, index, commits }, isNew) =>
    commits === undefined || index === 1 || !isNew("no-op")
      ? undefined
      : `S${leader} begins its term with an empty log entry (entry ${index}). Once a majority has this entry, all entries before it are committed, too.`,
  "not-up": ({ leader }) => `not up when S${leader} was elected`,
  "heard-another": ({ leader, other }) =>
    `cut off together with leader S${other}, and did not get S${leader}'s vote request`,
  "out-of-reach": ({ leader }) => `did not get S${leader}'s vote request`,
  deposed: () => "led before, until it learned of a higher term",
  "log-behind": ({ end, newest }) =>
    `older log (${end.term === newest.term ? `entry ${end.index} < ${newest.index}` : `term ${end.term} < ${newest.term}`}): a majority would refuse it`,
  "too-late": ({ leader, asked }) =>
    asked
      ? `asked for votes, but S${leader} already had a majority`
      : `its log was new enough, but S${leader} asked for votes first`,
  follows: ({ leader }) => `still in touch with S${leader}`,
  contrast: () => "ZooKeeper is different: the best candidate wins, not the first one.",
  "contrast-none": () => undefined,
  "pre-vote-today": ({ preVote }) =>
    preVote ? undefined : "etcd and others hold a pre-vote before each new term: --set raft.preVote=true",
  "left-out": () => undefined,
};

import { en as board } from "../../../../locales/en/board.ts";
import { pluralForm, sentence, shortServers } from "../../../../locales/en/grammar.ts";
import { parseSidList } from "../../../../trace/trackers/leadership-tracker.ts";
import type { ShortFactMessages } from "../../../api/presenter.ts";
import type { RaftFact } from "../../explain/facts.ts";
import { en as onBoard } from "./board.ts";

/** The English messages of Raft's short explanation. */
export const en: ShortFactMessages<RaftFact> = {
  ...onBoard.reasons,
  leads({ leader, term, votes, of, behind, split }) {
    const others = votes.filter((sid) => sid !== leader);
    if (others.length === 0) return `S${leader} leads: it is the only server with a vote.`;
    const why =
      split > 0
        ? `It was the first to ask in term ${term}; before that, the votes were split.`
        : "It was the first to ask with a log that is not older than theirs.";
    const earlier = behind.length > 0 ? ` ${shortServers(behind)} asked earlier, with an older log.` : "";
    return `S${leader} leads: ${shortServers(votes)} vote for it, ${votes.length} of ${of}. ${why}${earlier}`;
  },
  "leads-late": ({ leader, votes, of }) =>
    `S${leader} leads: ${shortServers(votes)} vote for it, ${votes.length} of ${of}. It had asked for these votes before they could reach it.`,
  "still-leads": ({ leader, term }) => `S${leader} still leads, in term ${term}: nobody won an election against it.`,
  "too-few": ({ up, of, need }) =>
    `Nobody leads: ${need} of ${of} votes are needed, and only ${up} server${pluralForm(up, " is", "s are")} up.`,
  step: ({ action }) =>
    sentence(
      Array.isArray(action["partition"])
        ? board.sides(action["partition"].map(parseSidList))
        : board.step(action, undefined),
    ),
  "leader-gone": ({ alone }, isNew) =>
    alone || !isNew("gone") ? undefined : "No follower is told: each waits until its own timeout, a random one, ends.",
  likewise: () => undefined,
  late: () => undefined,
  quiet: ({ leader }) => (leader === undefined ? undefined : `S${leader} still leads.`),
  "two-leaders": ({ old, leader }) =>
    `S${old} does not hear of S${leader} and still takes itself for the leader; without a majority it commits nothing.`,
  "no-op": ({ leader, index, commits }, isNew) =>
    commits === undefined || index === 1 || !isNew("no-op")
      ? undefined
      : `S${leader} begins its term with an empty entry, ${index}: when a majority has it, all entries before it are committed, too.`,
  "not-up": ({ leader }) => `not up when S${leader} was elected`,
  "heard-another": ({ leader, other }) => `cut off with leader S${other}, and did not hear S${leader} ask`,
  "out-of-reach": ({ leader }) => `did not hear S${leader} ask`,
  deposed: () => "led before, until it heard of a higher term",
  "log-behind": ({ end, newest }) =>
    `older log (${end.term === newest.term ? `entry ${end.index} < ${newest.index}` : `term ${end.term} < ${newest.term}`}): a majority would refuse it`,
  "too-late": ({ leader, asked }) =>
    asked ? `asked, but S${leader} had the votes` : `log new enough, but S${leader} asked first`,
  follows: ({ leader }) => `still in touch with S${leader}`,
  contrast: () => "ZooKeeper does it otherwise: there the best vote wins, not the first that asks.",
  "contrast-none": () => undefined,
  "pre-vote-today": ({ preVote }) =>
    preVote ? undefined : "etcd and others ask before they begin a term (pre-vote): --set raft.preVote=true",
  "left-out": () => undefined,
};

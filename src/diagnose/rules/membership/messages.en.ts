/** English messages of the membership rules. */

import { list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import { first, Servers, verb, withQuorumState } from "../../phrases/en/common.ts";
import { oneAtATime, restart } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";

const refusals = {
  off: "reconfiguration is switched off",
  auth: "who asked for it may not",
  few: "too few voting members would be left",
  groups: "with groups or weights members cannot be added or removed one by one",
  quorum: "too few of the new members are connected and up to date",
};

/** Returns whether the server is missing from its own list. */
const isRemoved = (sids: readonly number[], stranger: number) => sids.length === 1 && sids[0] === stranger;

export const messages: Messages<
  | "members-differ"
  | "members-disagree"
  | "no-vote"
  | "observer-counted"
  | "old-list"
  | "reconfig-refused"
  | "voter-left"
> = {
  "members-differ": {
    what: ({ ids, how, files, ports, renamed = [] }) => {
      const [one] = renamed;
      if (one && renamed.length === 1)
        return `${one.host} is server.${one.id} in ${list(files)}, and server.${one.other} elsewhere.`;
      if (how === "id")
        return `${list(renamed.map(({ host }) => host))} have other ids in ${list(files)} than elsewhere: ${list(renamed.map(({ id }) => String(id)))}, not ${list(renamed.map(({ other }) => String(other)))}.`;
      const lines = ids.length > 2 ? `The server lines of ${servers(ids)}` : list(ids.map((id) => `server.${id}`));
      if (how === "missing") return `${lines} ${pluralForm(ids, "is", "are")} missing in ${list(files)}.`;
      const other =
        how === "role"
          ? pluralForm(ids, "another role", "other roles")
          : ports
            ? "other ports"
            : pluralForm(ids, "another address", "other addresses");
      return `${lines} ${pluralForm(ids, "has", "have")} ${other} in ${list(files)}.`;
    },
    effect: ({ ids, how, standing }) => {
      if (standing)
        return withQuorumState(
          `The others call ${servers(standing.without)} where nobody listens, and hear nothing from ${pluralForm(standing.without, "it", "them")}`,
          standing,
        );
      if (how === "missing")
        return `Those servers ignore the votes of ${servers(ids)}, and count quorums of another ensemble.`;
      if (how === "id")
        return "A server ignores votes from an id that its own list does not have, and does not start when its own is missing there.";
      return how === "role"
        ? "The servers count quorums of different ensembles."
        : `Some servers may look for ${servers(ids)} in the wrong place.`;
    },
    cure: ({ sids, files, right, how, renamed = [] }) => {
      const [one] = renamed;
      if (how === "id")
        return one && right !== undefined
          ? `Write ${right} in ${list(files)}, as the others have it, and ${one.other} into the myid file of ${one.host} if it is not there; then restart the changed servers ${oneAtATime}.`
          : `Make the server lines equal in all files, write each server's number there into its myid file, and restart the changed servers ${oneAtATime}.`;
      return right === undefined
        ? "Make the server lines equal in all files."
        : `Write ${right} in ${list(files)}, as the others have it, and ${restart(sids)}; the others can stay up.`;
    },
  },
  "members-disagree": {
    what: ({ sids, stranger, how }) => {
      if (isRemoved(sids, stranger)) return `S${stranger} is no voting member by its own list of servers.`;
      const does = {
        sender: "hear votes from",
        vote: "hear votes for",
        target: "are to send to",
        leader: "were to follow",
      }[how];
      const one = {
        sender: "hears votes from",
        vote: "hears votes for",
        target: "is to send to",
        leader: "was to follow",
      }[how];
      return `${Servers(sids)} ${verb(sids, one, does)} S${stranger}, which ${verb(sids, "it does", "they do")} not take for a ${how === "target" || how === "leader" ? "server" : "voting member"}.`;
    },
    effect: ({ sids, stranger }) =>
      isRemoved(sids, stranger)
        ? "It can elect nobody, not even itself."
        : `Its votes do not count, and the servers count quorums of different ensembles; S${stranger} may be left out, or two leaders be possible.`,
    cure: ({ sids, stranger }) =>
      isRemoved(sids, stranger)
        ? `If a reconfiguration removed S${stranger} on purpose, stop S${stranger}. Otherwise add S${stranger} again (reconfig -add in zkCli.sh, at a server that serves), or correct server.${stranger} in its configuration, the dynamic file too, and restart S${stranger}.`
        : `Make the server lines equal on all, ${servers(sids)} first, and restart the servers ${oneAtATime}.`,
  },
  "no-vote": {
    what: ({ sids, leader, observes }) =>
      `${first(sids)} ${observes ? "observes" : "follows"} S${leader} without a vote: it is not on the list of members.`,
    effect: ({ sids }) => `S${sids[0]} serves clients, and counts neither in elections nor towards a quorum.`,
    cure: ({ sids, isStatic }) =>
      isStatic
        ? `If S${sids[0]} is to vote, write server.${sids[0]} into the zoo.cfg of all servers, and restart the servers ${oneAtATime}.`
        : `If S${sids[0]} was removed, stop S${sids[0]}. To give S${sids[0]} a vote, use reconfig -add in zkCli.sh.`,
  },
  "observer-counted": {
    what: ({ sids, leader }) => `${first(sids)} is an observer, and S${leader} takes it for a voting member.`,
    effect: ({ sids }) =>
      `Writes need a quorum in which S${sids[0]} is counted, and it acknowledges none: they stop when fewer servers fail.`,
    cure: ({ sids }) =>
      `Write :observer at the end of server.${sids[0]} on all servers, and restart the servers ${oneAtATime}; or let it vote: take that from its own line, and peerType=observer from its zoo.cfg.`,
  },
  "old-list": {
    what: ({ sids, strangers, how }) =>
      how === "unread"
        ? `${servers(sids)} still ${pluralForm(sids, "runs", "run")} with an old list of members: ${pluralForm(sids, "it calls", "they call")} ${servers(strangers)}, which ${pluralForm(strangers, "is", "are")} in no zoo.cfg any more.`
        : `${servers(sids)} ${pluralForm(sids, "calls", "call")} ${servers(strangers)}, which ${pluralForm(strangers, "is", "are")} in no zoo.cfg: the others have handed on an old list of members.`,
    effect: ({ sids, strangers, isLed }) =>
      isLed
        ? `${servers(strangers)} still ${pluralForm(strangers, "counts", "count")} as down, so that fewer others may fail.`
        : `${pluralForm(sids, "It counts", "They count")} ${servers(strangers)} as down, so that a quorum takes more of the others, and ${pluralForm(sids, "hears", "hear")} nobody who is new.`,
    cure: ({ sids, strangers, how }) =>
      how === "unread"
        ? `To load the new zoo.cfg, ${restart(sids)}. The data stay as they are.`
        : how === "dynamic"
          ? `Remove ${servers(strangers)} in zkCli.sh on a member: reconfig -remove ${strangers.join(",")}. With reconfigEnabled=true a change of zoo.cfg alone does not do that.`
          : "Upgrade all servers to 3.5.9, 3.6.2 or later, one after the other, the leader last: before that they keep the old list through restarts (ZOOKEEPER-3829). No data and no host name need be changed.",
  },
  "reconfig-refused": {
    what: ({ why, joins, sids }) =>
      joins
        ? `${first(sids)} does not start: the change of members that is to add it is refused, as ${refusals[why]}.`
        : `A change of members was refused: ${refusals[why]}.`,
    effect: ({ why, joins, waiting = [] }) =>
      joins
        ? `It ends again and again.${waiting.length === 0 ? "" : ` ${servers(waiting)} ${pluralForm(waiting, "looks", "look")} for a leader meanwhile and ${pluralForm(waiting, "is", "are")} no quorum: nobody is served, and it does not mend itself.`}`
        : `The members stay as they were${why === "few" ? "" : ": a server that was to join does not vote"}.`,
    cure: ({ why, joins }) =>
      joins && why === "quorum"
        ? "Bring up a quorum without that step: start the servers that are away with their old data and the old list of members, or update the operator whose script asks for the change. Keep all data. From then on delete one pod at a time, and wait until it is ready."
        : {
            off: `Set reconfigEnabled=true on all servers, or change the server lines on all servers. Then restart the servers ${oneAtATime}.`,
            few: "Leave two voting members at least; with standaloneEnabled=false one is enough.",
            groups: "Give the whole new list: reconfig -members, or -file, in zkCli.sh.",
            auth: "Ask as the super user (zookeeper.DigestAuthenticationProvider.superDigest), or give that user the rights to /zookeeper/config.",
            quorum:
              "See first why the other members are not up: a change needs a quorum of the old ones and of the new ones. Take out who is gone for good, while a quorum still runs: reconfig -remove ID. Let the servers that join start as observers, and add them one by one.",
          }[why],
  },
  "voter-left": {
    what: ({ sids }) => `Leader S${sids[0]} gave up, because servers that had voted for it were LOOKING again.`,
    effect: () => "Another election follows.",
    cure: () => "See why those servers changed their mind: lost connections, or restarts.",
  },
};

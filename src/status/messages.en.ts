/** A `name` is a server name such as "S3", or an address if the sid is unknown. */
import { duration, list, plural, pluralForm } from "../messages/grammar.en.ts";
import type { Doubt, QuorumStatus, ResponseError } from "./json-types.ts";

type Names = readonly string[];

const connectErrors: Readonly<Record<string, string>> = {
  ECONNREFUSED: "connection refused",
  ETIMEDOUT: "no connection within the timeout",
  ENOTFOUND: "unknown host",
  EAI_AGAIN: "the host name could not be resolved",
};

const errors: Record<ResponseError["kind"], (detail: string) => string> = {
  connect: (code) => `${connectErrors[code] ?? `cannot connect (${code})`}.`,
  silent: () => "connected, but no answer within the timeout. The process may be paused or overloaded.",
  closed: () => "the connection was closed without an answer.",
  incomplete: () => "only a part of the server's answer arrived.",
  "too-long": () => "the server's answer is longer than the limit of 1 MiB.",
  tls: (code) => `the TLS handshake failed (${code}). Check the port, --ca, --cert and --key.`,
  malformed: (start) =>
    `the server's answer is not a ZooKeeper status${start ? `; it starts with "${start}"` : ""}. Check the port.`,
  http: (status) => `HTTP status ${status}.${status.startsWith("3") ? " Redirects are not followed." : ""}`,
  refused: () => "the srvr command is not in 4lw.commands.whitelist.",
};

const doubts: Record<Doubt, string> = {
  writes: "Writes may be in progress, so the reported zxids may already be out of date.",
  sids: "The server ids (sids) are not known.",
  members: "The ensemble may have more members than you listed.",
  "not-asked":
    "Some voters were not queried, because you did not pass their addresses. They may be down or have older data.",
  "not-serving":
    "Some voters were not seen serving clients. The prediction of the next leader leaves them out, but they may still vote.",
  unsynced: "Not every follower is synchronized with the leader.",
};

const assumptions = {
  members: "If you listed all members, ",
  majority: "If a quorum is a simple majority, ",
};

export const texts = {
  columns: { sid: "sid", state: "state", zxid: "zxid", address: "address" },
  space: " ",

  leader: (name: string, epoch: number) => `${name} is the leader (epoch ${epoch}).`,
  noLeader: "No server reports that it is the leader.",
  severalLeaders: (names: Names) => `${list(names)} each claim to be the leader.`,
  standalone: (name: string) => `${name} runs standalone, so there is no election.`,
  nothingRead: "No server reported its state.",
  serving: (serving: number, given: number): string => {
    if (given === 1) return "";
    return serving === given
      ? `All ${given} servers are serving.`
      : `${serving} of ${given} servers ${pluralForm(serving, "reports that it is", "report that they are")} serving.`;
  },

  error: (names: Names, { kind, detail }: ResponseError) => `${list(names)}: ${errors[kind](detail ?? "")}`,
  notServing: (names: Names) =>
    `${list(names)}: running, but not serving. This happens during an election or without a quorum.`,
  readOnly: (names: Names) => `${list(names)}: not part of a quorum, and serving only read-only clients.`,

  quorum: ({ voters, serving, mayFail, assumes }: QuorumStatus): string => {
    if (serving === null) return `There are ${voters} voters. How many of them are serving is not known.`;
    const count = `${serving} of ${plural(voters, "voter")} ${pluralForm(serving, "is", "are")}`;
    if (mayFail === null)
      return `${count} known to be serving. zk-elect could not confirm that the ensemble has a quorum.`;
    const ensemble = assumes ? `${assumptions[assumes]}the ensemble` : "The ensemble";
    return mayFail === 0
      ? `${count} serving. ${ensemble} cannot tolerate the failure of a voter now.`
      : `${count} serving. ${ensemble} can now tolerate the failure of ${plural(mayFail, "voter")}.`;
  },
  elected: (leader: string, next: string, by: "zxid" | "sid", isDoubtful: boolean) =>
    `If ${leader} crashes now, ${next} ${isDoubtful ? "may" : "should"} be elected: ${by === "zxid" ? "it has the highest zxid" : "the zxids are equal, and it has the highest sid"}.`,
  tie: (leader: string, names: Names) =>
    `If ${leader} crashes now, one of these servers wins: ${list(names)}. Their zxids are equal, so the server with the highest sid wins.`,
  noQuorum: (leader: string) => `If ${leader} crashes now, no quorum is left to elect a leader.`,
  noPrediction: "The next leader cannot be predicted.",
  uncertain: "This is uncertain.",
  doubts,

  severalLeadersHint:
    "An old leader steps down within the syncLimit timeout. If there are still several leaders after that, you listed servers of different ensembles, or listed one server twice.",
  notInEnsemble: (names: Names) =>
    `${list(names)}: standalone, so not part of an ensemble. Check the server.N lines in zoo.cfg.`,
  otherLeader: (names: Names) =>
    `${list(names)}: following a different leader than the one in this report, or already in a later epoch. Either the leader has just changed, or the servers belong to different ensembles.`,
  membersDiffer: "The servers list different voters. Compare their configurations with zk-elect diagnose.",
  membersMismatch:
    "The servers' answers do not match the member list. Check that the addresses and zoo.cfg belong to one ensemble.",
  duplicateSid: (addresses: Names) =>
    `The servers at ${list(addresses)} ${addresses.length === 2 ? "have the same id" : "do not all have different ids"}. Either you listed a server twice, or two myid files contain the same id.`,
  followersMissing: (synced: number, followers: number) =>
    `The leader counts only ${synced} of its ${plural(followers, "follower")} as synchronized.`,
  leaderNotSeen: (sid: number | null) =>
    `zk-elect found no leader, although some servers still follow ${sid === null ? "one" : `S${sid}`}. You may not have listed the leader's address. If you did, the leader did not answer or has just failed.`,
  notAsked: (count: number) =>
    `${plural(count, "member was", "members were")} not asked. zk-elect contacts only the addresses that you pass.`,
  noSids: (refused: boolean): string =>
    refused
      ? "To see the server ids, run status with a zoo.cfg or the AdminServer URLs. Or allow the conf command in the servers' 4lw.commands.whitelist."
      : "Some servers did not report their sid. To see the sids, run status with a zoo.cfg.",
  newEpoch:
    "Nothing has been written in this epoch yet, so a lower zxid does not mean that a server is missing writes.",
  partitionDelay: (ms: number | null) =>
    `A network partition takes about ${ms === null ? "one syncLimit timeout" : `${duration(ms)} (syncLimit)`} to show in this report.`,
  maybeTls: "The port may require TLS. If so, use --tls or an https URL.",

  watching: (intervalMs: number) => `Checking every ${duration(intervalMs)}. Press Ctrl-C to stop.`,
  /** `min` and `max` are in seconds, and `max` is null if it is unknown. */
  gap: (min: number, max: number | null): string => {
    if (max === null) return min > 0 ? `No leader was seen for at least ${min} s.` : "";
    return min > 0 ? `No leader was seen for ${min} to ${max} s.` : `The leader change took at most ${max} s.`;
  },

  yaml: {
    numbered:
      "The server ids (sids) are not known, so the servers are numbered in the given order. On a tie of zxids, the real ensemble may elect a different server.",
    assumedSid: "sid assumed",
    assumedZxid: "zxid assumed",
    impossible:
      "cannot export the ensemble as a scenario: there must be exactly one leader, and the state of every member must be known. To see what the servers reported, run status without --format",
  },
};

export type StatusMessages = typeof texts;

/** English messages of `status`. A `name` is "S3" if the server's sid is known, and otherwise its address. */
import { duration, list, plural, pluralForm } from "../../../locales/en/grammar.ts";
import type { Doubt, QuorumStatus, ResponseError } from "../../status-json-types.ts";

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
  incomplete: () => "the answer did not end, and was cut off.",
  "too-long": () => "the answer is longer than 1 MiB, and was cut off.",
  tls: (code) => `the TLS handshake failed (${code}). Check the port, --ca, --cert and --key.`,
  malformed: (start) =>
    `the answer is not a ZooKeeper status${start ? `; it starts with "${start}"` : ""}. Check the port.`,
  http: (status) => `HTTP status ${status}.${status.startsWith("3") ? " Redirects are not followed." : ""}`,
  refused: () => "srvr is not in 4lw.commands.whitelist.",
};

const doubts: Record<Doubt, string> = {
  writes: "Writes may be in progress, so the servers may vote with newer zxids.",
  sids: "The sids are not known.",
  members: "There may be more members than were given.",
  "not-asked": "Some voters were not asked, and may be down or behind.",
  "not-serving": "A voter that was not seen serving counts as down, but it may still vote.",
  unsynced: "Not every follower is synchronized with the leader.",
};

const assumptions = { members: "If these are all the members, ", majority: "With a majority quorum, " };

export const texts = {
  columns: { sid: "sid", state: "state", zxid: "zxid", address: "address" },
  /** The separator between two sentences. */
  space: " ",

  leader: (name: string, epoch: number) => `${name} is the leader (epoch ${epoch}).`,
  noLeader: "No server answers as the leader.",
  severalLeaders: (names: Names) => `${list(names)} each answer as the leader.`,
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
    const count = `${serving} of ${plural(voters, "voter")}`;
    if (mayFail === null)
      return `${count} ${pluralForm(serving, "is", "are")} known to be serving. A quorum could not be confirmed.`;
    const spare = mayFail === 0 ? "no more voters may fail" : `${plural(mayFail, "more voter")} may fail`;
    return `${assumes ? assumptions[assumes] + spare : spare.replace(/^no/, "No")} (${count} serving).`;
  },
  elected: (leader: string, next: string, by: "zxid" | "sid", isDoubtful: boolean) =>
    `If ${leader} crashes now, ${next} ${isDoubtful ? "may" : "should"} be elected: ${by === "zxid" ? "it has the highest zxid" : "same zxid, highest sid"}.`,
  tie: (leader: string, names: Names) =>
    `If ${leader} crashes now, the highest sid decides between ${list(names)}, which have the same zxid.`,
  noQuorum: (leader: string) => `If ${leader} crashes now, no quorum is left to elect a leader.`,
  noPrediction: "The next leader cannot be predicted.",
  uncertain: "This is uncertain.",
  doubts,

  severalLeadersHint:
    "An old leader steps down within syncLimit ticks. If this lasts, the addresses belong to different ensembles, or to the same server.",
  notInEnsemble: (names: Names) =>
    `${list(names)}: standalone, so not part of an ensemble. Check the server.N lines in zoo.cfg.`,
  otherLeader: (names: Names) =>
    `${list(names)}: following another leader or a later epoch. The leader has just changed, or these are different ensembles.`,
  membersDiffer: "The servers list different voters. Compare their configurations with zk-elect diagnose.",
  membersMismatch:
    "The answers do not fit the member list. Check that the addresses and zoo.cfg belong to one ensemble.",
  duplicateSid: (addresses: Names) =>
    `${list(addresses)} repeat a sid. Either a server was given twice, or two servers have the same myid.`,
  followersMissing: (synced: number, followers: number) =>
    `The leader counts only ${synced} of its ${plural(followers, "follower")} as synchronized.`,
  leaderNotSeen: (sid: number | null) =>
    `The servers still report a leader${sid === null ? "" : `, S${sid}`}. It was not given, did not answer, or has just failed.`,
  notAsked: (count: number) =>
    `${plural(count, "member was", "members were")} not asked. Only the given addresses are contacted.`,
  noSids: (refused: boolean): string =>
    refused
      ? "To see the sids, add conf to 4lw.commands.whitelist, or give a zoo.cfg or the AdminServer URLs."
      : "Some servers did not report their sid. To see the sids, give a zoo.cfg.",
  newEpoch: "Nothing was written in this epoch yet, so a lower zxid does not mean lag.",
  partitionDelay: (ms: number | null) =>
    `A network partition shows here only after about ${ms === null ? "syncLimit ticks" : `${duration(ms)} (syncLimit)`}.`,
  maybeTls: "A TLS port does not answer a plain request. If this is one, use --tls or https.",

  watching: (intervalMs: number) => `Checking every ${duration(intervalMs)}. Press Ctrl-C to stop.`,
  /** Describes the time without a leader. Both bounds are in seconds. */
  gap: (min: number, max: number | null): string => {
    if (max === null) return min > 0 ? `No leader was seen for at least ${min} s.` : "";
    return min > 0 ? `No leader was seen for ${min} to ${max} s.` : `The change took at most ${max} s.`;
  },

  yaml: {
    numbered: "The sids are not known, so the servers are numbered in the given order. A tie may end differently.",
    assumedSid: "sid assumed",
    assumedZxid: "zxid assumed",
    impossible:
      "cannot write a scenario: it needs one leader and the state of each member; run status without --format",
  },
};

export type StatusMessages = typeof texts;

/** A `name` is a server name such as "S3", or an address if the sid is unknown. */
import { duration, list, plural, pluralForm } from "../../core/messages/grammar.en.ts";
import type { Doubt, QuorumStatus, ResponseError, StopAnswer, StopDoubt } from "./json-types.ts";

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
  closed: () =>
    "the connection was closed without an answer. This machine may have reached the server's maxClientCnxns limit.",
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
  majority: "Weights are not visible, so a simple majority is assumed.",
  "silent-voter": "A server that did not report its role is counted as a voter.",
  aliases: "Two addresses may be the same server.",
  "lines-differ": "The servers' server.N lines differ, so some servers may not reach a new leader.",
  lists: "Some voters did not show their member list, which may differ from the others.",
  "zoo-cfg": "This assumes that every server uses a zoo.cfg that you passed.",
  "files-differ": "Some voters may use another member list from the files that you passed.",
  "non-voter-weight":
    "A group gives weight to a server that does not vote, so a quorum may need more voters than it seems.",
};

const showMembers = "Pass the servers' zoo.cfg, or allow conf in 4lw.commands.whitelist and pass the client ports.";

const listRemedies = (program: string): Partial<Record<StopDoubt, string>> => ({
  sids: "Name the servers by their sids, and allow conf in 4lw.commands.whitelist on every server.",
  members: showMembers,
  majority: showMembers,
  lists: showMembers,
  "not-asked": "Pass the address of every member.",
  "not-serving":
    "Wait until they serve. If they are down, allow mntr in 4lw.commands.whitelist, so that the leader can confirm it.",
  unsynced: "Wait until the leader counts every follower.",
  "lines-differ": `Give every server the same lines; ${program} diagnose compares their zoo.cfg files.`,
  "non-voter-weight": "Remove the observers and former members from the group.N and weight.N lines.",
  "no-leader": "Pass the address of every member, or wait until the election is over.",
  conflict: "Solve the problem above first.",
});

const ifStopped = (names: Names) => `${list(names)} ${pluralForm(names, "stops", "stop")} now`;

const assumptions = {
  members: "If you listed all members, ",
  majority: "If a quorum is a simple majority, ",
};

const reasons = {
  zxid: "it has the highest zxid",
  sid: "the zxids are equal, and it has the highest sid",
  lists: "it wins a simulation in which each server uses its own member list",
};

export const messages = (program: string) => ({
  columns: { sid: "sid", state: "state", zxid: "zxid", address: "address" },
  space: " ",

  leader: (name: string, epoch: number | null) => `${name} is the leader${epoch === null ? "" : ` (epoch ${epoch})`}.`,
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
  tls: {
    unknownCa: (names: Names, code: string) =>
      `${list(names)}: the CA of the server's certificate is unknown (${code}). Pass the CA's certificate with --ca.`,
    clientCertificate: (names: Names, code: string) =>
      `${list(names)}: the server wants a client certificate that it trusts (${code}). Pass one with --cert and --key.`,
  },
  adminServerOff:
    "The AdminServer is off by default since ZooKeeper 3.10. If the server is running, pass its client port instead, or set admin.enableServer=true in zoo.cfg and restart the server.",
  isScenario: (name: string, command: string) =>
    `${name} is not a known host, but it is a built-in scenario. To see its election, run: ${command}`,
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
  countedByLeader: "That is the leader's count, which may include a follower that is paused or still synchronizing.",
  elected: (leader: string, next: string, by: keyof typeof reasons, isDoubtful: boolean) =>
    `If ${leader} crashes now, ${next} ${isDoubtful ? "may" : "should"} be elected: ${reasons[by]}.`,
  tie: (leader: string, names: Names) =>
    `If ${leader} crashes now, one of these servers wins: ${list(names)}. Their zxids are equal, so the server with the highest sid wins.`,
  noQuorum: (leader: string) => `If ${leader} crashes now, no quorum is left to elect a leader.`,
  noWinner: (leader: string) =>
    `If ${leader} crashes now, no server is expected to get a majority of its own member list, so no leader is elected.`,
  noPrediction: "The next leader cannot be predicted.",
  uncertain: "This is uncertain.",
  doubts,

  stop: {
    noElection: (names: Names) => `If ${ifStopped(names)}, the ensemble keeps serving, without an election.`,
    election: (names: Names) =>
      `If ${ifStopped(names)}, the ensemble keeps serving after an election. Clients must reconnect.`,
    outage: (names: Names) => `If ${ifStopped(names)}, the ensemble stops serving: no quorum is left.`,
    notServing: "The ensemble is not serving now, so do not stop a server.",
    unknown: (names: Names) => `zk-elect cannot tell whether the ensemble keeps serving if ${ifStopped(names)}.`,
    missing: (voters: NonNullable<StopAnswer["missing"]>) =>
      `Not seen serving: ${list(voters.map(({ sid, host }) => (host === null ? `S${sid}` : `S${sid} (${host})`)))}.`,
    filesDiffer: (files: Names) =>
      `The answer may be different for servers that use ${list(files)}. Allow conf in 4lw.commands.whitelist on every voter, or leave out a file that no running server uses.`,
    doubts: {
      "not-asked": "Some voters were not asked, and only those that answer count.",
      "not-serving": "Some voters were not seen serving clients, but they may still vote.",
      "no-leader": "No leader was found.",
      conflict: "The servers' answers contradict each other.",
      keeper: "--without supports only ZooKeeper.",
    },
    remedies: listRemedies(program),
  },
  waiting: (seconds: number, obstacle: string) => `Waiting for up to ${seconds} s. ${obstacle}`,
  notWaiting: {
    data: "Not waiting, because the servers have different znodes. The next write would hide that, and not repair it.",
    setup: "Not waiting, because the answer depends on the arguments or on the servers' configuration.",
  },

  severalLeadersHint:
    "An old leader steps down within the syncLimit timeout. If there are still several leaders after that, their member lists differ, or you listed servers of different ensembles, or one server twice.",
  notInEnsemble: (names: Names) =>
    `${list(names)}: standalone, so not part of an ensemble. Check the server.N lines in zoo.cfg.`,
  otherLeader: (names: Names) =>
    `${list(names)}: following a different leader than the one in this report, or already in a later epoch. Either the leader has just changed, or the servers belong to different ensembles.`,
  membersDiffer: `The servers list different voters, groups or weights. Compare their configurations with ${program} diagnose.`,
  twoLeaders: (areAllowed: boolean): string =>
    areAllowed
      ? "These lists allow two leaders, because two majorities can have no server in common. Acknowledged writes can then be lost."
      : "The lists of the running voters do not allow two leaders, because any two majorities share a server.",
  differentEnsembles: (addresses: Names) =>
    `${list(addresses)} belong to different ensembles: their members have no host in common. Pass the servers of one ensemble.`,
  keeperAndZooKeeper: (addresses: Names) =>
    `${list(addresses)} belong to different ensembles: only the first is a ClickHouse Keeper.`,
  linesDiffer: (sid: number, names: Names, lines: readonly (string | null)[]) =>
    `The servers disagree about server.${sid}: ${list(names.map((name, index) => `${name} has ${lines[index] ?? "no such line"}`))}.`,
  sameServer: (addresses: Names) => `${list(addresses)} are the same server, which is counted once.`,
  keeper: "ClickHouse Keeper elects its leader with Raft, so zk-elect predicts nothing.",
  membersMismatch:
    "The servers' answers do not match the member list. Check that the addresses and zoo.cfg belong to one ensemble.",
  duplicateSid: (addresses: Names) =>
    `The servers at ${list(addresses)} ${addresses.length === 2 ? "have the same id" : "do not all have different ids"}. Either you listed a server twice, or two myid files contain the same id.`,
  followersMissing: (synced: number, followers: number) =>
    `The leader counts only ${synced} of its ${plural(followers, "follower")} as synchronized.`,
  znodesDiffer: (names: Names, nodes: number, usual: number, zxid: string) =>
    `${list(names)} ${pluralForm(names, "has", "have")} ${plural(nodes, "znode")}, but another server has ${usual} at the same zxid (${zxid}). Clients can read different data. For a fix, save each server's srvr output, and pass the files to ${program} diagnose.`,
  leaderNotSeen: (sid: number | null) =>
    `zk-elect found no leader, although some servers still follow ${sid === null ? "one" : `S${sid}`}. You may not have listed the leader's address. If you did, the leader did not answer or has just failed.`,
  leaderServesNo: "Or the leader runs with leaderServes=no: its client port then always says that it is not serving.",
  filesDiffer: (files: Names) => `Some voters may use the different member list in ${list(files)}.`,
  skipped: (sid: number, file: string) =>
    `S${sid} was skipped, because its line in ${file} has a wildcard host such as 0.0.0.0. Also pass the zoo.cfg of another server. If S${sid} allows conf, its host:port is enough.`,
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
});

export type StatusMessages = ReturnType<typeof messages>;

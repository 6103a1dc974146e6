import { anyServer, list, pluralForm, servers } from "./grammar.ts";

/** A zxid `epoch:counter` whose epoch is the sid of its server. */
interface ZxidPair {
  readonly text: string;
  readonly sid: string;
  readonly counter: string;
}

/** What the program says of its own accord, in English. The other languages have the same keys. */
export const en = {
  /** What a command that is suggested shows, below an election. */
  next: {
    why: (leader: number | null, rival: number | undefined) =>
      leader === null
        ? "why there is no leader"
        : `why S${leader}${rival === undefined ? "" : `, and why not S${rival}`}`,
    messages: (votes: boolean) => `every ${votes ? "vote" : "message"} that was sent`,
    fromFlags: "the same scenario as flags",
    whyNot: (sid: number) => `what S${sid} lacked`,
    whatIf: (sid: number) => `if S${sid} were up`,
    full: "every comparison",
    term: "look up a term, such as recvset",
    picture: "show the votes as a table",
  },
  /** After a trace of logs on a terminal. */
  /** Below the first row of a board that is shown row by row. */
  play: "(Enter: next row; a number: back to that row; q: stop)\n",
  afterTrace: `
  zk-elect explain …       explain the result
  zk-elect trace … --list  list all elections in the logs
  zk-elect diagnose …      find problems and their fixes
  zk-elect trace … --json  print the trace for other programs
`,
  /** Of a description: what its protocol, or each of several, does not look at. */
  ignored: (protocols: readonly string[], what: readonly string[]) =>
    `note: ${list(protocols)} ${pluralForm(protocols, "ignores", "ignore")} ${what.join(", ")}`,
  /** Settings of a zoo.cfg. */
  unsimulated: (settings: readonly string[]) =>
    `note: ${list(settings)} ${pluralForm(settings, "is", "are")} ignored: ${pluralForm(settings, "this feature is", "these features are")} not simulated`,
  /** Columns of a table of servers, or fields of these, in quotes. */
  unread: (columns: readonly string[]) => `note: ${list(columns)} ${pluralForm(columns, "is", "are")} ignored`,
  /** Sentences, and the command or the flags that say the same. */
  toldAs: (command: string) => `note: read as: ${command}`,
  /** Votes of three numbers, where nothing says what these are. */
  votesAs: (vote: string, order: string) =>
    `note: ${vote} is read as ${order}; to use another order, write the field names above the votes`,
  /** Servers with letters in place of numbers, and the numbers that these have in the alphabet. */
  lettered: (names: readonly string[], sids: readonly string[]) =>
    `note: ${list(names)} ${pluralForm(names, "is", "are")} ${list(sids.map((sid) => `S${sid}`))} here; on a tie, the highest number wins`,
  /** Above the first of the built-in scenarios. */
  beginWith: "Start here:",
  /** Servers whose zxid a description leaves open. */
  assumedZxid: (sids: readonly number[], zxid: string) => {
    const names = list(sids.map((sid) => `S${sid}`));
    return `note: the last write (zxid) of ${names} is not given; assuming ${zxid}, the highest of the others`;
  },
  /** QuorumPeerConfig. */
  observersAlone: (sid: number) =>
    `note: a real S${sid} would not start: observers with only one participant are an invalid configuration unless standaloneEnabled=false`,
  /** A leader that lacks what its followers have. */
  aheadOfLeader: (sids: readonly number[], leader: number, by: "epoch" | "zxid") =>
    `note: ${list(sids.map((sid) => `S${sid}`))} ${pluralForm(sids, "has", "have")} ${by === "epoch" ? "a newer epoch" : "newer writes"} than leader S${leader}: this cannot happen in a real ensemble, because followers get all their data from the leader`,
  /** A table that may leave out servers which are down. */
  leftOut: (sids: readonly number[], of: number) =>
    `note: the table has ${sids.length} servers, which are assumed to be the whole ensemble; if there are ${of} and the others are down, add --servers ${of} --start ${sids.join("+")}`,
  /** `--server` without anything to simulate. */
  serverOfExample: (sids: readonly number[]) =>
    `note: --server ${sids.join(",")} shows ${list(sids.map((sid) => `S${sid}`))} in the default example; to define your own ensemble, use --servers`,
  /** Who started the program left standard input open. */
  silentPipe: (seconds: number) =>
    `note: no data on standard input after ${seconds} s, so it is ignored; pass - to wait for it`,
  /** A number that looks like one of ZooKeeper's files has it in its name. */
  bareHex: (zxid: string) =>
    `note: the zxid ${zxid} is read as decimal; if it is hexadecimal, as in log file names, write 0x${zxid}`,
  /** A step that starts all servers. */
  startsTogether: (sids: readonly number[]) =>
    `note: a single start step starts the servers together; to start them in turn, use one step per server or --start ${sids.join(",")}`,
  /** Servers that Kubernetes starts, as `PodOrder` tells them apart. */
  pods: {
    inOrder: (sids: readonly number[]) =>
      `note: the pods start one after another (podManagementPolicy: OrderedReady) and are assumed to become ready without a leader; to start them together, use --start ${sids.join("+")}`,
    firstAlone: (sids: readonly number[]) =>
      `note: only S${sids[0]} starts: the others wait until it is ready (podManagementPolicy: OrderedReady), and its probe requires a leader, which needs a quorum; podManagementPolicy: Parallel starts them together, as --start ${sids.join("+")} does here`,
    joining: (sids: readonly number[]) =>
      `note: the operator starts S${sids[0]} as a one-server ensemble, and the others join it; to start them together, use --start ${sids.join("+")}`,
  },
  /** Servers that a manifest has in its lists, and does not start. */
  off: (sids: readonly number[]) =>
    `note: ${servers(sids)} ${pluralForm(sids, "is", "are")} in the list of servers, but the file starts no container for ${pluralForm(sids, "it", "them")}`,
  /** The same where it may be started by another file. */
  elsewhere: (sids: readonly number[], others: readonly number[]) =>
    `note: the file has no container for ${anyServer(sids)}, so ${pluralForm(sids, "it is", "they are")} assumed to run elsewhere; if not, use --start ${others.join("+")}`,
  /** Every zxid is `sid:number`. */
  sidsAsEpochs: ({ text, sid, counter }: ZxidPair, counters: readonly string[]) =>
    `note: ${text} is read as write ${counter} of epoch ${sid}; if it means S${sid} with zxid ${counter}, use --zxid ${counters.join(",")}`,
  /** Lines were taken out of a trace, as by grep. */
  gap: (sid: number, line: number) =>
    `note: lines are missing from the trace before line ${line}, where S${sid} changed; the output may be wrong`,
  votesMissing: (votes: number, of: number) =>
    `note: lines are missing from the trace, which has ${votes} of ${of} received votes; the output may be wrong`,
  /** A trace is cut short, and its scenario is run again for another outcome. */
  runAgain: (line: number) => `the trace is cut after line ${line}; running the scenario from its header again`,
};

/** What a language must provide. */
export type NoticeMessages = typeof en;

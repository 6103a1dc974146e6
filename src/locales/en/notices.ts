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
      leader === null ? "why nobody leads" : `why S${leader}${rival === undefined ? "" : `, and why not S${rival}`}`,
    messages: (votes: boolean) => `every ${votes ? "vote" : "message"} that was sent`,
    fromFlags: "the same from flags, to change",
    whyNot: (sid: number) => `what S${sid} lacked`,
    whatIf: (sid: number) => `if S${sid} were up`,
    full: "every comparison",
    term: "what a word means, such as recvset",
    picture: "the same as a picture",
  },
  /** After a trace of logs on a terminal. */
  /** Below the first row of a board that is shown row by row. */
  play: "(Enter: next row; a number: back to that row; q: stop)\n",
  afterTrace: `
  zk-elect explain …       why it ended so, in words
  zk-elect trace … --list  all the elections in the logs
  zk-elect diagnose …      what is wrong, and the cure
  zk-elect trace … --json  the trace, for other programs
`,
  /** Of a description: what its protocol, or each of several, does not look at. */
  ignored: (protocols: readonly string[], what: readonly string[]) =>
    `note: ${list(protocols)} ${pluralForm(protocols, "has", "have")} no use for ${what.join(", ")}`,
  /** Settings of a zoo.cfg. */
  unsimulated: (settings: readonly string[]) =>
    `note: ${list(settings)} ${pluralForm(settings, "is", "are")} ignored: what ${pluralForm(settings, "it turns", "they turn")} on is not simulated`,
  /** Columns of a table of servers, or fields of these, in quotes. */
  unread: (columns: readonly string[]) => `note: ${list(columns)} ${pluralForm(columns, "is", "are")} not read`,
  /** Sentences, and the command or the flags that say the same. */
  toldAs: (command: string) => `note: read as: ${command}`,
  /** Votes of three numbers, where nothing says what these are. */
  votesAs: (vote: string, order: string) =>
    `note: ${vote} is read as ${order}; if it is otherwise, write the names above the votes in their order`,
  /** Servers with letters in place of numbers, and the numbers that these have in the alphabet. */
  lettered: (names: readonly string[], sids: readonly string[]) =>
    `note: ${list(names)} ${pluralForm(names, "is", "are")} ${list(sids.map((sid) => `S${sid}`))} here; of equal votes the larger number wins`,
  /** Above the first of the built-in scenarios. */
  beginWith: "To begin with:",
  /** Servers whose zxid a description leaves open. */
  assumedZxid: (sids: readonly number[], zxid: string) => {
    const names = list(sids.map((sid) => `S${sid}`));
    return `note: the last write (zxid) of ${names} is not given; taken as ${zxid}, the highest of the others`;
  },
  /** QuorumPeerConfig. */
  observersAlone: (sid: number) =>
    `note: a real S${sid} does not start like this: observers beside a single participant are an invalid configuration, unless standaloneEnabled=false`,
  /** A leader that lacks what its followers have. */
  aheadOfLeader: (sids: readonly number[], leader: number, by: "epoch" | "zxid") =>
    `note: ${list(sids.map((sid) => `S${sid}`))} ${pluralForm(sids, "has", "have")} ${by === "epoch" ? "a newer epoch" : "newer writes"} than leader S${leader}: no running ensemble comes to this, since followers have all from their leader`,
  /** A table that may leave out servers which are down. */
  leftOut: (sids: readonly number[], of: number) =>
    `note: the table has ${sids.length} servers, taken as the whole ensemble; if there are ${of}, and the others are down, add --servers ${of} --start ${sids.join("+")}`,
  /** `--server` without anything to simulate. */
  serverOfExample: (sids: readonly number[]) =>
    `note: --server ${sids.join(",")} shows ${list(sids.map((sid) => `S${sid}`))} of an example; an ensemble of your own begins with --servers`,
  /** Who started the program left standard input open. */
  silentPipe: (seconds: number) =>
    `note: nothing came from standard input in ${seconds} s, so it is left alone; with - as the name it is waited for`,
  /** A number that looks like one of ZooKeeper's files has it in its name. */
  bareHex: (zxid: string) =>
    `note: the zxid ${zxid} is read as decimal; if it is hexadecimal, as in names of log files, write 0x${zxid}`,
  /** A step that starts all servers. */
  startsTogether: (sids: readonly number[]) =>
    `note: one start step starts them together; one after another is a step for each, or --start ${sids.join(",")}`,
  /** Servers that Kubernetes starts, as `PodOrder` tells them apart. */
  pods: {
    inOrder: (sids: readonly number[]) =>
      `note: the pods start one after another (podManagementPolicy: OrderedReady), and are taken to be ready before there is a leader; together: --start ${sids.join("+")}`,
    firstAlone: (sids: readonly number[]) =>
      `note: only S${sids[0]} starts: the others wait until it is ready (podManagementPolicy: OrderedReady), and its probe asks for a leader, which takes a quorum; podManagementPolicy: Parallel starts them together, as --start ${sids.join("+")} does here`,
    joining: (sids: readonly number[]) =>
      `note: the operator starts S${sids[0]} as an ensemble of its own, which the others join; all at once: --start ${sids.join("+")}`,
  },
  /** Servers that a manifest has in its lists, and does not start. */
  off: (sids: readonly number[]) =>
    `note: ${servers(sids)} ${pluralForm(sids, "is", "are")} in the list of servers, but the file starts no container for ${pluralForm(sids, "it", "them")}`,
  /** The same where it may be started by another file. */
  elsewhere: (sids: readonly number[], others: readonly number[]) =>
    `note: no container of the file is ${anyServer(sids)}, taken to run elsewhere; if not: --start ${others.join("+")}`,
  /** Every zxid is `sid:number`. */
  sidsAsEpochs: ({ text, sid, counter }: ZxidPair, counters: readonly string[]) =>
    `note: ${text} is read as write ${counter} of epoch ${sid}; if it means S${sid} with zxid ${counter}, give --zxid ${counters.join(",")}`,
  /** Lines were taken out of a trace, as by grep. */
  gap: (sid: number, line: number) =>
    `note: lines are missing from the trace before line ${line}, where S${sid} changed; what is told may be wrong`,
  votesMissing: (votes: number, of: number) =>
    `note: lines are missing from the trace, which has ${votes} of ${of} received votes; what is told may be wrong`,
  /** A trace is cut short, and its scenario is run again for another outcome. */
  runAgain: (line: number) =>
    `the trace is cut after line ${line}; the scenario in its header is run again, to its end`,
};

/** What a language must provide. */
export type NoticeMessages = typeof en;

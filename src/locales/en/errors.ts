import type { SidSummary } from "../../errors/error-codes.ts";
import type { MessagePart } from "../../errors/message-parts.ts";
import { type ErrorMessages, formatByCode } from "../shared/error-catalog.ts";
import { flagExample } from "../shared/flag-example.ts";
import { list, plural, pluralForm, servers } from "./grammar.ts";
import { phrases } from "./message-parts.ts";

const say = (phrase: MessagePart) => formatByCode(phrases, phrase);
const sidsText = (sids: SidSummary) =>
  "from" in sids ? `${sids.from} to ${sids.to}` : `${sids.first.join(", ")}${sids.more ? ", …" : ""}`;
const havingServers = (sids: readonly number[]) =>
  `${pluralForm(sids, "server", "servers")} ${list(sids)} ${pluralForm(sids, "has", "have")}`;
const near = (words: readonly string[]) => `did you mean ${words.length > 1 ? "one of " : ""}${words.join(", ")}?`;

/** Everything that can be wrong with what the user gave, in English. */
export const en: ErrorMessages = {
  // A file as a whole.
  emptyFile: "is empty",
  empty: "is empty; expected a cluster description (JSON, YAML or zoo.cfg)",
  notUtf8: "not UTF-8 here; save the file as UTF-8",
  ownMessage: "begins with a message for people, not with a trace: pipe standard output alone, without 2>&1",
  isTrace: "is a trace, not a cluster description; zk-elect table prints it, zk-elect explain explains it",
  notLog: "is neither a server log nor a configuration",
  isLog:
    "is a server log, not a cluster description; zk-elect trace makes a trace of it, zk-elect diagnose says what is wrong",
  isStatus: "is what a server says of itself, not a cluster description; zk-elect diagnose tells what is wrong with it",
  isKraft: (command) =>
    `is of a Kafka without ZooKeeper (KRaft), whose controllers elect by Raft; to see how: ${command}`,
  unfilledVariable: (name) =>
    `takes its servers from the variable ${name}, which no .env beside it sets; give what docker compose config prints`,
  isTemplate: (place) =>
    `is a template, in which ${place} is not filled in; give the zoo.cfg that a server has. If it is this one, ZooKeeper takes the place itself for the value`,
  isKeeper: (command) =>
    `is of ClickHouse Keeper, which speaks to clients as ZooKeeper does, and is none: its servers elect by Raft; to see how: ${command}`,
  isDescription: "describes a cluster, and is no log; zk-elect explain tells which server it elects",
  brokenArchive: "is compressed, and damaged or cut short; copy it again",
  isBoard: "is the picture of an election; zk-elect simulate --json prints what can be read again",
  isMarkup: "is a web page or XML, not a cluster description; save its text alone",
  noDescription: (line) =>
    `expected a cluster description (YAML, JSON, a table or zoo.cfg), found ${line}; a question in words is asked with flags, for example: ${flagExample}`,
  isImage: (kind) => `is an image (${kind}), and only text is read`,
  isData: (which) =>
    `is a ${which === "log" ? "transaction log" : "snapshot"} of ZooKeeper, which holds data and says nothing of the servers; give what the server logs: zookeeper*.out, zookeeper.log, docker logs, kubectl logs or journalctl`,
  notText: "is no text",
  isDocument: (kind) => `is a document (${kind}), not a text; save it as plain text, or a table as CSV`,
  tooLong: (max) => `has more than ${max} characters, too many for a cluster description`,
  refused: (reason) => say(reason),
  notWritten: (reason) => `standard output: ${say(reason)}`,
  cannotWrite: (reason) => `cannot write: ${say(reason)}`,

  // JSON and YAML.
  badJson: (expected, found) => `not valid JSON: expected ${say(expected)}, found ${say(found)}`,
  badJsonText: "not valid JSON: a text that does not end, or has a bad escape in it",
  deepJson: (max) => `not valid JSON: more than ${max} levels deep`,
  moreFiles: (count) => `and ${count} more files, for the same reason`,
  moreProblems: (count) => `and ${count} more problems`,
  fullWidthSign: (found, plain) => `a full-width "${found}"; expected "${plain}"`,
  noBlankBehindColon: (field) => `no space after the colon of ${field}; expected "${field}: "`,
  noBlankBehindDash: 'no space after the dash; expected "- "',
  equalsSign: (field) => `"=" behind ${field}; expected YAML, "${field}: "`,
  yamlTab: "indented with a tab; expected spaces",
  yamlIndent: "not indented like the lines around it",
  yamlColon: "a second colon in the line; a text with a colon needs quotation marks",
  yamlQuote: "a text that begins with a quotation mark and does not end with one",
  yamlBracket: (bracket) => `a closing ${bracket} is missing before this`,
  yamlSign: (sign) => `a text that begins with ${sign} needs quotation marks`,
  yamlUnexpected: (found) => `not valid YAML: ${say(found)} is not expected here`,
  severalFields: "several fields in a line; expected a line for each, or { sid: 1, zxid: 8 }",
  yamlComma: "a comma is missing before this",
  aliasesForTooMuch: "not valid YAML: aliases stand for aliases too often",
  aliasInItself: "not valid YAML: an alias stands inside its own anchor",
  deepYaml: (max) => `more than ${max} levels deep`,
  commentOrServer: (row) =>
    `the row ${row} can be a server or a comment; remove the "#" for a server, or add a space after it for a comment`,
  secondTable: "a second table; expected one in a file",
  secondDocument: "a second YAML document; expected one cluster description in a file",
  givenTwice: (field) => `field ${field} is given twice`,
  maybeZxids: (column) => `are these numbers zxids? Then call the column zxid; else leave ${column} out`,

  // Fields and values.
  unknown: (kind, word) => `unknown ${kind} ${word}`,
  unknownOf: (kind, word, known) => `unknown ${kind} ${word}; known: ${known.join(", ")}`,
  fieldOf: (field, owner) => `unknown field ${field}; it belongs in ${owner}`,
  unknownNear: (kind, word, words) => `unknown ${kind} ${word}; ${near(words)}`,
  electsBy: (system, protocol) => `no protocol ${system}; it elects as ${protocol} does: write ${protocol}`,
  missing: "missing",
  missingField: (expected) => `missing; expected ${say(expected)}`,
  expected: (what, found) => `expected ${say(what)}, found ${say(found)}`,
  tooManyItems: (max, found) => `expected at most ${max} items, found ${found}`,
  tooManySteps: (max, found) => `expected at most ${max} steps, found ${found}`,
  noAction: (known) => `no action; known: ${known.join(", ")}`,
  severalActions: (actions) => `${actions.join(" and ")} in one step; write a step for each`,
  largeZxid: (zxid, max) => `${zxid} does not fit 64 bits (0x0 to ${max})`,
  largeHalf: (zxid, max) => `${zxid}: epoch and counter are 32 bits each (0 to ${max})`,
  inexactZxid: (zxid, hex) => `${zxid} is not exact as a number; write it as a string, "${hex}"`,
  latencyReversed: (min, max) => `expected [min, max] with min at most max, found [${min}, ${max}]`,
  linkNowhere: "no end of the link is named; expected from, to, or both",
  linkToItself: "a link from a server to itself; expected two servers",
  linkAsUsual: "says nothing of the link; expected latency, loss, or both",
  slowHeartbeat: (heartbeat, least) =>
    `a heartbeat every ${heartbeat} ms; expected less than the shortest electionTimeout, ${least} ms`,
  intervalsReversed: (min, max) => `minNotificationInterval (${min}) is larger than maxNotificationInterval (${max})`,

  // Servers.
  noStep: (step, of) => `no step ${step}; ${of === 0 ? "the story has none" : `the last one is ${of}`}`,
  noRound: (round, last) => `no round ${round}; ${last === 0 ? "no vote was cast" : `the last one is ${last}`}`,
  noServer: (sid, known) =>
    `no server ${sid}; ${"first" in known ? pluralForm(known.first, "the only server is", "servers are") : "servers are"} ${sidsText(known)}`,
  noOtherZxid: '"-" stands for the highest zxid of the others, and none of them has one',
  sameId: (id, containers, variable, isUnset) =>
    `${list(containers)} have the same id, ${id}${isUnset ? `, as without ${variable}` : ""}: give each its own ${variable}`,
  idNotListed: (container, id, sids) =>
    `${container} has the id ${id}, and its list of servers has only ${list(sids)}: correct one of them`,
  listsDiffer: (containers, sids) =>
    `${list(containers)} have different lists of servers, which differ in ${servers(sids)}: make them equal`,
  podsUnlisted: (replicas, listed) =>
    `replicas is ${replicas}, and the list of servers has ${listed} of these pods: make them equal`,
  sidTaken: (sid, by) => `sid ${sid} is taken by ${say(by)}`,
  onlyObservers: "every server is an observer; expected at least one participant",
  observerWith: (sid, field) => `server ${sid} is an observer; only participants have a ${field}`,
  groupless: (sids) =>
    `${pluralForm(sids, "server", "servers")} ${sids.join(", ")} ${pluralForm(sids, "has", "have")} no group; when one server names a group, every participant must`,
  weightAlone: "a weight counts only with groups; give every participant a group",
  acceptedBehind: (accepted, current) =>
    `the accepted epoch, ${accepted}, is less than the current epoch, ${current}; a server accepts an epoch before it serves in it`,
  noTransaction: (zxid) => `${zxid} is no transaction; the first one of an epoch has counter 1`,
  logDescends: (zxid, before) =>
    `${zxid} stands after ${before}; expected the zxids of a log in ascending order, each once`,
  logGap: (expected, before, zxid) => `expected ${expected} after ${before}, found ${zxid}`,
  epochBegins: (epoch, expected, zxid) =>
    `expected ${expected} as the first transaction of epoch ${epoch}, found ${zxid}`,
  otherThanLog: (zxid, last) => `${zxid} is not where its log ends; expected ${last}, or no zxid beside the log`,
  snapshotAhead: (snapshot, zxid) => `the snapshot holds ${snapshot}, but the server's last zxid is ${zxid}`,
  snapshotGap: (expected, first, snapshot) =>
    `expected a snapshot up to ${expected} or later, since the log begins with ${first}; found ${snapshot}`,
  committedNowhere: (zxid) => `${zxid} is committed, but no server has it`,
  committedShort: (zxid, have, of, need) =>
    `${zxid} is committed, but only on ${have} of ${of} participants; ${need} are a quorum`,
  committedAhead: (zxid, leader) => `${zxid} is committed, but leader ${leader} does not have it`,

  // Kafka's partitions.
  partitionTaken: (name, index) => `the name ${name} is taken by partitions[${index}]`,
  notReplica: (sid, replicas) =>
    `server ${sid} has no replica of this partition; replicas are on ${sidsText(replicas)}`,
  noInSync: (replicas) => `no in-sync replica; expected at least one of ${sidsText(replicas)}`,
  tooFewBrokers: (factor, brokers) => `${factor} replicas of each partition need as many servers; there are ${brokers}`,

  // Elasticsearch's master.
  tooFewEligible: (need, have) => `a master at the start needs ${need} master-eligible nodes; there are ${have}`,

  // zoo.cfg.
  notInZooCfg: "is no setting of a zoo.cfg; a flag can say it, or a cluster description",
  commentBehind: "a comment behind a value is part of the value; put it on a line of its own",
  noServerLine: "no server.N line; a server that stands alone holds no election",
  serversElsewhere: (file) => `the servers are in another file, ${file}; give that one`,
  sidAfterDot: (max) => `expected a server id from 0 to ${max} after "server."`,
  groupAfterDot: (max) => `expected a group number from 0 to ${max} after "group."`,
  sidOnLine: (sid, line) => `sid ${sid} is taken by line ${line}`,
  groupAgain: (group) => `group ${group} is already there`,
  twiceInGroup: (sid) => `server ${sid} is in this group twice`,
  inOtherGroup: (sid, group) => `server ${sid} is in group ${group} already`,
  weightAgain: (sid) => `server ${sid} has a weight already`,

  // Steps, and who is in office.
  listedTwice: (sid) => `server ${sid} is in this list twice`,
  startUnclear: (found) =>
    `${say(found)} may mean together or one after another; together: start: [1, 2]; one after another: a start step for each`,
  alreadyUp: (sid) => `server ${sid} is up already`,
  alreadyDown: (sid) => `server ${sid} is down already`,
  alreadyPaused: (sid) => `server ${sid} is paused already`,
  notStarted: (sid) => `server ${sid} has not started`,
  isDown: (sid) => `server ${sid} is down`,
  isUp: (sid) => `server ${sid} has not crashed; it is up`,
  isNotPaused: (sid) => `server ${sid} is not paused`,
  startInstead: (sid, word = "start") => `server ${sid} has not crashed; use ${word}`,
  resumeInstead: (sid, word = "resume") => `server ${sid} has not crashed; use ${word}`,
  restartCrashed: (sid, word = "restart") => `server ${sid} has crashed; use ${word}`,
  failFirst: (sids, flags) =>
    `${havingServers(sids)} not crashed; let ${pluralForm(sids, "it", "them")} fail first: ${flags}`,
  pauseFirst: (sids, flags) =>
    `${havingServers(sids)} not been paused; pause ${pluralForm(sids, "it", "them")} first: ${flags}`,
  momentOfMany: (sids) => `only one server can fail in the middle of the step before, and ${sids.length} are named`,
  reachObserver: (sid, participants) =>
    `server ${sid} is an observer and gets no proposals; they go to participants: ${sidsText(participants)}`,
  restartDown: (sid, word = "restart") => `server ${sid} is down; use ${word}`,
  leaderObserves: (sid) => `server ${sid} is an observer and cannot lead`,
  leaderWeightless: (sid) => `server ${sid} has weight 0 and cannot lead`,
  leaderStarts: (sid, by) =>
    `server ${sid} leads before the first step, yet ${say(by)} starts it; leave out ${say(by)}, or the leader`,
  unclearSentence: (found) =>
    `${found} is not understood; reword it, or use flags. An example of flags, unrelated to your text: ${flagExample}`,
  whichUnsaid: (found) => `${found} does not say which servers; name them by their ids`,
  tooMuchSaid: (max) =>
    `the sentences up to here say more than ${max} things of the servers; leave out what does not matter, or write them as steps`,
  tooWordy: (max) => `has more than ${max} characters, too many for sentences; leave out what does not matter`,
  leaderUnsaid: "nothing says who the leader is; add, for example: S3 is the leader.",
  leaderDown: (sid) => `server ${sid} is down after the last step and cannot lead`,
  unsettled: (events, ms) =>
    `the cluster has not settled after ${events} events, ${ms} ms into the scenario; \`for\` can end a step early`,
  electionTooLarge: (servers, maxEvents) =>
    `an election among ${servers} servers would take the simulation past its limit of ${maxEvents} events; use fewer servers`,
  waitTooLong: (step, ms, maxEvents) =>
    `step ${step} lasts ${ms} ms, which would take the simulation past its limit of ${maxEvents} events; shorten its \`wait\` or \`for\``,
  waitTraceTooLong: (step, ms, maxLines) =>
    `step ${step} lasts ${ms} ms, which would add more trace lines than the ${maxLines} that are kept in memory for waits; shorten its \`wait\` or \`for\``,

  // Arguments.
  noServers: "no servers; give --servers, a file, or the name of a built-in scenario",
  flagTwice: (first, second) => `is given twice, ${first} and ${second}; expected it once`,
  valueCount: (values, servers, sids) =>
    `${values} values for ${servers} servers (${sidsText(sids)}); expected one for all, or one for each`,
  noScenario: (name) => `no scenario or file ${name}; zk-elect scenarios lists the built-in ones`,
  noScenarioTerm: (name, command) => `no scenario or file ${name}; what the word means: ${command}`,
  noScenarioNumber: (name, option) => `no scenario or file ${name}; did you mean ${option}?`,
  fieldAsOption: (option, field, example) =>
    `unknown option ${option}; ${field} is a field of a cluster description, such as zk-elect scenarios ${example} prints`,
  noScenarioNear: (name, meant) => `no scenario or file ${name}; ${near(meant)}`,
  noBuiltin: (name) => `no built-in scenario ${name}; zk-elect scenarios lists them`,
  noBuiltinNear: (name, meant) => `no built-in scenario ${name}; ${near([meant])}`,
  noTrace: "no trace; name a file, or pipe one in: zk-elect simulate --json | zk-elect table",
  otherThanTrace: (kind, command) =>
    `is no trace, but ${kind === "log" ? "a server log; its elections" : "describes a cluster; to run it"}: ${command}`,
  scenarioAsTrace: (name, command) => `${name} is a built-in scenario, not a trace; to run it: ${command}`,
  wholeTrace: (format) => `--rounds and --server narrow tables; a trace is always whole (--format ${format})`,
  onlyScenario: "is for a scenario that is to be run; a trace tells what has been",
  notIn: (protocol) => `means nothing in a trace of protocol ${protocol}; only ZooKeeper's own election has it`,
  changedTwice: (target) => `${target} is changed twice`,
  takesNoValue: (found) => `takes no value, found ${found}`,
  nobodyStarts: (leader) =>
    `leader ${leader} leads at the start and no step starts anybody; a server can be put up or down`,
  nobodyToStart: "nobody is left to start",
  severalEnsembles: (commands) =>
    `these are logs of ${commands.length} ensembles; name those of one: ${commands.join(", or ")}`,
  packed: (kind, command) => `is packed with ${kind}, which is not read; unpack it first: ${command}`,
  innerArchive: (command) => `is packed within an archive; unpack the outer one first: ${command}`,
  encrypted: (command) => `is encrypted; unpack it first, with its password: ${command}`,
  archivePart: (command) => `is a part of an archive that was split; put it together first: ${command}`,
  newestFirstTooLarge: (maxMiB) =>
    `has the newest line first and is larger than ${maxMiB} MiB, too large to reverse in memory; export it with the oldest line first, or export a shorter period`,
  unpacksToMore: (command) =>
    `unpacks to more than 250 times its size, as logs do not; where that is right, unpack it yourself: ${command}`,
  longPipe: (megabytes) => `is an archive of more than ${megabytes} MB; save it to a file, and name that one`,
  noLogFiles: "has no log in it: no file has such a name (*.log, *.out, each also .gz), or begins as one",
  notServerLog: "is no log of a ZooKeeper server, or has nothing in it about elections",
  noFileNear: (meant) => `no such file or directory; ${near([meant])}`,
  noLogs: "no log named; expected files, directories or patterns, or logs on standard input",
  noElectionThen: (of) =>
    `no election of these logs is in that time; they have ${of === 0 ? "none" : of} (--list names them)`,
  noLinesThen: (first, last) => `nothing of these logs is in that time; they are of ${first} to ${last}`,
  noElection: (number, of) =>
    `election ${number} is not in these logs; they have ${of === 0 ? "none" : of} (--list names them)`,
  onlySimulated: "what real servers did cannot be run again; expected a scenario, or the trace of a simulation",
  pixels: (ending) =>
    `no ${ending} is written; take .svg, which is a picture, too, or .html, whose page has a button that saves a PNG`,
  otherFormat: (ending, format) => `the name ends in ${ending}, and the format is ${format}`,
  outputIsInput: "is read by this command, and would be replaced; nothing was written",
  goesNotWith: (option) => `does not go with ${option}`,
  goesOnlyWith: (option) => `goes only with ${option}`,
  questionAsCommand: (text, command) => `unknown command ${text}; the answer: ${command}`,
  inputAsCommand: (name, command) => `unknown command ${name}; to read what is called so: ${command}`,
  fileBehindOption: (command) => `a file stands without an option before it: ${command}`,
  isAddress: (command) => `is an address, and only files are read; save what it says first: ${command}`,
  commandFirst: (command) => `options stand behind the command: ${command}`,
  flagWithValue: (option, value) => `option ${option} takes no value, found ${value}`,
  valuesApart: (option) => `several values of an option are joined without blanks: ${option}`,
  optionOf: (option, commands) =>
    `unknown option ${option}; ${commands.join(", ")} ${pluralForm(commands, "has", "have")} it`,
  formatAsFile: (name, format) =>
    `${name} is a format, not a file; say --format ${format}, or ./${name} for a file of that name`,
  noCommand: (name) => `unknown command ${name}; zk-elect help lists the commands`,
  noArgument: (name) => `missing required argument ${name}`,
  noOptionArgument: (option) => `option ${option} argument missing`,
  tooManyArguments: (command, expected, found) =>
    `too many arguments for ${command}; expected ${plural(expected, "argument")} but got ${found}`,
  wrongUsage: (text) => text,

  // Traces.
  headless: (header) =>
    `not a trace without its first line, ${header}; whatever cuts a trace must keep its first and last line`,
  otherDocument: (type) => `is JSON of type ${type}, not a trace; zk-elect simulate --json writes one`,
  notTrace: (header) => `not a trace; expected the header ${header} first, as zk-elect simulate --json writes it`,
  emptyTrace: "the trace is empty; expected its header as the first line",
  cutTrace: "the trace is cut short after this line; expected a result as the last one",
  cutLine: "not JSON, or cut short; expected one JSON object a line",
  noType: "expected an object with a type",
  secondHeader: "a second header; expected one trace",
  afterResult: "text after the result, the last line of a trace",

  internalError: (text) => `internal error: ${text} (ZK_ELECT_DEBUG=1 shows where)`,
};

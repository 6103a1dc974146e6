import type { MessagePart } from "./message-parts.ts";

/** The kinds of name that an "unknown …" error can be about. */
export type UnknownNameKind =
  | "command"
  | "field"
  | "finding"
  | "format"
  | "language"
  | "option"
  | "partition"
  | "protocol"
  | "shell"
  | "step"
  | "term";

/** A short form of a sorted sid list: a range without gaps, or the first few sids and whether more follow. */
export type SidSummary = { from: number; to: number } | { first: readonly number[]; more: boolean };

/**
 * Every kind of input error, as a tuple of a code and its parameters. It is plain, language-neutral data. The messages
 * are in each language's `errors.ts`. Parameters taken from the user's input are already quoted.
 */
export type ErrorCode = Readonly<
  // Errors about a whole file.
  | ["empty"]
  | ["ownMessage"]
  | ["notUtf8"]
  | ["isTrace"]
  | ["notLog"]
  | ["emptyFile"]
  | ["isLog"]
  /** The input is a server's reply to srvr, stat or mntr. */
  | ["isStatus"]
  /** The input configures Kafka without ZooKeeper (KRaft). `command` shows how Raft elects. */
  | ["isKraft", command: string]
  /** A docker-compose file takes its server list from a variable that has no value. */
  | ["unfilledVariable", name: string]
  /** The input is a zoo.cfg template. `place` is its first unfilled placeholder. */
  | ["isTemplate", place: string]
  /** The input configures ClickHouse Keeper, a ZooKeeper replacement. `command` shows how it elects. */
  | ["isKeeper", command: string]
  | ["isDescription"]
  | ["isMarkup"]
  /** The input is in none of the scenario formats. `line` is its first line. */
  | ["noDescription", line: string]
  /** The input is the election board that this program prints. */
  | ["isBoard"]
  /** The input is a document such as a PDF or an Office file. */
  | ["isDocument", kind: string]
  | ["isImage", kind: string]
  /** The input is a ZooKeeper snapshot or transaction log, not a text log. */
  | ["isData", which: "snapshot" | "log"]
  | ["notText"]
  | ["tooLong", max: number]
  | ["refused", reason: MessagePart]
  /** The archive is truncated or damaged. */
  | ["brokenArchive"]
  | ["notWritten", reason: MessagePart]
  | ["cannotWrite", reason: MessagePart]

  // JSON and YAML.
  | ["badJson", expected: MessagePart, found: MessagePart]
  | ["badJsonText"]
  | ["deepJson", max: number]
  /** `count` further problems are not listed. */
  | ["moreProblems", count: string]
  | ["yamlUnexpected", found: MessagePart]
  /** A line has several fields, which YAML allows only inside braces. */
  | ["severalFields"]
  /** A comma is missing between two fields or list items. */
  | ["yamlComma"]
  /** A full-width character from a Chinese input method. `plain` is the ASCII character that YAML needs. */
  | ["fullWidthSign", found: string, plain: string]
  | ["noBlankBehindColon", field: string]
  | ["noBlankBehindDash"]
  | ["equalsSign", field: string]
  | ["yamlTab"]
  | ["yamlIndent"]
  | ["yamlColon"]
  | ["yamlQuote"]
  | ["yamlBracket", bracket: string]
  | ["yamlSign", sign: string]
  | ["aliasInItself"]
  | ["aliasesForTooMuch"]
  | ["deepYaml", max: number]
  | ["secondDocument"]
  /** The file has more than one table of servers. */
  | ["secondTable"]
  /** A table row such as `#3,9` could be a comment or a server. */
  | ["commentOrServer", row: string]
  | ["givenTwice", field: string]
  /** A table has no zxid column, but has an unknown column of numbers. */
  | ["maybeZxids", column: string]

  // Fields and values.
  | ["unknown", kind: UnknownNameKind, word: string]
  | ["unknownOf", kind: UnknownNameKind, word: string, known: readonly string[]]
  | ["unknownNear", kind: UnknownNameKind, word: string, words: readonly string[]]
  /** The system is not simulated, but it elects with `protocol`. */
  | ["electsBy", system: string, protocol: string]
  /** The field belongs inside the field `owner`. */
  | ["fieldOf", field: string, owner: string]
  | ["missing"]
  | ["missingField", expected: MessagePart]
  | ["expected", what: MessagePart, found: MessagePart]
  | ["tooManyItems", max: number, found: number]
  | ["tooManySteps", max: number, found: number]
  | ["noAction", known: readonly string[]]
  | ["severalActions", actions: readonly string[]]
  | ["largeZxid", zxid: string, max: string]
  | ["largeHalf", zxid: string, max: number]
  | ["inexactZxid", zxid: string, hex: string]
  | ["latencyReversed", min: number, max: number]
  | ["linkNowhere"]
  | ["linkToItself"]
  | ["linkAsUsual"]
  | ["slowHeartbeat", heartbeat: number, least: number]
  | ["intervalsReversed", min: number, max: number]

  // Servers.
  | ["noRound", round: number, last: number]
  | ["noStep", step: number, of: number]
  | ["noServer", sid: number, known: SidSummary]
  | ["noOtherZxid"]
  | ["sidTaken", sid: number, by: MessagePart]
  | ["onlyObservers"]
  | ["observerWith", sid: number, field: "weight" | "group"]
  | ["groupless", sids: readonly number[]]
  | ["weightAlone"]
  | ["acceptedBehind", accepted: number, current: number]
  | ["noTransaction", zxid: string]
  | ["logDescends", zxid: string, before: string]
  | ["logGap", expected: string, before: string, zxid: string]
  | ["epochBegins", epoch: number, expected: string, zxid: string]
  | ["otherThanLog", zxid: string, last: string]
  | ["snapshotAhead", snapshot: string, zxid: string]
  | ["snapshotGap", expected: string, first: string, snapshot: string]
  | ["committedNowhere", zxid: string]
  | ["committedShort", zxid: string, have: number, of: number, need: number]
  | ["committedAhead", zxid: string, leader: number]

  // Kafka's partitions.
  | ["partitionTaken", name: string, index: number]
  | ["notReplica", sid: number, replicas: SidSummary]
  | ["noInSync", replicas: SidSummary]
  | ["tooFewBrokers", factor: number, brokers: number]

  // Elasticsearch's master.
  | ["tooFewEligible", need: number, have: number]

  // zoo.cfg.
  | ["noServerLine"]
  /** A scenario field appears in a zoo.cfg. */
  | ["notInZooCfg"]
  /** A comment follows a value, so ZooKeeper reads it as part of the value. */
  | ["commentBehind"]
  | ["serversElsewhere", file: string]
  | ["sidAfterDot", max: number]
  | ["groupAfterDot", max: number]
  | ["sidOnLine", sid: number, line: number]
  | ["groupAgain", group: number]
  | ["twiceInGroup", sid: number]
  | ["inOtherGroup", sid: number, group: number]
  | ["weightAgain", sid: number]

  // Containers.
  /** Several containers have the same id. `isUnset` is true if one of them has it only by default. */
  | ["sameId", id: string, containers: readonly string[], variable: string, isUnset: boolean]
  | ["idNotListed", container: string, id: string, sids: readonly number[]]
  /** The containers' server lists differ in these sids. */
  | ["listsDiffer", containers: readonly string[], sids: readonly number[]]
  | ["podsUnlisted", replicas: number, listed: number]

  // Steps and the initial leader.
  | ["listedTwice", sid: number]
  /** A `start` step gives its sids as a string, which could mean together or one after another. */
  | ["startUnclear", found: MessagePart]
  | ["alreadyUp", sid: number]
  | ["alreadyDown", sid: number]
  | ["alreadyPaused", sid: number]
  | ["notStarted", sid: number]
  | ["isDown", sid: number]
  | ["isUp", sid: number]
  | ["isNotPaused", sid: number]
  /** `word` is the flag to use instead, if the step came from a flag. */
  | ["startInstead", sid: number, word?: string]
  | ["resumeInstead", sid: number, word?: string]
  | ["restartCrashed", sid: number, word?: string]
  /** The servers must be stopped first. `flags` shows how. */
  | ["failFirst", sids: readonly number[], flags: string]
  | ["pauseFirst", sids: readonly number[], flags: string]
  | ["reachObserver", sid: number, participants: SidSummary]
  | ["momentOfMany", sids: readonly number[]]
  | ["restartDown", sid: number, word?: string]
  | ["leaderObserves", sid: number]
  | ["leaderWeightless", sid: number]
  | ["leaderStarts", sid: number, by: MessagePart]
  | ["leaderDown", sid: number]
  | ["allDown"]
  /** A step refers to the leader, but the input does not say which server that is. */
  | ["leaderUnsaid"]
  /** A sentence says that something happens to a number of servers, without naming them. */
  | ["whichUnsaid", found: string]
  /** The sentences state more than `max` facts about the servers. */
  | ["tooMuchSaid", max: number]
  | ["tooWordy", max: number]
  /** A sentence, or a part of one, that is not understood. */
  | ["unclearSentence", found: string]
  | ["unsettled", events: number, ms: number]
  | ["electionTooLarge", servers: number, maxEvents: number]
  | ["waitTooLong", step: number, ms: number, maxEvents: number]
  | ["waitTraceTooLong", step: number, ms: number, maxLines: number]

  // Arguments.
  | ["noServers"]
  | ["flagTwice", first: string, second: string]
  | ["valueCount", values: number, servers: number, sids: SidSummary]
  | ["noScenario", name: string]
  /** An option was given that exists only as a field in scenario files. */
  | ["fieldAsOption", option: string, field: string, example: string]
  | ["noScenarioTerm", name: string, command: string]
  /** The scenario name looks like a server count or a list of zxids. `option` is the option that takes it. */
  | ["noScenarioNumber", name: string, option: string]
  | ["noScenarioNear", name: string, meant: readonly string[]]
  | ["noBuiltin", name: string]
  | ["noBuiltinNear", name: string, meant: string]
  | ["noTrace"]
  /** A built-in scenario was given instead of a trace. `command` runs it. */
  | ["scenarioAsTrace", name: string, command: string]
  /** A scenario or a log was given instead of a trace. `command` reads it. */
  | ["otherThanTrace", kind: "description" | "log", command: string]
  | ["wholeTrace", format: string]
  | ["onlyScenario"]
  | ["notIn", protocol: string]
  | ["changedTwice", target: string]
  | ["takesNoValue", found: string]
  | ["nobodyStarts", leader: number]
  | ["nobodyToStart"]
  | ["noLogFiles"]
  /** The logs come from several ensembles. There is one command for each. */
  | ["severalEnsembles", commands: readonly string[]]
  | ["packed", kind: string, command: string]
  /** An archive is inside another archive. `command` unpacks the outer one. */
  | ["innerArchive", command: string]
  | ["encrypted", command: string]
  /** The file is one part of a split archive. `command` joins the parts. */
  | ["archivePart", command: string]
  /** A log has the newest line first and is too large to reverse in memory. */
  | ["newestFirstTooLarge", maxMiB: number]
  | ["unpacksToMore", command: string]
  /** A piped archive is too large to buffer in memory. */
  | ["longPipe", megabytes: number]
  | ["notServerLog"]
  /** `count` more files have the same problem as the previous one. */
  | ["moreFiles", count: string]
  | ["noLogs"]
  /** The file does not exist, but `meant` has a similar name. */
  | ["noFileNear", meant: string]
  | ["noElectionThen", of: number]
  /** No log lines are in the requested period. `first` and `last` are timestamps as written in the logs. */
  | ["noLinesThen", first: string, last: string]
  | ["noElection", number: number, of: number]
  | ["onlySimulated"]
  | ["goesNotWith", option: string]
  | ["goesOnlyWith", option: string]
  /** The output file's extension does not match the output format. */
  | ["otherFormat", ending: string, format: string]
  /** The output file has a bitmap extension, which the command cannot write. */
  | ["pixels", ending: string]
  /** The output file is also an input file. */
  | ["outputIsInput"]
  | ["noCommand", name: string]
  /** A file or scenario name was given as the command. `command` runs it. */
  | ["inputAsCommand", name: string, command: string]
  /** A question or a glossary term was given as the command. `command` answers it. */
  | ["questionAsCommand", text: string, command: string]
  /** A file was given as the value of an option. `command` is the corrected command line. */
  | ["fileBehindOption", command: string]
  /** The input is a URL. `command` downloads it. */
  | ["isAddress", command: string]
  /** Options were given before the command. `command` is the corrected command line. */
  | ["commandFirst", command: string]
  /** A value was given to an option that takes none. */
  | ["flagWithValue", option: string, value: string]
  /** An option's values were separated by spaces. `option` is the corrected form. */
  | ["valuesApart", option: string]
  | ["optionOf", option: string, commands: readonly string[]]
  /** The output file's name is the name of a format. */
  | ["formatAsFile", name: string, format: string]
  | ["noArgument", name: string]
  | ["noOptionArgument", option: string]
  | ["tooManyArguments", command: string, expected: number, found: number]
  | ["wrongUsage", text: string]

  // Traces.
  | ["notTrace", header: string]
  /** The trace starts with an event instead of its header. */
  | ["headless", header: string]
  /** The input is another JSON document of this program, with this `type`. */
  | ["otherDocument", type: string]
  | ["emptyTrace"]
  | ["cutTrace"]
  | ["cutLine"]
  | ["noType"]
  | ["secondHeader"]
  | ["afterResult"]
  | ["internalError", text: string]
>;

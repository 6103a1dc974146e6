import type { MessagePart } from "./error-message-fragments.ts";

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
  // The following error codes are about a whole file.
  | ["empty"]
  | ["ownMessage"]
  | ["notUtf8"]
  | ["isTrace"]
  | ["notLog"]
  | ["emptyFile"]
  | ["isLog"]
  /** Error: the input is a server's reply to srvr, stat or mntr, which this command cannot use. */
  | ["isStatus"]
  /**
   * Error: the input configures Kafka without ZooKeeper (KRaft). `command` is a suggested command that simulates Raft
   * instead.
   */
  | ["isKraft", command: string]
  /** A docker-compose file takes its server list from a variable that has no value. */
  | ["unfilledVariable", name: string]
  /** The input is a zoo.cfg template. `place` is its first unfilled placeholder. */
  | ["isTemplate", place: string]
  /**
   * Error: the input configures ClickHouse Keeper, a ZooKeeper replacement. `command` is a suggested command that
   * simulates its election.
   */
  | ["isKeeper", command: string]
  | ["isDescription"]
  | ["isMarkup"]
  /** The input is in none of the scenario formats. `line` is its first line. */
  | ["noDescription", line: string]
  /** Error: the input is the table of votes that zk-elect itself prints, not a scenario. */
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

  // The following error codes are about JSON and YAML syntax.
  | ["badJson", expected: MessagePart, found: MessagePart]
  | ["badJsonText"]
  | ["deepJson", max: number]
  /** Ends a long list of errors by saying that `count` further problems are not listed. */
  | ["moreProblems", count: string]
  | ["yamlUnexpected", found: MessagePart]
  /** Error: a YAML line has several fields, which is allowed only inside braces. */
  | ["severalFields"]
  /** Error: a comma is missing between two YAML fields or list items. */
  | ["yamlComma"]
  /**
   * Error: the input has a full-width character, as Chinese input methods produce. `plain` is the ASCII character to
   * use instead.
   */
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
  /**
   * Error: a row in a table of servers, such as `#3,9`, is ambiguous. It could be a comment, or it could describe
   * server 3.
   */
  | ["commentOrServer", row: string]
  | ["givenTwice", field: string]
  /** Error: a table of servers has no zxid column. The unrecognized numeric column `column` may be meant as one. */
  | ["maybeZxids", column: string]

  // The following error codes are about a scenario's fields and values.
  | ["unknown", kind: UnknownNameKind, word: string]
  | ["unknownOf", kind: UnknownNameKind, word: string, known: readonly string[]]
  | ["unknownNear", kind: UnknownNameKind, word: string, words: readonly string[]]
  /**
   * Error: the user named a system that is not simulated, such as etcd. `protocol` is the election protocol that this
   * system uses, such as raft.
   */
  | ["electsBy", system: string, protocol: string]
  /** Error: a scenario field is at the top level, but belongs inside the field `owner`. */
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

  // The following error codes are about a scenario's servers.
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

  // The following error codes are about Kafka partitions.
  | ["partitionTaken", name: string, index: number]
  | ["notReplica", sid: number, replicas: SidSummary]
  | ["noInSync", replicas: SidSummary]
  | ["tooFewBrokers", factor: number, brokers: number]

  // The following error code is about Elasticsearch's master election.
  | ["tooFewEligible", need: number, have: number]

  // The following error codes are about zoo.cfg files.
  | ["noServerLine"]
  /** A scenario field appears in a zoo.cfg. */
  | ["notInZooCfg"]
  /** Error: a zoo.cfg line has a comment after its value, which ZooKeeper reads as part of the value. */
  | ["commentBehind"]
  | ["serversElsewhere", file: string]
  | ["sidAfterDot", max: number]
  | ["groupAfterDot", max: number]
  | ["sidOnLine", sid: number, line: number]
  | ["groupAgain", group: number]
  | ["twiceInGroup", sid: number]
  | ["inOtherGroup", sid: number, group: number]
  | ["weightAgain", sid: number]

  // The following error codes are about containers in Compose files and Kubernetes manifests.
  /**
   * Error: several containers have the same server id. `isUnset` is true if one container does not set its id and so
   * gets the default.
   */
  | ["sameId", id: string, containers: readonly string[], variable: string, isUnset: boolean]
  | ["idNotListed", container: string, id: string, sids: readonly number[]]
  /** Error: two containers' server lists disagree about the servers in `sids`. */
  | ["listsDiffer", containers: readonly string[], sids: readonly number[]]
  | ["podsUnlisted", replicas: number, listed: number]

  // The following error codes are about a scenario's steps and its initial leader.
  | ["listedTwice", sid: number]
  /**
   * Error: a `start` step gives its sids as a string. It is unclear whether the servers start together or one after
   * another.
   */
  | ["startUnclear", found: MessagePart]
  | ["alreadyUp", sid: number]
  | ["alreadyDown", sid: number]
  | ["alreadyPaused", sid: number]
  | ["notStarted", sid: number]
  | ["isDown", sid: number]
  | ["isUp", sid: number]
  | ["isNotPaused", sid: number]
  /**
   * Error: a scenario step restarts a server that has never started. If the step came from the command line, `word` is
   * the flag to suggest instead.
   */
  | ["startInstead", sid: number, word?: string]
  | ["resumeInstead", sid: number, word?: string]
  | ["restartCrashed", sid: number, word?: string]
  /**
   * Error: a flag such as `--restart` names servers that are still running. `flags` is a corrected command line that
   * stops them first.
   */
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
  /** Error: a sentence refers to "the leader", but the input does not say which server that is. */
  | ["leaderUnsaid"]
  /** Error: a sentence such as "two servers crash" does not say which servers. */
  | ["whichUnsaid", found: string]
  /** Error: a scenario written in sentences makes more than `max` statements about the servers. */
  | ["tooMuchSaid", max: number]
  | ["tooWordy", max: number]
  /** Error: a sentence in the input, or a part of one, is not understood. */
  | ["unclearSentence", found: string]
  | ["unsettled", events: number, ms: number]
  | ["electionTooLarge", servers: number, maxEvents: number]
  | ["waitTooLong", step: number, ms: number, maxEvents: number]
  | ["waitTraceTooLong", step: number, ms: number, maxLines: number]

  // The following error codes are about command-line arguments.
  | ["noServers"]
  | ["flagTwice", first: string, second: string]
  | ["valueCount", values: number, servers: number, sids: SidSummary]
  | ["noScenario", name: string]
  /** An option was given that exists only as a field in scenario files. */
  | ["fieldAsOption", option: string, field: string, example: string]
  | ["noScenarioTerm", name: string, command: string]
  /**
   * Error: the argument given as a scenario name looks like a server count or a list of zxids. `option` is the option
   * that takes such a value.
   */
  | ["noScenarioNumber", name: string, option: string]
  | ["noScenarioNear", name: string, meant: readonly string[]]
  | ["noBuiltin", name: string]
  | ["noBuiltinNear", name: string, meant: string]
  | ["noTrace"]
  /** Error: a built-in scenario was given instead of a trace. `command` is a suggested command that runs it. */
  | ["scenarioAsTrace", name: string, command: string]
  /** Error: a scenario or a log was given instead of a trace. `command` is a suggested command that reads it. */
  | ["otherThanTrace", kind: "description" | "log", command: string]
  | ["wholeTrace", format: string]
  | ["onlyScenario"]
  | ["notIn", protocol: string]
  | ["changedTwice", target: string]
  | ["takesNoValue", found: string]
  | ["nobodyStarts", leader: number]
  | ["nobodyToStart"]
  | ["noLogFiles"]
  /** Error: the logs come from several ensembles. `commands` has one suggested command per ensemble. */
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
  /** Follows an error about a file, to say that `count` more files have the same problem. */
  | ["moreFiles", count: string]
  | ["noLogs"]
  /** The file does not exist, but `meant` has a similar name. */
  | ["noFileNear", meant: string]
  | ["noElectionThen", of: number]
  /** No log lines are in the requested period. `first` and `last` are timestamps as written in the logs. */
  | ["noLinesThen", first: string, last: string]
  | ["noElection", number: number, of: number]
  | ["onlySimulated"]
  | ["counterexampleRerun"]
  | ["nothingToCheck"]
  | ["tooManyVoters", found: number, max: number]
  | ["goesNotWith", option: string]
  | ["goesOnlyWith", option: string]
  /** The output file's extension does not match the output format. */
  | ["otherFormat", ending: string, format: string]
  /** Error: the output file has the extension of a bitmap format, such as .png, which the command cannot write. */
  | ["pixels", ending: string]
  /** The output file is also an input file. */
  | ["outputIsInput"]
  | ["noCommand", name: string]
  /**
   * Error: a file or scenario name was given in place of a command name. `command` is a suggested command line that
   * runs it.
   */
  | ["inputAsCommand", name: string, command: string]
  /**
   * Error: a question or a glossary term was given in place of a command name. `command` is a suggested command line
   * that answers it.
   */
  | ["questionAsCommand", text: string, command: string]
  /** A file was given as the value of an option. `command` is the corrected command line. */
  | ["fileBehindOption", command: string]
  /** The input is a URL. `command` downloads it. */
  | ["isAddress", command: string]
  /** Options were given before the command. `command` is the corrected command line. */
  | ["commandFirst", command: string]
  /** A value was given to an option that takes none. */
  | ["flagWithValue", option: string, value: string]
  /** Error: the user separated an option's values with spaces. `option` is the corrected option to suggest. */
  | ["valuesApart", option: string]
  | ["optionOf", option: string, commands: readonly string[]]
  /** Error: the name given for the output file is the name of a format, so the user probably meant `--format`. */
  | ["formatAsFile", name: string, format: string]
  | ["noArgument", name: string]
  | ["noOptionArgument", option: string]
  | ["tooManyArguments", command: string, expected: number, found: number]
  | ["wrongUsage", text: string]

  // The following error codes are about the status command.
  | ["noAddress"]
  | ["tooManyAddresses", found: number, max: number]
  | ["notWithWatch", option: string]
  /** A file has no PEM block with this label, such as CERTIFICATE. */
  | ["notPem", label: string]
  | ["keyWithoutCert"]
  /** OpenSSL rejected the client certificate or its key with this error code. */
  | ["unusableKey", code: string]

  // The following error codes are about traces.
  | ["notTrace", header: string]
  /** The trace starts with an event instead of its header. */
  | ["headless", header: string]
  /** Error: the input is not a trace, but another JSON document that zk-elect writes. `type` is its type. */
  | ["otherDocument", type: string]
  | ["emptyTrace"]
  | ["cutTrace"]
  | ["cutLine"]
  | ["noType"]
  | ["secondHeader"]
  | ["afterResult"]
  | ["internalError", text: string]
>;

import type { MessagePart } from "./message-parts.ts";

/** What can be unknown. */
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

/** Sids in ascending order: the ends of a run without gaps, or the first of them, and whether there are more. */
export type SidSummary = { from: number; to: number } | { first: readonly number[]; more: boolean };

/**
 * Everything that can be wrong with what the user gave: its kind, and what it tells of. Plain data, in no language and in
 * JSON too; the words are in `errors.ts` of each language. A word of the user comes in the quotes that it needs.
 */
export type ErrorCode = Readonly<
  // A file as a whole.
  | ["empty"]
  | ["ownMessage"]
  | ["notUtf8"]
  | ["isTrace"]
  | ["notLog"]
  | ["emptyFile"]
  | ["isLog"]
  /** What a server answers to srvr, stat or mntr. */
  | ["isStatus"]
  /** Settings of a Kafka that has no ZooKeeper; with the command that shows how it elects. */
  | ["isKraft", command: string]
  /** A docker-compose file whose list of servers comes from a variable. */
  | ["unfilledVariable", name: string]
  /** A zoo.cfg that is still to be filled in, by the first place where. */
  | ["isTemplate", place: string]
  /** Settings of ClickHouse Keeper, which takes ZooKeeper's place; with such a command. */
  | ["isKeeper", command: string]
  | ["isDescription"]
  | ["isMarkup"]
  /**
   * A text in none of the formats, by its first line; with the command that asks what is understood of it, and the flags, or the
   * fields of servers, for the rest.
   */
  | ["noDescription", line: string]
  /** The picture of an election that the program prints for people. */
  | ["isBoard"]
  /** Of another program, or in another format. */
  | ["isDocument", kind: string]
  | ["isImage", kind: string]
  /** ZooKeeper's own data: what is in them is for the server, and says nothing of it. */
  | ["isData", which: "snapshot" | "log"]
  | ["notText"]
  | ["tooLong", max: number]
  | ["refused", reason: MessagePart]
  /** Its end cannot be unpacked. */
  | ["brokenArchive"]
  | ["notWritten", reason: MessagePart]
  | ["cannotWrite", reason: MessagePart]

  // JSON and YAML.
  | ["badJson", expected: MessagePart, found: MessagePart]
  | ["badJsonText"]
  | ["deepJson", max: number]
  /** So many are not told one by one. */
  | ["moreProblems", count: string]
  | ["yamlUnexpected", found: MessagePart]
  /** Fields of one line, which could only stand so in braces. */
  | ["severalFields"]
  /** Between two fields, or items of a list. */
  | ["yamlComma"]
  /** A sign of a Chinese keyboard, and what YAML needs in its place. */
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
  /** Of servers. */
  | ["secondTable"]
  /** A table row such as `#3,9`. */
  | ["commentOrServer", row: string]
  | ["givenTwice", field: string]
  /** A column of numbers in a table that has no zxids. */
  | ["maybeZxids", column: string]

  // Fields and values.
  | ["unknown", kind: UnknownNameKind, word: string]
  | ["unknownOf", kind: UnknownNameKind, word: string, known: readonly string[]]
  | ["unknownNear", kind: UnknownNameKind, word: string, words: readonly string[]]
  /** A system that has no protocol of its own here, and the one by which it elects. */
  | ["electsBy", system: string, protocol: string]
  /** It belongs within another one. */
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
  /** A field of a cluster description. */
  | ["notInZooCfg"]
  /** Behind a value, of which it is a part then. */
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
  /** `isUnset`: one of them has it since nothing gives it another. */
  | ["sameId", id: string, containers: readonly string[], variable: string, isUnset: boolean]
  | ["idNotListed", container: string, id: string, sids: readonly number[]]
  /** What two containers are told of these servers. */
  | ["listsDiffer", containers: readonly string[], sids: readonly number[]]
  | ["podsUnlisted", replicas: number, listed: number]

  // Steps, and who leads.
  | ["listedTwice", sid: number]
  /** Sids as a text. */
  | ["startUnclear", found: MessagePart]
  | ["alreadyUp", sid: number]
  | ["alreadyDown", sid: number]
  | ["alreadyPaused", sid: number]
  | ["notStarted", sid: number]
  | ["isDown", sid: number]
  | ["isUp", sid: number]
  | ["isNotPaused", sid: number]
  /** With the word for what to use, where that is a flag. */
  | ["startInstead", sid: number, word?: string]
  | ["resumeInstead", sid: number, word?: string]
  | ["restartCrashed", sid: number, word?: string]
  /** With the flags that do it. */
  | ["failFirst", sids: readonly number[], flags: string]
  | ["pauseFirst", sids: readonly number[], flags: string]
  | ["reachObserver", sid: number, participants: SidSummary]
  | ["momentOfMany", sids: readonly number[]]
  | ["restartDown", sid: number, word?: string]
  | ["leaderObserves", sid: number]
  | ["leaderWeightless", sid: number]
  | ["leaderStarts", sid: number, by: MessagePart]
  | ["leaderDown", sid: number]
  /** Something happens to the leader, and nothing says who that is. */
  | ["leaderUnsaid"]
  /** A sentence says that something happens to a number of servers, without naming them. */
  | ["whichUnsaid", found: string]
  /** Sentences say more of the servers than is read. */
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
  /** A field that only a written description has. */
  | ["fieldAsOption", option: string, field: string, example: string]
  | ["noScenarioTerm", name: string, command: string]
  /** A number of servers, or their zxids, and the option that takes them. */
  | ["noScenarioNumber", name: string, option: string]
  | ["noScenarioNear", name: string, meant: readonly string[]]
  | ["noBuiltin", name: string]
  | ["noBuiltinNear", name: string, meant: string]
  | ["noTrace"]
  /** With the command that draws it. */
  | ["scenarioAsTrace", name: string, command: string]
  /** With the command that reads it. */
  | ["otherThanTrace", kind: "description" | "log", command: string]
  | ["wholeTrace", format: string]
  | ["onlyScenario"]
  | ["notIn", protocol: string]
  | ["changedTwice", target: string]
  | ["takesNoValue", found: string]
  | ["nobodyStarts", leader: number]
  | ["nobodyToStart"]
  | ["noLogFiles"]
  /** With a command for each. */
  | ["severalEnsembles", commands: readonly string[]]
  | ["packed", kind: string, command: string]
  /** In an archive; with the command that unpacks the outer one. */
  | ["innerArchive", command: string]
  | ["encrypted", command: string]
  /** Of an archive that was split; with the command that puts it together. */
  | ["archivePart", command: string]
  /** Than logs do, and perhaps than there is room for. */
  | ["newestFirstTooLarge", maxMiB: number]
  | ["unpacksToMore", command: string]
  /** An archive that comes through a pipe, and has to be held. */
  | ["longPipe", megabytes: number]
  | ["notServerLog"]
  /** So many more have the problem that was told before. */
  | ["moreFiles", count: string]
  | ["noLogs"]
  /** There is no file of that name, and another one that may be meant. */
  | ["noFileNear", meant: string]
  | ["noElectionThen", of: number]
  /** `first` and `last` are times as the logs write them. */
  | ["noLinesThen", first: string, last: string]
  | ["noElection", number: number, of: number]
  | ["onlySimulated"]
  | ["goesNotWith", option: string]
  | ["goesOnlyWith", option: string]
  /** Of the name of an output file: how it ends, and the format that is printed. */
  | ["otherFormat", ending: string, format: string]
  /** A picture of pixels, where the command draws in other formats. */
  | ["pixels", ending: string]
  /** Of an output file. */
  | ["outputIsInput"]
  | ["noCommand", name: string]
  /** A file or a scenario, and the command that runs it. */
  | ["inputAsCommand", name: string, command: string]
  /** A question, or a word that has a meaning here, and the command that answers. */
  | ["questionAsCommand", text: string, command: string]
  /** With the command that reads the file. */
  | ["fileBehindOption", command: string]
  /** With the command that saves what stands there. */
  | ["isAddress", command: string]
  /** The arguments in their order. */
  | ["commandFirst", command: string]
  /** An option that takes none. */
  | ["flagWithValue", option: string, value: string]
  /** Of the commands that have it. */
  /** The option as it is to be given: its values stood apart. */
  | ["valuesApart", option: string]
  | ["optionOf", option: string, commands: readonly string[]]
  /** Of an output file. */
  | ["formatAsFile", name: string, format: string]
  | ["noArgument", name: string]
  | ["noOptionArgument", option: string]
  | ["tooManyArguments", command: string, expected: number, found: number]
  | ["wrongUsage", text: string]

  // Traces.
  | ["notTrace", header: string]
  /** An event comes first. */
  | ["headless", header: string]
  /** By its type. */
  | ["otherDocument", type: string]
  | ["emptyTrace"]
  | ["cutTrace"]
  | ["cutLine"]
  | ["noType"]
  | ["secondHeader"]
  | ["afterResult"]
  | ["internalError", text: string]
>;

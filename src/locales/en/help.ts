/** A command that can be typed, and what comes of it; the note may be empty. */
export type Example = readonly [command: string, note: string];

/** What `--help` says of a command: its arguments and options by name, without dashes. */
export interface CommandHelp {
  readonly description: string;
  readonly arguments: Readonly<Record<string, string>>;
  /** Those that only this command has, or that mean something of their own here. */
  readonly options: Readonly<Record<string, string>>;
  readonly examples: readonly Example[];
}

const input = "a trace, logs of real servers, a cluster description, a built-in name, or - for standard input";
const scenario = "a cluster description (YAML, JSON, zoo.cfg), - for standard input, or a built-in name";

/** The help, in English. The other languages have the same keys. */
export const en = {
  /** By the titles that Commander gives. */
  titles: { "Usage:": "Usage:", "Arguments:": "Arguments:", "Options:": "Options:", "Commands:": "Commands:" },
  examples: "Examples:",
  choices: (names: readonly string[]) => `choices: ${names.join(", ")}`,
  byDefault: (value: string) => `default: ${value}`,
  /** What stands behind a description, such as the choices. */
  extra: (texts: readonly string[]) => ` (${texts.join("; ")})`,

  /** What each schema is of. */
  schemas: {
    cluster: "a cluster description, which simulate, explain and compare read",
    trace: "a line of a trace: simulate --json, trace",
    explanation: "explain --json, with --why-not and --what-if, too",
    diagnosis: "diagnose --json",
    comparison: "compare --json",
    elections: "trace --list --json",
    replay: "trace --replay --json",
    quiz: "quiz --json",
    lessons: "learn --json",
    lesson: "learn 3 --json",
    rules: "rules --json, of a term, --myths and --source, too",
    scenarios: "scenarios --json",
  },

  program: {
    description: "See how a ZooKeeper ensemble elects its leader, vote by vote.",
    start: "Start here:",
    topics: (names: readonly string[]) => `More: zk-elect help ${names.join(", ")}`,
    examples: [
      ["zk-elect simulate", "the classic example: five servers, two fail"],
      ["zk-elect explain", "why it ended so"],
      ["zk-elect learn", "how it works, in thirteen short lessons"],
      ["zk-elect scenarios", "all the examples, by name"],
      ["zk-elect diagnose logs/", "your own servers: what is wrong with them"],
      ["zk-elect explain logs/", "and why they elected whom they did"],
    ] as readonly Example[],
  },

  /** Options that mean the same wherever they are. */
  options: {
    version: "print the version",
    quiet: "no notes, hints or progress on standard error; with every command",
    help: "print this help",
    lang: "language of the words",
    output: "write to a file instead of standard output",
    ascii: "plain ASCII instead of other signs",
    "no-color": "no colour, even on a terminal",
    format: "how to print it",
    json: "print JSON (the same as --format json)",
    tz: "time zone of the logs, such as Asia/Shanghai or +08:00 (UTC)",

    servers: "how many servers, or their sids: 5, or 1,2,4",
    zxid: "last write of each server, or one for all: 8,8,7, 0x100000008, 1:8; - if unknown",
    epoch: "currentEpoch of each server, or one for all",
    observers: "who has no vote: 4,5",
    leader: "who is the leader at the start",
    start: "who starts, one after another; 1+2,3 starts 1 and 2 together",
    fail: "who fails, all at once; given again: one after another",
    restart: "crashed servers that come back",
    pause: "servers that stop, as in a long garbage collection",
    resume: "paused servers that go on",
    heal: "all reach each other again",
    write: "so many writes are committed",
    wipe: "servers that are down get an empty disk",
    partition: "who still reaches whom when the network splits: 1,2,3/4,5",
    seed: "seed of a random latency or loss",
    latency: "one-way latency in ms, fixed or a range: 1, 1-20",
    loss: "share of notifications that are lost, 0 to 1",
    protocol: "how they elect: zookeeper, or another one that zk-elect knows",
    set: "an option of a protocol, or of the timing: timing.tickTime=500; or release=3.9.3; may be repeated",

    messages: "every vote that was sent, round by round",
    step: "only this step of the story",
    full: "every step, however long the story is",
    rounds: "only these rounds, such as 2 or 1-2 (with every message)",
    server: "only the rows of these servers, such as 1,4 (with every message)",
    phases: "also what follows an election: discovery, synchronization, broadcast (with every message)",
  } as Readonly<Record<string, string>>,

  commands: {
    simulate: {
      description: "run an election and show it on a board: a column a server, time running down",
      arguments: { scenario },
      options: {
        play: "a row at a time: Enter shows the next one",
        json: "print the trace (the same as --format ndjson)",
      },
      examples: [
        ["zk-elect simulate", "five servers, of which two fail"],
        ["zk-elect simulate --servers 5 --zxid 8,8,8,7,7 --epoch 1 --leader 3 --fail 3,5", "the same from flags"],
        ["zk-elect simulate --servers 5 --start 1,2,3,4,5", "one after another"],
        ["zk-elect simulate zoo.cfg --zxid 9,8,8", "your own ensemble"],
        ["zk-elect simulate late-joiner --json | jq .type", "for a program"],
      ],
    },
    explain: {
      description: "say why an election ended as it did, in words",
      arguments: { input },
      options: {
        "why-not": "only this server: why it did not win, and with what it would have",
        "what-if": 'both outcomes, with such changes as "4.zxid=9" or "5.up"',
        server: "the story as these servers saw it, such as 1,4",
        round: "only these rounds, such as 2 or 1-2",
        full: "every vote and every comparison",
        brief: "the answer alone, in one line",
        source: "the Java class and method behind each step",
        json: "print the facts (the same as --format json)",
      },
      examples: [
        ["zk-elect explain late-joiner", ""],
        ["zk-elect explain --servers 5 --zxid 8,8,8,7,7 --epoch 1 --leader 3 --fail 3,5", ""],
        ["zk-elect explain five-server-restart --why-not 4", ""],
        ['zk-elect explain five-server-restart --what-if "4.zxid=9"', ""],
        ["zk-elect simulate late-joiner --json | zk-elect explain --server 5", ""],
        ["zk-elect explain logs/", ""],
      ],
    },
    table: {
      description: "show a trace as simulate shows it",
      arguments: { trace: "a trace (NDJSON or a JSON array); standard input when it is a pipe, or -" },
      options: { json: "print the trace as one JSON document (the same as --format json)" },
      examples: [
        ["zk-elect simulate late-joiner --json | zk-elect table", ""],
        ["zk-elect table trace.ndjson --format markdown", ""],
      ],
    },
    trace: {
      description: "turn logs of real servers into a trace of their elections",
      arguments: {
        logs: "files, directories, archives or patterns, also gzipped; standard input when it is a pipe, or -",
      },
      options: {
        list: "list the elections in the logs, a line each",
        election: "only that one of the list",
        since: "only elections that go on after it, such as 09:54 or 2026-11-22T09:54",
        until: "only elections that begin before it",
        all: "all elections; without any of these the last one, and one that still goes on",
        replay: "hold what servers did against the protocol; exit 1 where they differ",
        config: "the ensemble's zoo.cfg; without it, members are those that the logs speak of",
        json: "print the trace; of a list or a replay one JSON document (the same as --format ndjson)",
      },
      examples: [
        ["zk-elect trace logs/*.log | zk-elect explain", ""],
        ["zk-elect trace logs --list", ""],
        ["zk-elect trace logs --election 2 --format table", ""],
        ["docker compose logs --no-color | zk-elect trace - --format table", ""],
        ["zk-elect trace logs --replay", ""],
      ],
    },
    diagnose: {
      description: "say what is wrong with an ensemble, by its logs and configurations",
      arguments: {
        paths:
          "server logs, zoo.cfg, dynamic and myid files, docker-compose files, saved answers to srvr, directories or archives of them, or - for standard input",
      },
      options: {
        json: "print the findings (the same as --format json)",
        since: "only what was still seen after it, such as 09:54 or 2026-11-22T09:54",
        until: "as if the logs ended then",
        ignore: "findings that do not count, by their kinds: slow-disk,even-ensemble; may be repeated",
      },
      examples: [
        ["zk-elect diagnose /var/log/zookeeper", ""],
        ["zk-elect diagnose zk*/zookeeper.log zk*/zoo.cfg zk*/myid", ""],
        ["kubectl logs --prefix --tail=-1 -l app=zk | zk-elect diagnose -", ""],
        ["zk-elect diagnose conf/ --format github --ignore even-ensemble", ""],
      ],
    },
    compare: {
      description: "run the same failure under other election systems, side by side",
      arguments: { scenario },
      options: {
        protocols: "only these, such as zookeeper,raft",
        runs: "as many runs, each with a seed of its own: medians, worst cases, histograms",
        json: "print the comparison as one JSON document (the same as --format json)",
      },
      examples: [
        ["zk-elect compare five-server-restart", ""],
        ["zk-elect compare no-quorum --protocols zookeeper,curator", ""],
        ["zk-elect compare --servers 5 --leader 3 --fail 3", ""],
        ["zk-elect compare five-server-restart --runs 1000", ""],
        ["zk-elect compare five-server-restart --set raft.preVote=true", ""],
      ],
    },
    learn: {
      description: "thirteen short lessons on elections, each with questions",
      arguments: { n: "which one, 1 to 13; without it a list, and where you stopped" },
      options: {
        "no-save": "do not remember where you stop (it is in $XDG_STATE_HOME/zk-elect/learn.json)",
        json: "print JSON (the same as --format json)",
      },
      examples: [
        ["zk-elect learn", ""],
        ["zk-elect learn 3 -o lesson.md", "for a class"],
      ],
    },
    quiz: {
      description: "be asked what happens next, and learn why",
      arguments: { scenario: input },
      options: {
        random: "about made-up elections, without end; the same ones for one --seed",
        questions: "how many questions at most",
        answers: "mark these answers, such as a,c,b (- leaves one out); exit 1 if one is not right",
        json: "print questions and answers as one JSON document (the same as --format json)",
        seed: "with --random: which elections; else the seed of a random latency or loss",
      },
      examples: [
        ["zk-elect quiz five-server-restart", ""],
        ["zk-elect quiz --random", ""],
        ["zk-elect quiz logs/", "about the last election of your own servers"],
        ["zk-elect quiz late-joiner -o quiz.md", "a sheet for a class"],
        ["zk-elect quiz late-joiner --answers b,a", "marked"],
      ],
    },
    rules: {
      description: "print the rules of the election, and common misunderstandings",
      arguments: { term: "a word, by any name (epoch, recvset, 选举轮次, lookForLeader), or a question" },
      options: {
        myths: "everything that is often said, and wrong",
        source: "the way through ZooKeeper's source, from its start to the end of an election",
      },
      examples: [
        ["zk-elect rules --lang zh-CN", ""],
        ["zk-elect rules epoch", ""],
        ["zk-elect rules --myths", ""],
        ["zk-elect rules --json", ""],
      ],
    },
    completion: {
      description: "print a script with which a shell completes commands, options and scenarios",
      arguments: { shell: "bash, zsh or fish" },
      options: {},
      examples: [
        ["source <(zk-elect completion bash)", "in ~/.bashrc; zsh in ~/.zshrc"],
        ["zk-elect completion fish | source", "in ~/.config/fish/config.fish"],
      ],
    },
    scenarios: {
      description: "list the built-in scenarios, print one as YAML, or play with them all on a page",
      arguments: { name: "which one to print" },
      options: { json: "print JSON" },
      examples: [
        ["zk-elect scenarios late-joiner > mine.yaml", "copy one, to change it"],
        ["zk-elect simulate mine.yaml", "and run that"],
        ["zk-elect scenarios -o playground.html", "a page to play with"],
      ],
    },
    schema: {
      description: "print the JSON Schema of a format, or list the formats",
      arguments: { name: "which format: cluster, trace, explanation and others; without it they are listed" },
      options: { json: "print JSON; without a name all schemas" },
      examples: [
        ["zk-elect schema", ""],
        ["zk-elect schema cluster -o cluster.schema.json", "for an editor"],
      ],
    },
    help: {
      description: "explain a command",
      arguments: { command: "which one" },
      options: {},
      examples: [],
    },
  } satisfies Record<string, CommandHelp>,
};

/** What a language must provide. */
export type HelpMessages = Omit<typeof en, "commands"> & {
  readonly commands: Readonly<Record<keyof typeof en.commands, CommandHelp>>;
};

/** The pages of `zk-elect help TOPIC`. The example scenario can be run unchanged. */
export const topics = {
  scenario: `A scenario is a YAML or JSON file. What you leave out has a default.

servers: 5              # or [{ sid: 1, zxid: 8 }, { sid: 2, role: observer }]
leader: 5               # who leads at first; without it all start together
steps:                  # each goes on until the cluster has settled
  - start: [1, 2]       # both together; one after another: a step for each
  - fail: [5]           # a crash
  - write: 2            # so many transactions are committed
  - restart: [5]
  - pause: [4]          # the process stops, its connections open
  - resume: [4]
  - partition: [[1, 2], [3, 4, 5]]
  - heal: true
expect: { leader: 5 }   # else the exit code is 1

  zk-elect simulate mine.yaml                 run it
  zk-elect scenarios late-joiner > mine.yaml  begin with an example
  zk-elect schema cluster                     every field
`,
  json: `--json prints for programs what is otherwise printed for people.

simulate and trace print a trace: one JSON object a line. The first describes
the cluster, the last is the result; between them stands each event, with its
time t in ms. zxids are texts such as "0x100000008".

  zk-elect simulate --json | jq -r .type | sort | uniq -c  which events
  zk-elect simulate --json | zk-elect explain              explain reads it
  zk-elect schema trace                                    every field

All other commands print one document. --format document gives it a type and a
version everywhere; --json keeps the forms of release 0.1.

  zk-elect schema                                          which documents
`,
  "exit-codes": `0  done, and everything that was expected held
1  done, but the answer is no: an expectation failed, or something is wrong
2  wrong usage or bad input; standard error says where
3  a fault of zk-elect itself
4  not decided: diagnose was not given enough to judge
`,
};

export type HelpTopics = typeof topics;

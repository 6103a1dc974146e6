import type { Example } from "./help.en.ts";

/** Text, and lists of example commands. */
export type Topic = readonly (string | readonly Example[])[];

export type HelpTopics = Readonly<Record<"scenario" | "json" | "exit-codes", Topic>>;

/** The pages of `zk-elect help TOPIC`. Keep the example in `scenario` valid, so that users can copy and run it. */
export const messages: HelpTopics = {
  scenario: [
    `A scenario is a YAML or JSON file. Omitted fields have default values.

servers: 5              # or [{ sid: 1, zxid: 8 }, { sid: 2, role: observer }]
leader: 5               # initial leader; if omitted, all start together
steps:                  # each step runs until the cluster has settled
  - start: [1, 2]       # start together; use separate steps to start in turn
  - fail: [5]           # a crash, also "stop"; or a role: leader, follower, all
  - write: 2            # commit two transactions
  - restart: [5]        # "restart: leader" brings the old leader back
  - pause: [4]          # the process freezes; its connections stay open
  - resume: [4]
  - partition: [[1, 2], [3, 4, 5]]
    for: 100            # end this step after 100 ms, settled or not
  - heal: true
expect: { leader: 5 }   # exit with code 1 if the result differs
`,
    [
      ["zk-elect simulate mine.yaml", "run it"],
      ["zk-elect scenarios late-joiner > mine.yaml", "start from an example"],
      ["zk-elect schema cluster", "every field"],
    ],
  ],
  json: [
    `--json prints machine-readable output.

simulate and trace print a trace: one JSON object per line. The first line
describes the cluster and the last is the result. Each line between them is an
event, with its time t in ms. zxids are strings such as "0x100000008".
`,
    [
      ["zk-elect simulate --json | jq -r .type | sort | uniq -c", "count event types"],
      ["zk-elect simulate --json | zk-elect explain", "explain a trace"],
      ["zk-elect schema trace", "every field"],
    ],
    `To get the election table instead, with every server's vote in each round:
`,
    [
      ["zk-elect simulate --format document", "also with table and trace"],
      ["zk-elect schema election-table", "every field"],
    ],
    `All other commands print one JSON document. With --json, some of them omit the
fields type and version. In a new script, use --format document instead, which
always includes both fields.
`,
    [["zk-elect schema", "list the formats"]],
  ],
  "exit-codes": [
    `0  success, and all expectations were met
1  negative result: an expectation failed, or a problem was found
2  wrong usage or bad input; standard error says where
3  an internal error in zk-elect
4  undecided: there was too little evidence, or a search was incomplete
`,
  ],
};

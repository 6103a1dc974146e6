import { expect } from "vitest";
import { sampleEach } from "../../../support/tiers.ts";
import { problemsOf } from "../helpers.ts";

/** YAML scenarios with invalid steps, each with all its expected errors (without the file name). */
const cases: { [what: string]: { text: string; problems: string[] } } = {
  "unknown and malformed steps": {
    text: [
      "servers: 3",
      "steps:",
      "- explode: [3]",
      "- strat: [1]",
      "- {}",
      "- for: 5",
      "- { fail: [1], heal: true }",
      "- fail",
      "- { fail: [1], fro: 5 }",
      "- isolate: [1]",
    ].join("\n"),
    problems: [
      '3:3: steps[0]: unknown step "explode"; known: start, fail, restart, wipe, pause, resume, partition, cut, heal, write, wait, command',
      '4:3: steps[1]: unknown step "strat"; did you mean start?',
      "5:3: steps[2]: the step has no action; add one of: start, fail, restart, wipe, pause, resume, partition, cut, heal, write, wait, command",
      "6:3: steps[3]: the step has no action; add one of: start, fail, restart, wipe, pause, resume, partition, cut, heal, write, wait, command",
      "7:3: steps[4]: this step has more than one action (fail, heal); use one step per action",
      '8:3: steps[5]: expected a step such as { fail: [3] }, found "fail"',
      '9:16: steps[6]: unknown field "fro"; did you mean for?',
      '10:3: steps[7]: unknown step "isolate"; did you mean partition?',
    ],
  },
  "invalid values in steps": {
    text: [
      "servers: 3",
      "steps:",
      "- fail: 1.5",
      "- fail: []",
      "- fail: [x]",
      "- heal: false",
      "- write: 0",
      "- wait: -1",
      "- { wait: 3, for: 1.5 }",
      "- partition: []",
      "- partition: [1]",
      "- partition: [[]]",
    ].join("\n"),
    problems: [
      "3:9: steps[0].fail: expected a list of server ids such as [3], found 1.5",
      "4:9: steps[1].fail: expected a list of server ids such as [3], found an empty list",
      '5:10: steps[2].fail[0]: expected a server id (an integer from 0 to 9007199254740991), found "x"',
      "6:9: steps[3].heal: expected true, found false",
      "7:10: steps[4].write: expected a number of transactions (an integer from 1 to 2147483647), found 0",
      "8:9: steps[5].wait: expected a time in milliseconds (an integer from 0 to 2147483647), found -1",
      "9:19: steps[6].for: expected a time in milliseconds (an integer from 0 to 2147483647), found 1.5",
      "10:14: steps[7].partition: expected a list of lists of server ids such as [[1, 2], [3]], found an empty list",
      "11:15: steps[8].partition[0]: expected a list of server ids such as [3], found 1",
      "12:15: steps[9].partition[0]: expected a list of server ids such as [3], found an empty list",
    ],
  },
  "malformed writes": {
    text: [
      "servers: 3",
      "steps:",
      "- write: two",
      "- write: []",
      "- write: {}",
      "- write: { n: 0, reach: 3 }",
      "- write: { n: 1, reach: [x] }",
      "- write: { n: 1, reach: [3], reech: [2] }",
    ].join("\n"),
    problems: [
      '3:10: steps[0].write: expected a number of transactions (an integer from 1 to 2147483647), found "two"',
      "4:10: steps[1].write: expected a number of transactions (an integer from 1 to 2147483647), found an empty list",
      "5:10: steps[2].write.n: no value was given for this field; expected a number of transactions (an integer from 1 to 2147483647)",
      "6:15: steps[3].write.n: expected a number of transactions (an integer from 1 to 2147483647), found 0",
      "6:25: steps[3].write.reach: expected a list of server ids such as [3], found 3",
      '7:26: steps[4].write.reach[0]: expected a server id (an integer from 0 to 9007199254740991), found "x"',
      '8:30: steps[5].write: unknown field "reech"; did you mean reach?',
    ],
  },
  "writes that reach unknown or repeated servers": {
    text: "servers: 3\nsteps:\n- write: { n: 1, reach: [4, 2, 2] }",
    problems: [
      "3:26: steps[0].write.reach[0]: no server 4; servers are 1 to 3",
      "3:32: steps[0].write.reach[2]: server 2 is in this list twice",
    ],
  },
  "writes that reach an observer": {
    text: "servers: [{ sid: 1 }, { sid: 2 }, { sid: 4, role: observer }]\nsteps:\n- write: { n: 1, reach: [2, 4] }",
    problems: [
      "3:29: steps[0].write.reach[1]: server 4 is an observer, so it receives no proposals; choose from the participants: 1, 2",
    ],
  },
  "steps that cannot happen": {
    text: [
      "servers: 3",
      "leader: 2",
      "steps:",
      "- fail: [9, 1, 1]",
      "- fail: [1]",
      "- pause: [1]",
      "- restart: [3]",
      "- resume: [3]",
      "- partition: [[1, 7], [2, 2]]",
      "- pause: [3]",
      "- pause: [3]",
      "- restart: [3]",
      "- fail: [3]",
      "- resume: [3]",
    ].join("\n"),
    problems: [
      "4:10: steps[0].fail[0]: no server 9; servers are 1 to 3",
      "4:16: steps[0].fail[2]: server 1 is in this list twice",
      "5:10: steps[1].fail[0]: server 1 is already down",
      "6:11: steps[2].pause[0]: server 1 is down",
      "8:12: steps[4].resume[0]: server 3 is not paused",
      "9:19: steps[5].partition[0][1]: no server 7; servers are 1 to 3",
      "9:27: steps[5].partition[1][1]: server 2 is in this list twice",
      "11:11: steps[7].pause[0]: server 3 is already paused",
      "12:13: steps[8].restart[0]: server 3 is paused and has not crashed; to let it continue, use resume",
      "14:12: steps[10].resume[0]: server 3 is down, not paused; to start it again, use restart",
    ],
  },
  "steps that conflict with when a server starts": {
    text: [
      "servers: 3",
      "steps:",
      "- restart: [1]",
      "- start: [1]",
      "- pause: [2]",
      "- resume: [3]",
      "- start: [1]",
      "- fail: [1]",
      "- start: [1]",
      "- start: [2]",
      "- fail: [3]",
      "expect: { leader: 3 }",
    ].join("\n"),
    problems: [
      "3:13: steps[0].restart[0]: server 1 has not started yet; to start it, use start",
      "4:11: steps[1].start[0]: server 1 is already up",
      "5:11: steps[2].pause[0]: server 2 has not started",
      "6:12: steps[3].resume[0]: server 3 has not started",
      "7:11: steps[4].start[0]: server 1 is already up",
      "10:11: steps[7].start[0]: server 2 is already up",
      "12:19: expect.leader: server 3 is down after the last step, so it cannot be the expected leader",
    ],
  },
  "an expected leader that never starts": {
    text: "servers: 3\nsteps: [{ start: [1, 2] }]\nexpect: { leader: 3 }",
    problems: ["3:19: expect.leader: server 3 is down after the last step, so it cannot be the expected leader"],
  },
};

sampleEach(Object.entries(cases))("reports %s", async (_, { text, problems }) => {
  expect(await problemsOf(text, "c.yaml")).toEqual(problems.map((problem) => `c.yaml:${problem}`));
});

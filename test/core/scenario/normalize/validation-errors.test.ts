import { describe, expect, test } from "vitest";
import { sampleEach } from "../../../support/tiers.ts";
import { scenarioAdvice } from "../field-advice.ts";
import { problemsOf } from "../helpers.ts";

/** Invalid YAML scenarios, each with all its expected errors (without the file name). */
const cases: { [what: string]: { text: string; problems: string[] } } = {
  "a file with only a comment": {
    text: "\n# only a comment\n",
    problems: [" this input is empty; expected a scenario (JSON, YAML or zoo.cfg)"],
  },
  "a null document": {
    text: "---\n",
    problems: ['1:4: expected a scenario such as {"zxids": [8, 8, 7], "fail": [2]}, found nothing'],
  },
  "a list instead of a scenario": {
    text: "- 1",
    problems: ['1:1: expected a scenario such as {"zxids": [8, 8, 7], "fail": [2]}, found a list'],
  },
  "a sentence instead of a scenario": {
    text: "some servers",
    problems: [
      '1:1: expected a scenario (YAML, JSON, a table or zoo.cfg), found "some servers"; try describing the cluster with flags, for example: zk-elect simulate --servers 5 --zxid 8,8,8,7,7 --leader 3 --fail 3,5',
    ],
  },
  "a missing servers field": {
    text: "leader: 1",
    problems: ["1:1: servers: no value was given for this field; expected a list of servers, or a number of servers"],
  },
  "a server count written as a word": {
    text: "servers: five",
    problems: ['1:10: servers: expected a list of servers, or a number of servers, found "five"'],
  },
  "zero servers": {
    text: "servers: 0",
    problems: ["1:10: servers: expected a number of servers from 1 to 2000, found 0"],
  },
  "a fractional server count": {
    text: "servers: 1.5",
    problems: ["1:10: servers: expected a number of servers from 1 to 2000, found 1.5"],
  },
  "an empty list of servers": {
    text: "servers: []",
    problems: ["1:10: servers: expected a list of servers, found an empty list"],
  },
  "every unknown or missing field": {
    text: "sevrers: 1\nservers:\n  - { sid: 1, zxidd: 8 }\n  - { zxid: 8, foo: 1, rolle: 2 }\n  - 3\n",
    problems: [
      '1:1: unknown field "sevrers"; did you mean servers?',
      '3:15: servers[0]: unknown field "zxidd"; did you mean zxid?',
      "4:5: servers[1].sid: no value was given for this field; expected a server id",
      '4:16: servers[1]: unknown field "foo"; a valid example is {"sid": 1, "zxid": 8, "epoch": 1, "failed": true}. Remove or correct the field. For more fields, run: zk-elect help scenario',
      '4:24: servers[1]: unknown field "rolle"; did you mean role?',
    ],
  },
  "nested fields at the top level": {
    text: "servers: 5\nweight: [8, 8, 8, 7, 7]\nfail: [3]\nheal: true\nlatency: 5\ntickTime: 500\n",
    problems: [
      '2:1: the field "weight" is not allowed at the top level; it belongs inside servers',
      '3:1: the field "fail" is not allowed at the top level; it belongs inside steps',
      '4:1: the field "heal" is not allowed at the top level; it belongs inside steps',
      '5:1: the field "latency" is not allowed at the top level; it belongs inside network',
      '6:1: the field "tickTime" is not allowed at the top level; it belongs inside timing',
    ],
  },
  "bad zxids": {
    text: [
      "servers:",
      "- { sid: 1, zxid: '0x1ffffffffffffffff' }",
      "- { sid: 2, zxid: -1 }",
      "- { sid: 3, zxid: '8a' }",
      "- { sid: 4, zxid: '5000000000:1' }",
      "- { sid: 5, zxid: 18446744073709551616 }",
      "- { sid: 6, zxid: 1.5 }",
      "- { sid: 7, zxid: }",
    ].join("\n"),
    problems: [
      '2:19: servers[0].zxid: "0x1ffffffffffffffff" does not fit in 64 bits (0x0 to 0xffffffffffffffff)',
      '3:19: servers[1].zxid: expected a zxid (an integer, "0x…" or "epoch:counter"), found -1',
      '4:19: servers[2].zxid: expected a zxid (an integer, "0x…" or "epoch:counter"), found "8a"',
      '5:19: servers[3].zxid: "5000000000:1" is out of range; the epoch and the counter must each fit in 32 bits (0 to 4294967295)',
      "6:19: servers[4].zxid: 18446744073709551616 does not fit in 64 bits (0x0 to 0xffffffffffffffff)",
      '7:19: servers[5].zxid: expected a zxid (an integer, "0x…" or "epoch:counter"), found 1.5',
      '8:19: servers[6].zxid: expected a zxid (an integer, "0x…" or "epoch:counter"), found nothing',
    ],
  },
  "invalid values in a server's fields": {
    text: [
      "servers:",
      "- sid: -1",
      "- sid: 9007199254740993",
      "- sid: 3",
      "  epoch: 4294967296",
      "  electionEpoch: -1",
      "  role: master",
      "  weight: -1",
      "  group: a",
    ].join("\n"),
    problems: [
      "2:8: servers[0].sid: expected a server id (an integer from 0 to 9007199254740991), found -1",
      "3:8: servers[1].sid: expected a server id (an integer from 0 to 9007199254740991), found 9007199254740993",
      "5:10: servers[2].epoch: expected an integer from 0 to 4294967295, found 4294967296",
      "6:18: servers[2].electionEpoch: expected an integer from 0 to 4294967295, found -1",
      '7:9: servers[2].role: expected participant, observer, leader, follower, up or down, found "master"',
      "8:11: servers[2].weight: expected an integer from 0 to 2147483647, found -1",
      '9:10: servers[2].group: expected an integer from 0 to 9007199254740991, found "a"',
    ],
  },
  "a duplicate sid": {
    text: "servers:\n- { sid: 7 }\n- { sid: 2 }\n- { sid: 7 }",
    problems: ["4:10: servers[2].sid: server id 7 is already used by servers[0]"],
  },
  "a weight without groups, and an observer in a group": {
    text: "servers:\n- { sid: 2, weight: 3 }\n- { sid: 3, role: observer, group: 1 }",
    problems: [
      "2:21: servers[0].weight: weights apply only with groups; give every participant a group",
      "3:36: servers[1].group: server 3 is an observer; only participants have a group",
    ],
  },
  "participants without a group": {
    text: "servers:\n- { sid: 1, group: 1 }\n- { sid: 2 }\n- { sid: 3 }\n- { sid: 4, role: observer }",
    problems: ["3:3: servers[1]: servers 2, 3 have no group; if one server has a group, every participant needs one"],
  },
  "a cluster with only observers": {
    text: "servers:\n- { sid: 4, role: observer }\nleader: 4\nexpect: { leader: 4 }",
    problems: [
      "2:1: servers: every server is an observer; expected at least one participant",
      "3:9: leader: server 4 is an observer and cannot lead",
      "4:19: expect.leader: server 4 is an observer and cannot lead",
    ],
  },
  "a leader that cannot lead": {
    text: "servers: [{ sid: 1, group: 1, weight: 0 }, { sid: 2, group: 1 }]\nleader: 1\nexpect: { leader: 3 }",
    problems: [
      "2:9: leader: server 1 has weight 0 and cannot lead",
      "3:19: expect.leader: no server 3; servers are 1, 2",
    ],
  },
  "an initial leader that a step starts": {
    text: "servers: 3\nleader: 2\nsteps:\n- start: [2]",
    problems: [
      "2:9: leader: server 2 is the initial leader, so it is already up and steps[0] cannot start it; remove either steps[0] or the initial leader",
    ],
  },
  "bad network and timing": {
    text: [
      "servers: 3",
      "network: { latency: [20, 1], loss: 2, seed: -1, speed: 1 }",
      "timing: { tickTime: 0, initLimit: 1000001, maxNotificationInterval: x }",
    ].join("\n"),
    problems: [
      "2:36: network.loss: expected a probability from 0 to 1, found 2",
      "2:45: network.seed: expected an integer from 0 to 4294967295, found -1",
      '2:49: network: unknown field "speed"; did you mean seed?',
      "3:21: timing.tickTime: expected a time in milliseconds (an integer from 1 to 2147483647), found 0",
      "3:35: timing.initLimit: expected a number of ticks (an integer from 1 to 1000000), found 1000001",
      '3:69: timing.maxNotificationInterval: expected a time in milliseconds (an integer from 1 to 2147483647), found "x"',
    ],
  },
  "reversed ranges": {
    text: "servers: 3\nnetwork: { latency: [20, 1] }\ntiming: { maxNotificationInterval: 100 }",
    problems: [
      "2:21: network.latency: expected [min, max] with min not larger than max, found [20, 1]",
      "3:36: timing.maxNotificationInterval: minNotificationInterval (200) is larger than maxNotificationInterval (100)",
    ],
  },
  "a range with one number": {
    text: "servers: 3\nnetwork: { latency: [1] }",
    problems: ["2:21: network.latency: expected milliseconds, or [min, max], found a list"],
  },
  "values of the wrong type": {
    text: "servers: 3\ntitle: 5\nsource: [1]\nuntil: never\nexpect: 3\nsteps: 5\ntiming: 3\nnetwork: []\nleader: x",
    problems: [
      "2:8: title: expected text, or { en: …, zh-CN: …, zh-TW: … }, found 5",
      "3:9: source: expected text, found a list",
      '4:8: until: expected elected or established, found "never"',
      "5:9: expect: expected an object such as { leader: 2 }, found 3",
      "6:8: steps: expected a list of steps such as [{ fail: [3] }], found 5",
      "7:9: timing: expected an object such as { tickTime: 2000 }, found 3",
      "8:10: network: expected an object such as { latency: 1, loss: 0, seed: 1 }, found an empty list",
      '9:9: leader: expected a server id (an integer from 0 to 9007199254740991) or null, found "x"',
    ],
  },
  "missing nested fields": {
    text: "servers: 3\ntitle: { zh-CN: 三 }\nexpect: {}",
    problems: [
      "2:8: title.en: no value was given for this field; expected the English text",
      "3:9: expect.leader: no value was given for this field; expected a server id or null",
    ],
  },
  "control characters in escaped form": {
    text: 'servers: 2\n"\\e[31mservers": 3\nuntil: "\\e[31m\\u202e\\n"',
    problems: [
      `2:1: unknown field "\\u001b[31mservers"; ${scenarioAdvice}`,
      '3:8: until: expected elected or established, found "\\u001b[31m\\u202e\\n"',
    ],
  },
  "a field given twice": {
    text: "servers:\n- sid: 1\n  sid: 2\n",
    problems: ['3:3: field "sid" is given twice'],
  },
  "two documents": {
    text: "servers: 3\n---\nservers: 4\n",
    problems: ["2:1: found a second YAML document; expected only one scenario per file"],
  },
  "broken YAML": {
    text: "servers:\n\t- sid: 1\n",
    problems: ["2:1: this line is indented with a tab; expected spaces"],
  },
  "an alias without an anchor": {
    text: "servers: *all",
    problems: ["1:10: a value that begins with * must be quoted"],
  },
  "an alias inside itself": {
    text: "servers: &all [*all]",
    problems: ["1:1: not valid YAML: an alias refers to the node that contains it"],
  },
  "too many nested aliases": {
    text: [..."abcdefgh"]
      .map((name, index, all) => `${name}: &${name} [${Array(9).fill(index ? `*${all[index - 1]}` : "1")}]`)
      .join("\n"),
    problems: ["1:1: not valid YAML: too many nested aliases"],
  },
  "deeply nested brackets": {
    text: `servers: ${"[".repeat(5000)}`,
    problems: ["1:74: this input is nested more than 64 levels deep"],
  },
  "deeply nested lists": { text: "- ".repeat(5000), problems: ["1:1: this input is nested more than 64 levels deep"] },
};

describe("problems in YAML", () => {
  sampleEach(Object.entries(cases))("reports %s", async (_, { text, problems }) => {
    expect(await problemsOf(text, "c.yaml")).toEqual(problems.map((problem) => `c.yaml:${problem}`));
  });

  test("a long value is truncated in the error", async () => {
    expect(await problemsOf(`servers: ${"x".repeat(1000)}`, "c.yaml")).toEqual([
      `c.yaml:1:10: servers: expected a list of servers, or a number of servers, found "${"x".repeat(60)}…"`,
    ]);
  });

  test("an unknown field does not stop later checks, but a malformed one does", async () => {
    const text = "servers:\n- { sid: 1, zxidd: 8 }\n- { sid: 1 }\nsteps: [{ fail: [9] }, { fail: 1.5 }]";
    expect(await problemsOf(text, "c.yaml")).toEqual([
      'c.yaml:2:13: servers[0]: unknown field "zxidd"; did you mean zxid?',
      "c.yaml:3:10: servers[1].sid: server id 1 is already used by servers[0]",
      "c.yaml:4:32: steps[1].fail: expected a list of server ids such as [3], found 1.5",
    ]);
  });
});

import { expect, test } from "vitest";
import { problemsOf, read } from "../helpers.ts";

/** YAML scenarios with invalid links, each with all its expected errors (without the file name). */
const cases: { [what: string]: { text: string; problems: string[] } } = {
  "invalid links": {
    text: [
      "servers: 3",
      "network:",
      "  slow:",
      "  - { from: 1, to: 7, latency: 5 }",
      "  - { from: 1, to: 1, latency: 5 }",
      "  - { latency: 5 }",
      "  - { from: 1, to: 2 }",
      "  - { from: 1, latency: [9, 5] }",
      "  cut: [{}, { between: [2, 2] }, { between: [1, 8] }]",
      "steps:",
      "- cut: [{ to: 9 }, {}]",
    ].join("\n"),
    problems: [
      "4:20: network.slow[0].to: no server 7; servers are 1 to 3",
      "5:5: network.slow[1]: the network link goes from a server to itself; expected two different servers",
      '6:5: network.slow[2]: the network link names no server; expected the field "from", the field "to", or both',
      "7:5: network.slow[3]: the slow network link has no settings; expected latency, loss, or both",
      "8:25: network.slow[4].latency: expected [min, max] with min not larger than max, found [9, 5]",
      '9:9: network.cut[0]: the network link names no server; expected the field "from", the field "to", or both',
      "9:13: network.cut[1]: the network link goes from a server to itself; expected two different servers",
      "9:49: network.cut[2].between[1]: no server 8; servers are 1 to 3",
      "11:15: steps[0].cut[0].to: no server 9; servers are 1 to 3",
      '11:20: steps[0].cut[1]: the network link names no server; expected the field "from", the field "to", or both',
    ],
  },
  "fields of the wrong shape": {
    text: [
      "servers: 3",
      "network:",
      "  slow: { from: 1 }",
      "  cut: [{ from: 1, latency: 5 }, { between: [1], from: 2 }, 3, { between: [1, 2], from: 2 }]",
    ].join("\n"),
    problems: [
      "3:9: network.slow: expected a list of links such as [{ from: 1, to: 2, latency: 400 }], found an object",
      '4:20: network.cut[0]: unknown field "latency"; known: from, to',
      "4:45: network.cut[1].between: expected a list of exactly two server ids such as [1, 2], found a list",
      '4:50: network.cut[1]: unknown field "from"; known: between',
      "4:61: network.cut[2]: expected an object such as { from: 1, to: 2 }, found 3",
      '4:83: network.cut[3]: unknown field "from"; known: between',
    ],
  },
};

test.each(Object.entries(cases))("reports %s", async (_, { text, problems }) => {
  expect(await problemsOf(text)).toEqual(problems);
});

test("a two-way link becomes two one-way links", async () => {
  const { network, steps } = await read(
    "servers: 3\nnetwork: { slow: [{ between: [1, 2], latency: 9 }] }\nsteps: [{ start: [1] }, { cut: [{ between: [2, 3] }] }]",
  );
  const latency = { min: 9, max: 9 };
  expect(network.slow).toEqual([
    { from: 1, to: 2, latency },
    { from: 2, to: 1, latency },
  ]);
  expect(steps[1]?.action).toEqual({
    kind: "cut",
    links: [
      { from: 2, to: 3 },
      { from: 3, to: 2 },
    ],
  });
});

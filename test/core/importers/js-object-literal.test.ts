import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { serializeCluster } from "../../../src/core/scenario/normalize/to-json.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { cluster } from "../scenario/arbitrary.ts";
import { problemsOf, read } from "../scenario/helpers.ts";

const plain = "servers: 5\nleader: 3\nsteps: [{ fail: [3, 5] }]\ntitle: a // b\n";

/** Each case is the same scenario, copied from a different editor or programming language. */
sampleEach([
  [
    "JSON5",
    "// ours\n{\n  servers: 5, /* all */\n  leader: 3,\n  steps: [{ fail: [3, 5] },], // two\n  title: 'a // b',\n}\n",
  ],
  [
    "JavaScript",
    'const cluster = {\n  servers: 5,\n  leader: 3,\n  steps: [{ fail: [3, 5] }],\n  title: "a // b",\n};\n',
  ],
  ["a module", 'export default { servers: 5, leader: 3, steps: [{ fail: [3, 5] }], title: "a // b" }'],
  ["Python", "cluster = {'servers': 5, 'leader': 3, 'steps': [{'fail': [3, 5]}], 'title': 'a // b'}"],
  ["a word processor", "title: a // b\nservers: 5\nleader: 3\nsteps:\n• fail: [3, 5]\n"],
])("a scenario is read from %s", async (_, text) => {
  expect(await read(text, "-")).toEqual(await read(plain));
});

test("Python's None is read as null", async () => {
  expect((await read("{'servers': 3, 'leader': None}", "-")).leader).toBeNull();
});

describe("one-line errors for other formats", () => {
  test("TOML and properties syntax is rejected with a hint to use YAML", async () => {
    const problem = 'f.properties:1:9: found "=" after servers; expected YAML syntax, "servers: "';
    expect(await problemsOf("servers = 3\nleader = 2\n", "f.properties")).toEqual([problem]);
    expect(await problemsOf("leader = 3\n[[servers]]\nsid = 1\n", "f")).toEqual([
      'f:1:8: found "=" after leader; expected YAML syntax, "leader: "',
    ]);
  });

  test("a trailing comment and a scenario field in a zoo.cfg are rejected", async () => {
    const config = "tickTime=2000\nserver.1=a:1:2\nserver.2=b:1:2 # the second\nleader=2\n#server.3=c:1:2\n";
    expect(await problemsOf(config, "zoo.cfg")).toEqual([
      "zoo.cfg:3:1: server.2: a comment after a value becomes part of the value; move the comment to its own line",
      "zoo.cfg:4:1: leader: this is a scenario field, not a zoo.cfg setting; use a flag or a scenario file instead",
    ]);
  });
});

/** Formats a value as source code: unquoted keys, trailing commas and comments. */
function formatAsSource(value: unknown, note: string): string {
  if (Array.isArray(value)) return `[${value.map((item) => `${formatAsSource(item, note)},`).join(" ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).map(([name, item]) => {
    return `${/^\w+$/.test(name) ? name : JSON.stringify(name)}: ${formatAsSource(item, note)}, ${note}\n`;
  });
  return `{ ${fields.join("")} }`;
}

slowTest("any cluster reads the same from an object literal as from JSON", async () => {
  const begin = fc.constantFrom("", "const cluster = ", "export default ", "module.exports = ", "// ours\n");
  const note = fc.constantFrom("", "// as before", "/* { */");
  await fc.assert(
    fc.property(cluster, begin, note, async (any, before, comment) => {
      const description = JSON.parse(JSON.stringify(serializeCluster(any)));
      expect(await read(`${before}${formatAsSource(description, comment)};\n`, "-")).toEqual(
        await read(JSON.stringify(description)),
      );
    }),
    { numRuns: 60 },
  );
});

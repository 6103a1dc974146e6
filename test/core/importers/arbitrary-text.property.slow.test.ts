import * as fc from "fast-check";
import { expect, test } from "vitest";
import { formatProblem } from "../../../src/core/errors/input-error.ts";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { formatErrorCode } from "../../../src/core/messages/format-error.ts";
import { languages } from "../../../src/core/messages/languages.ts";
import { errorMessagesOf } from "../../../src/core/messages/translations.ts";
import { serializeCluster } from "../../../src/core/scenario/normalize/to-json.ts";
import { cluster } from "../scenario/arbitrary.ts";
import { read, refusal } from "../scenario/helpers.ts";

const texts = builtinScenarios().map(({ text }) => text);
const config = "tickTime=2000\nserver.1=a:1:2;3\nserver.2=[::1]:1:2:observer\ngroup.1=1\nweight.1=2\n";
const table = "sid,zxid,role\n1,8,leader\n2,0x8,follower\n3,1:7,observer\n";
const compose =
  "services:\n  a:\n    image: zookeeper\n    environment:\n      ZOO_SERVERS: server.1=a:1:2;3 server.2=b:1:2;3\n";
const manifest =
  "apiVersion: v1\nkind: StatefulSet\nspec:\n  replicas: 3\n  template: { spec: { containers: [{ image: zookeeper }] } }\n";
const snippets = [
  ",",
  "|",
  "[",
  "{",
  "}",
  ":",
  "- ",
  "\n",
  "\t",
  '"',
  "'",
  "&a ",
  "*a",
  "0x",
  "-1",
  "1e999",
  "\u0000",
  "!!x ",
  "# ",
  "<<: ",
];

const undamagedText = fc.oneof(
  fc.constantFrom(...texts, config, table, compose, manifest),
  cluster.map((any) => JSON.stringify(serializeCluster(any))),
  fc.string(),
);
const damage = fc.record({ at: fc.nat(), cut: fc.nat(20), put: fc.oneof(fc.constantFrom(...snippets), fc.string()) });

test("any text gives either a cluster or one-line errors, in every language", async () => {
  await fc.assert(
    fc.property(undamagedText, fc.array(damage, { maxLength: 3 }), async (text, damages) => {
      const damaged = damages.reduce((rest, { at, cut, put }) => {
        const start = at % (rest.length + 1);
        return rest.slice(0, start) + put + rest.slice(start + cut);
      }, text);
      const error = await refusal(() => read(damaged, "f"));
      for (const problem of error?.message.split("\n") ?? []) {
        expect(problem).toMatch(/^f: this input is |^f:\d+:\d+: |^f: no server/);
      }
      for (const { fault, ...place } of error?.faults ?? []) {
        for (const language of languages) {
          const problem = formatProblem({ ...place, message: formatErrorCode(fault, errorMessagesOf(language)) });
          // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what must not be there
          expect(problem).not.toMatch(/[\u0000-\u001f\u007f-\u009f]|\[object/);
          if (language.startsWith("zh")) expect(problem).toMatch(/\p{Script=Han}/u);
        }
      }
    }),
    { numRuns: 500 },
  );
});

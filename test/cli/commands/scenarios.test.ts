import { expect, test } from "vitest";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { run } from "../fake-io.ts";

test("the list begins with five starter scenarios, and has every scenario once", async () => {
  const { out } = await run(["scenarios"]);
  const [first = "", ...others] = out.split("\n\n");
  const namesIn = (text: string) => [...text.matchAll(/^(\S+) {2,}/gm)].map(([, name]) => name);
  expect(first).toMatch(/^Start here:\nfive-server-restart /);
  expect(namesIn(first)).toHaveLength(5);
  const names = [first, ...others].flatMap(namesIn);
  expect(names.toSorted()).toEqual(builtinScenarios().map(({ name }) => name));
});

test("the JSON list is sorted by name", async () => {
  const listed = JSON.parse((await run(["scenarios", "--json"])).out) as { name: string }[];
  expect(listed.map(({ name }) => name)).toEqual(builtinScenarios().map(({ name }) => name));
});

const zooKeeperScenarios = builtinScenarios().filter(({ protocol }) => protocol === "zookeeper");

test.each(zooKeeperScenarios)(
  "the title of $name has no colon or full stop, and names servers as the election table does",
  ({ title }) => {
    for (const text of Object.values(title)) {
      expect(text).not.toMatch(/\b(leader|server|服务器|伺服器)s? ?\d/i);
      expect(text).not.toMatch(/[:：.。]$|: |：/);
    }
  },
);

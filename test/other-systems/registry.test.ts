/** Tests that the protocols' names and command names do not clash. */
import { expect, test } from "vitest";
import { protocols } from "../../src/wiring/protocols/registry.ts";

test("command names are unique across protocols, so one scenario can use several protocols' commands", () => {
  const commands = Object.values(protocols).flatMap(({ extension: part }) => Object.keys(part.commands ?? {}));
  expect(commands.length).toBeGreaterThan(0);
  expect(new Set(commands).size).toBe(commands.length);
});

test("no protocol's name clashes with a common scenario field or with ZooKeeper's own name", () => {
  const taken = [
    "zookeeper",
    "title",
    "source",
    "protocol",
    "servers",
    "leader",
    "steps",
    "network",
    "timing",
    "expect",
  ];
  expect(Object.keys(protocols).filter((name) => taken.includes(name))).toEqual([]);
});

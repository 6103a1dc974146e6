import { expect, test } from "vitest";
import { parseTargets } from "../../../src/real-ensembles/status/addresses.ts";
import { ChangeTracker } from "../../../src/real-ensembles/status/changes.ts";

test.each([
  ["one server", ["10.0.0.1", "10.0.0.1"], "leader"],
  ["two servers", ["10.0.0.1", "10.0.0.2"], "several-leaders"],
])("two names of %s start to lead", (_, ips, kind) => {
  const tracker = new ChangeTracker();
  const targets = parseTargets("a:2181,b:2181", false).map((target, at) => ({ ...target, ips: ips.slice(at, at + 1) }));
  const poll = (state: "FOLLOWING" | "LEADING") =>
    tracker.add({ reports: targets.map((target) => ({ target, state })), startMs: 0, endMs: 0 });
  poll("FOLLOWING");
  expect(poll("LEADING").map((change) => change.kind)).toEqual(["state", "state", kind]);
});

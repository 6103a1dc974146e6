/** Tests that scenarios support any protocol whose extension is passed in, using a fake protocol. */
import { describe, expect, test } from "vitest";
import { readDescription } from "../../../src/core/importers/read-scenario-text.ts";
import { applySettings, findProtocolSettings } from "../../../src/core/scenario/flags/apply-protocol-flags.ts";
import type { ProtocolExtensions } from "../../../src/core/scenario/model/protocol-specific-fields.ts";
import { normalize } from "../../../src/core/scenario/normalize/normalize.ts";
import { resolveProtocolOptions } from "../../../src/core/scenario/normalize/protocol-options.ts";
import { serializeCluster } from "../../../src/core/scenario/normalize/to-json.ts";
import { clusterJsonSchema } from "../../../src/core/scenario/schema/json-schema.ts";
import { listSchema, sid } from "../../../src/core/scenario/schema/valibot-helpers.ts";
import { findIgnoredFields } from "../../../src/core/scenario/warnings.ts";
import { applyChanges, parseChanges } from "../../../src/core/scenario/what-if.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import * as program from "../../../src/wiring/protocols/parse-scenario.ts";
import { protocol } from "../../other-systems/fake-protocol/protocol.ts";
import { fakeOnlyExtensions } from "../../other-systems/fake-protocol/register.ts";
import { slowTest } from "../../support/tiers.ts";
import { failure } from "./helpers.ts";
import { accepts } from "./json-schema-check.ts";

const description = {
  protocol: "fakeProtocol",
  servers: 3,
  epoch: 1,
  leader: 1,
  steps: [{ command: { lead: 2 } }, { fail: [3] }],
  fakeProtocol: { quiet: 5 },
};
const text = JSON.stringify(description);
const read = async (data: object, parts: ProtocolExtensions) =>
  normalize(await readDescription(JSON.stringify(data), "c.json"), parts);
const problems = (data: object, parts: ProtocolExtensions) => failure(() => read(data, parts));

describe("a protocol that is not built in", () => {
  test("can be used in a scenario and simulated if its extension is passed in", async () => {
    const cluster = await read(description, fakeOnlyExtensions);
    expect(cluster).toMatchObject({ protocol: "fakeProtocol", parts: { fakeProtocol: { quiet: 5 } } });
    expect(cluster.steps[0]).toEqual({ action: { kind: "command", name: "lead", argument: 2 } });
    expect(await read(serializeCluster(cluster), fakeOnlyExtensions)).toEqual(cluster);
    const options = resolveProtocolOptions(cluster, fakeOnlyExtensions);
    expect(options).toEqual({ quiet: 5 });
    expect(runProtocol(protocol, cluster, options as { quiet: number }).leader).toBe(2);
  });

  test("is unknown without its extension", async () => {
    const [unknown, ...others] = await failure(() => program.readScenario(text, "c.json"));
    expect(unknown).toMatch(/^c\.json:1:13: protocol: unknown protocol "fakeProtocol"; known: zookeeper, raft, /);
    expect(others.join("\n")).toContain('unknown command "lead"');
    expect(others.join("\n")).toContain('unknown field "fakeProtocol"');
  });

  test("has its options validated, and can reject a cluster", async () => {
    expect(await problems({ ...description, fakeProtocol: { quiet: 0 } }, fakeOnlyExtensions)).toEqual([
      expect.stringContaining("fakeProtocol.quiet: expected an integer from 1 to 10000, found 0"),
    ]);
    const servers = [{ sid: 1 }, { sid: 2 }, { sid: 3, role: "observer" }];
    expect(await problems({ ...description, servers }, fakeOnlyExtensions)).toEqual([
      expect.stringContaining("servers[2].role: "),
    ]);
  });

  test("does not have a bug in its options hidden by validation", async () => {
    const bug = new Error("a bug");
    const options = () => {
      throw bug;
    };
    await expect(read(description, { fakeProtocol: { ...fakeOnlyExtensions.fakeProtocol, options } })).rejects.toBe(
      bug,
    );
  });

  test("works with --set, --what-if and the list of ignored fields", async () => {
    const base = await readDescription(text, "c.json");
    expect(applySettings(base, ["fakeProtocol.quiet=7"], fakeOnlyExtensions).data).toMatchObject({
      fakeProtocol: { quiet: 7 },
    });
    expect(findProtocolSettings(["fakeProtocol.quiet=7", "timing.tickTime=1"], fakeOnlyExtensions)).toEqual([
      { protocol: "fakeProtocol", name: "fakeProtocol.quiet" },
    ]);
    expect(await failure(() => applySettings(base, ["raft.preVote=true"], fakeOnlyExtensions))).toEqual([
      '--set raft.preVote: unknown field "raft"; known: fakeProtocol, timing, release',
    ]);
    expect(findIgnoredFields(description, "fakeProtocol", fakeOnlyExtensions)).toEqual(["epoch"]);
    expect(findIgnoredFields(description, "zookeeper", fakeOnlyExtensions)).toEqual(["lead"]);
    const cluster = applyChanges(
      await read(description, fakeOnlyExtensions),
      parseChanges("3.zxid=9"),
      fakeOnlyExtensions,
    );
    expect(cluster).toMatchObject({ parts: { fakeProtocol: { quiet: 5 } }, servers: [{}, {}, { sid: 3, zxid: 9n }] });
  });

  slowTest("is in the JSON Schema", async () => {
    const schema = withoutPresets(await clusterJsonSchema(fakeOnlyExtensions));
    expect(accepts(schema, description)).toBe(true);
    expect(accepts(schema, { ...description, fakeProtocol: { quiet: 0 } })).toBe(false);
    expect(accepts(schema, { ...description, raft: {} })).toBe(false);
  });
});

test("servers that a command stops are down for the steps that follow", async () => {
  const sids = listSchema(sid, ["sidList", "[3]"], 10);
  const commands = { hush: { argument: sids, stopsServers: true }, greet: { argument: sids } } as const;
  const parts = { fakeProtocol: { ...fakeOnlyExtensions.fakeProtocol, commands } };
  const after = (command: object, next: object) =>
    problems({ protocol: "fakeProtocol", servers: 3, leader: 1, steps: [{ command }, next] }, parts);
  expect(await after({ hush: [2] }, { restart: [2] })).toEqual([]);
  expect(await after({ hush: [2] }, { fail: [2] })).toEqual([expect.stringContaining("steps[1].fail[0]: ")]);
  expect(await after({ greet: [2] }, { fail: [2] })).toEqual([]);
  expect(await after({ greet: [2] }, { restart: [2] })).toEqual([expect.stringContaining("steps[1].restart[0]: ")]);
});

slowTest("without extensions, only zookeeper is valid and there are no command steps", async () => {
  expect(await problems({ servers: 3, protocol: "zookeeper" }, {})).toEqual([]);
  const [raft, command] = await problems({ protocol: "raft", servers: 3, steps: [{ command: { close: [1] } }] }, {});
  expect(raft).toContain('protocol: unknown protocol "raft"; known: zookeeper');
  expect(command).toContain('steps[0]: unknown step "command"; known: start, fail, ');
  const schema = withoutPresets(await clusterJsonSchema({}));
  expect(accepts(schema, { servers: 3, steps: [{ heal: true }] })).toBe(true);
  expect(accepts(schema, { servers: 3, steps: [{ command: { close: [1] } }] })).toBe(false);
});

/** Without the built-in protocols there are no presets, and ajv refuses an empty `enum`. */
function withoutPresets(schema: { properties?: object }): object {
  return { ...schema, properties: { ...schema.properties, preset: false } };
}

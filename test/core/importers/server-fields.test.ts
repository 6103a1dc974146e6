import { expect, test } from "vitest";
import { readDescription } from "../../../src/core/importers/read-scenario-text.ts";
import { maxSid } from "../../../src/core/scenario/model/limits.ts";
import { clusterJsonSchema } from "../../../src/core/scenario/schema/json-schema.ts";
import { checkShape } from "../../../src/core/scenario/schema/validate-against-schema.ts";
import { protocolExtensions } from "../../../src/wiring/protocols/registry.ts";
import { sampleEach } from "../../support/tiers.ts";
import { problemsOf, read } from "../scenario/helpers.ts";

interface Schema {
  $ref?: string;
  $defs?: Record<string, Schema>;
  anyOf?: Schema[];
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | false;
  items?: Schema | false;
  prefixItems?: Schema[];
  required?: string[];
  type?: string;
  maximum?: number;
}

const root = (await clusterJsonSchema(protocolExtensions)) as Schema;
const resolve = (schema: Schema) => root.$defs?.[schema.$ref?.replace("#/$defs/", "") ?? ""] ?? schema;
const isSid = (schema: Schema | false | undefined) => schema && schema.type === "integer" && schema.maximum === maxSid;

/** These have the range of a sid, but are not servers. */
const otherFields = ["group", "zxid", "snapshot", "log", "history", "committed"];

/** Valid values for the fields that are required next to a tested one. */
const fillers: Record<string, unknown> = {
  servers: 3,
  sid: 1,
  start: [1],
  restart: [1],
  n: 1,
  name: "a",
  replicas: [1],
};

interface Place {
  readonly path: string;
  readonly isList: boolean;
  /** Returns a scenario that has `value` in this place. */
  fill(value: unknown): unknown;
}

function findPlaces(written: Schema, path: string, fill: Place["fill"]): Place[] {
  const schema = resolve(written);
  const { anyOf, items, prefixItems, properties = {}, additionalProperties, required = [] } = schema;
  if (isSid(schema)) return [{ path, isList: false, fill }];
  const isSidOrRole = items && isSid(resolve(items).anyOf?.[0]);
  if (isSid(items) || isSidOrRole || isSid(prefixItems?.[0])) return [{ path, isList: true, fill }];
  if (anyOf) return anyOf.flatMap((one) => findPlaces(one, path, fill));
  if (items) return findPlaces(items, `${path}[]`, (value) => fill([value]));
  const others = Object.fromEntries(required.map((name) => [name, fillers[name]]));
  const fields = additionalProperties ? { "any-name": additionalProperties } : properties;
  return Object.entries(fields)
    .filter(([name]) => !otherFields.includes(name))
    .flatMap(([name, field]) => findPlaces(field, `${path}.${name}`, (value) => fill({ ...others, [name]: value })));
}

const places = findPlaces(root, "", (value) => value);

async function validate(scenario: unknown) {
  const { data } = await readDescription(JSON.stringify(scenario), "f.json");
  return checkShape(data, protocolExtensions);
}

test("the search of the schema finds nested fields, and those of other protocols", () => {
  expect(places.map(({ path }) => path)).toEqual(
    expect.arrayContaining([
      ".servers[].members",
      ".steps[].write.via",
      ".steps[].partition[]",
      ".steps[].command.reassign.any-name",
      ".network.slow[].between",
      ".kafka-controller.partitions[].isr",
    ]),
  );
});

sampleEach(places)("$path accepts server names, and a list accepts a range", async ({ isList, fill }) => {
  const plain = await validate(fill(isList ? [1, 2] : 2));
  expect(plain.findings).toEqual([]);
  const lists = [["S1", "S2"], ["zk1", "zk2"], ["1", "2"], ["1-2"], "1-2", "S1-S2"];
  for (const value of isList ? lists : ["S2", "zk2", "2"])
    expect(await validate(fill(value)), `${value}`).toEqual(plain);
});

test("servers accepts ranges", async () => {
  expect(await read("servers: S1-S3")).toEqual(await read("servers: 3"));
  expect(await read("servers: [1-3, zk5]")).toEqual(await read("servers: [1, 2, 3, 5]"));
});

test("a resize can name its servers", async () => {
  const resize =
    "servers: 4\nmembers: [S1, S2, S3]\nleader: S2\nsteps:\n  - { start: [S4], members: [S1, S2, S3, S4] }";
  expect(await read(resize)).toEqual(await read(resize.replace(/S(?=\d)/g, "")));
});

test("an unknown name in a list is blamed, and its neighbours are not", async () => {
  expect(await problemsOf("servers: 3\ndown: [S1, foo]", "f")).toEqual([
    expect.stringMatching(/^f:2:12: down\[1\]: .*"foo"/),
  ]);
});

test("a list of three-digit sids is not read as one number with thousands", async () => {
  const servers = "servers: [101, 102, 103, 104, 105]\n";
  expect(await read(`${servers}down: 101,102`)).toEqual(await read(`${servers}down: [101, 102]`));
});

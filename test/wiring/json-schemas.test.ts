import { expect, test } from "vitest";
import { loadJsonSchema } from "../../src/wiring/json-schemas.ts";

test.each([
  ["cluster", "servers"],
  ["diagnosis", "verdict"],
] as const)("the schema of a %s describes the field %s", async (name, field) => {
  expect(await loadJsonSchema(name)).toHaveProperty(["properties", field]);
});

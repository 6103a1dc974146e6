import * as v from "valibot";
import { type LineSchema, sharedSchemas } from "./schema.ts";

export async function traceJsonSchema(own: readonly LineSchema[]): Promise<object> {
  const { toJsonSchema } = await import("@valibot/to-json-schema");
  const line = v.union([...sharedSchemas, ...own]);
  const { $schema, ...schema } = toJsonSchema(line, { typeMode: "input", target: "draft-2020-12" });
  return { $schema, $id: "urn:zk-elect:trace:1", title: "One line of a zk-elect trace, version 1", ...schema };
}

import * as v from "valibot";
import { type LineDescription, sharedLines, zookeeperLines } from "./line-descriptions.ts";
import { type LineSchema, sharedSchemas } from "./schema.ts";
import { zookeeperSchemas } from "./zookeeper-schemas.ts";

interface JsonSchema {
  description?: string;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly items?: JsonSchema;
}

export async function traceJsonSchema(own: readonly LineSchema[]): Promise<object> {
  const { toJsonSchema } = await import("@valibot/to-json-schema");
  const lines = [...sharedSchemas, ...own];
  const { $schema, ...schema } = toJsonSchema(v.union(lines), { typeMode: "input", target: "draft-2020-12" });
  for (const [index, line] of lines.entries()) describe(schema.anyOf?.[index] as JsonSchema, descriptionOf(line));
  return { $schema, $id: "urn:zk-elect:trace:1", title: "One line of a zk-elect trace, version 1", ...schema };
}

function descriptionOf(line: LineSchema): LineDescription | undefined {
  const type = line.entries.type.literal;
  if (sharedSchemas.includes(line)) return sharedLines[type];
  return zookeeperSchemas.includes(line) ? zookeeperLines[type] : undefined;
}

function describe(line: JsonSchema, descriptions: LineDescription = {}): void {
  for (const [path, description] of Object.entries(descriptions)) {
    let field: JsonSchema | undefined = line;
    for (const name of path.split(".").filter(Boolean)) field = (field?.items ?? field)?.properties?.[name];
    if (!field) throw new Error(`no line of a trace has the field ${path}`);
    field.description = description;
  }
}

import { protocolExtensions } from "../../app/protocols/registry.ts";
import { clusterJsonSchema } from "../../scenario/schema/json-schema.ts";

interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly enum?: readonly unknown[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly $defs?: Readonly<Record<string, Schema>>;
}

/** What `--set` can be given: whole settings where there are few values, else up to the `=`. */
export async function listSettingCompletions(): Promise<string[]> {
  const { properties = {}, $defs = {} } = (await clusterJsonSchema(protocolExtensions)) as Schema;
  const of = (path: string, schema: Schema): string[] => {
    const found = $defs[schema.$ref?.split("/").at(-1) ?? ""] ?? schema;
    if (found.properties)
      return Object.entries(found.properties).flatMap(([name, field]) => of(`${path}.${name}`, field));
    const values = found.type === "boolean" ? [true, false] : (found.enum ?? [""]);
    return values.map((value) => `${path}=${value}`);
  };
  const settable = [...Object.keys(protocolExtensions), "timing", "release"];
  return settable.flatMap((name) => of(name, properties[name] ?? {}));
}

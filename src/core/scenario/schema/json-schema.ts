import type { ProtocolExtensions } from "../model/protocol-specific-fields.ts";
import { buildClusterSchema } from "./cluster-schema.ts";

/** Checks each field by itself. `readScenario` makes further checks, for example that the leader exists. */
export async function clusterJsonSchema(extensions: ProtocolExtensions): Promise<object> {
  const { toJsonSchema } = await import("@valibot/to-json-schema");
  const { cluster, named } = buildClusterSchema(extensions);
  const definitions = Object.fromEntries(Object.entries(named).map(([name, part]) => [name, part.getter(undefined)]));
  const { $schema, $defs, ...schema } = toJsonSchema(cluster.getter(undefined), {
    target: "draft-2020-12",
    definitions,
  });
  return { $schema, $id: "urn:zk-elect:cluster:1", title: "zk-elect cluster description", ...schema, $defs };
}

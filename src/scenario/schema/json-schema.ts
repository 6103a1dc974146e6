/** JSON Schema of the cluster description, for editors and other programs. */
import type { ProtocolExtensions } from "../model/protocol-extension.ts";
import { buildClusterSchema } from "./cluster-schema.ts";

/**
 * JSON Schema (draft 2020-12) of what `readScenario` accepts as JSON or YAML. A zxid above 2^53 has to be a string
 * there. It says all that can be said of one field; that sids are unique, or that the leader exists, only reading tells.
 *
 * @param parts what the description may say to single protocols
 */
export async function clusterJsonSchema(parts: ProtocolExtensions): Promise<object> {
  const { toJsonSchema } = await import("@valibot/to-json-schema");
  const { cluster, named } = buildClusterSchema(parts);
  const definitions = Object.fromEntries(Object.entries(named).map(([name, part]) => [name, part.getter(undefined)]));
  const { $schema, $defs, ...schema } = toJsonSchema(cluster.getter(undefined), {
    target: "draft-2020-12",
    definitions,
  });
  return { $schema, $id: "urn:zk-elect:cluster:1", title: "zk-elect cluster description", ...schema, $defs };
}

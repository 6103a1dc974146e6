/** Generates the JSON Schema of a scenario, for editors and other programs. */
import type { ProtocolExtensions } from "../model/protocol-specific-fields.ts";
import { buildClusterSchema } from "./cluster-schema.ts";

/**
 * Returns the JSON Schema (draft 2020-12) of a JSON or YAML scenario. A zxid above 2^53 must be written as a string.
 *
 * The schema checks each field by itself. `readScenario` makes further checks, for example that sids are unique and
 * that the leader exists.
 *
 * @param extensions the extensions of the protocols that a scenario may use
 */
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

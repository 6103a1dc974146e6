/** The objects of Kubernetes manifests, and the containers that they start. */

import { fieldsOf } from "../parsers/plain-data.ts";
import { readYaml } from "../parsers/yaml.ts";
import { splitLines } from "../text/lines.ts";
import { hasOwnConfig } from "./compose.ts";
import { Variables } from "./image-entrypoints.ts";

type Fields = Record<string, unknown>;
type Path = readonly (string | number)[];

export interface KubernetesObject {
  readonly fields: Fields;
  /** The line of what stands at `path`, or of a key in it. */
  lineOf(path: Path, key?: string): number;
}

/** Those of each document of a text; a document may be a list of them. */
export async function parseKubernetesObjects(text: string): Promise<KubernetesObject[]> {
  const found = await Promise.all(
    documentsIn(text).map(async (document) => {
      const { data, offset } = await readYaml(document);
      const { items } = fieldsOf(data);
      const objects = Array.isArray(items) ? items.map(fieldsOf) : [fieldsOf(data)];
      return objects.map((fields, at): KubernetesObject => {
        const root = Array.isArray(items) ? ["items", at] : [];
        return {
          fields,
          lineOf: (path, key) => document.slice(0, offset([...root, ...path], key)).split("\n").length,
        };
      });
    }),
  );
  return found.flat();
}

/** Each with empty lines for those before it, so that its own keep their numbers. */
function documentsIn(text: string): string[] {
  const lines = splitLines(text);
  const ends = lines.flatMap((line, at) => (/^---/.test(line) ? [at] : []));
  return [-1, ...ends].map((from, at) => "\n".repeat(from + 1) + lines.slice(from + 1, ends[at]).join("\n"));
}

export interface Container {
  readonly image: string;
  readonly variables: Variables;
  /** Whether something else than the image says what it runs, and may set more. */
  readonly isScripted: boolean;
  /** Whether variables, or a myid file, may come from what is not here. */
  readonly isOpen: boolean;
}

/**
 * The containers of an object, with what is set for them; a map of settings is for some of those that refer to it.
 *
 * @param part which of a variable's lines is told
 */
export function extractContainers(
  { fields: { kind, data, spec }, lineOf }: KubernetesObject,
  part: "name" | "value" = "name",
): Container[] {
  if (kind === "ConfigMap") {
    const all = Object.entries(fieldsOf(data)).map(
      ([name, value]) => [name, { value: String(value), line: lineOf(["data"], name) }] as const,
    );
    return [{ image: "", variables: new Variables(new Map(all), 1), isScripted: true, isOpen: true }];
  }
  const template = fieldsOf(fieldsOf(spec)["template"])["spec"];
  const path = template === undefined ? ["spec"] : ["spec", "template", "spec"];
  const { containers, initContainers } = fieldsOf(template ?? spec);
  return (Array.isArray(containers) ? containers : []).map((container, index) => {
    const { image = "", env, envFrom, command, args, lifecycle, volumeMounts } = fieldsOf(container);
    const own = [...path, "containers", index];
    const list = (Array.isArray(env) ? env : []).map(fieldsOf);
    const all = list.map(
      // What comes from elsewhere the cluster has to fill in.
      ({ name, valueFrom, value = valueFrom === undefined ? "" : `$(${name})` }, at) =>
        [String(name), { value: String(value), line: lineOf([...own, "env", at], part) }] as const,
    );
    return {
      image: String(image),
      variables: new Variables(new Map(all), lineOf([...path, "containers", index])),
      isScripted: command !== undefined || args !== undefined,
      isOpen: [envFrom, initContainers, lifecycle].some((one) => one !== undefined) || hasOwnConfig(volumeMounts),
    };
  });
}

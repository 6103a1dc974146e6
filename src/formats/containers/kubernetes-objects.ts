import { splitLines } from "../../text/line-and-column.ts";
import { fieldsOf } from "../object-type-guards.ts";
import { readYaml } from "../yaml.ts";
import type { Unevaluated } from "./docker-entrypoint-config.ts";
import { Variables } from "./env-variables.ts";
import { mayHoldConfig } from "./volume-mounts.ts";

type Fields = Record<string, unknown>;
type Path = readonly (string | number)[];

export interface KubernetesObject {
  readonly fields: Fields;
  /** The line of the value at `path`, or of its `key`. */
  lineOf(path: Path, key?: string): number;
}

export async function parseKubernetesObjects(text: string): Promise<KubernetesObject[]> {
  const found = await Promise.all(
    splitDocuments(text).map(async (document) => {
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

/** Adds empty lines above each document, so that line numbers match the whole text. */
function splitDocuments(text: string): string[] {
  const lines = splitLines(text);
  const ends = lines.flatMap((line, at) => (/^---/.test(line) ? [at] : []));
  return [-1, ...ends].map((from, at) => "\n".repeat(from + 1) + lines.slice(from + 1, ends[at]).join("\n"));
}

export interface Container {
  readonly image: string;
  readonly variables: Variables;
  /** The manifest has `command` or `args`. */
  readonly isScripted: boolean;
  /** From `envFrom`, an init container, a lifecycle hook or a volume. */
  readonly mayHaveMoreSettings: boolean;
}

/** A ConfigMap counts as one container with an unknown image. `part` selects the line of each variable to record. */
export function extractContainers(
  { fields: { kind, data, spec }, lineOf }: KubernetesObject,
  part: "name" | "value" = "name",
): Container[] {
  if (kind === "ConfigMap") {
    const all = Object.entries(fieldsOf(data)).map(
      ([name, value]) => [name, { value: String(value), line: lineOf(["data"], name) }] as const,
    );
    return [{ image: "", variables: new Variables(new Map(all), 1), isScripted: true, mayHaveMoreSettings: true }];
  }
  const template = fieldsOf(fieldsOf(spec)["template"])["spec"];
  const path = template === undefined ? ["spec"] : ["spec", "template", "spec"];
  const { containers, initContainers } = fieldsOf(template ?? spec);
  return (Array.isArray(containers) ? containers : []).map((container, index) => {
    const { image = "", env, envFrom, command, args, lifecycle, volumeMounts } = fieldsOf(container);
    const own = [...path, "containers", index];
    const list = (Array.isArray(env) ? env : []).map(fieldsOf);
    const all = list.map(
      // Kubernetes looks up `valueFrom` when the pod starts.
      ({ name, valueFrom, value = valueFrom === undefined ? "" : `$(${name})` }, at) =>
        [String(name), { value: String(value), line: lineOf([...own, "env", at], part) }] as const,
    );
    return {
      image: String(image),
      variables: new Variables(new Map(all), lineOf([...path, "containers", index])),
      isScripted: command !== undefined || args !== undefined,
      mayHaveMoreSettings:
        [envFrom, initContainers, lifecycle].some((one) => one !== undefined) || mayHoldConfig(volumeMounts),
    };
  });
}

export function findOutsideSources(name: string, { isScripted, mayHaveMoreSettings }: Container): Unevaluated[] {
  return isScripted || mayHaveMoreSettings ? [{ kind: "script", name }] : [];
}

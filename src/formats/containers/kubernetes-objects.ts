/** Parses Kubernetes manifests into objects, and finds the containers that they start. */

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
  /**
   * Returns the line number of the YAML value at `path`. If `key` is given, returns the line of that key within the
   * value.
   */
  lineOf(path: Path, key?: string): number;
}

/** Returns the objects in all YAML documents of a text, including the items of a List. */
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

/**
 * Splits a text into YAML documents. Adds empty lines above each document, so that line numbers match the whole text.
 */
function splitDocuments(text: string): string[] {
  const lines = splitLines(text);
  const ends = lines.flatMap((line, at) => (/^---/.test(line) ? [at] : []));
  return [-1, ...ends].map((from, at) => "\n".repeat(from + 1) + lines.slice(from + 1, ends[at]).join("\n"));
}

export interface Container {
  readonly image: string;
  readonly variables: Variables;
  /** True if the Kubernetes manifest overrides the container's start command with `command` or `args`. */
  readonly isScripted: boolean;
  /**
   * Whether the container may get settings or a myid file from `envFrom`, an init container, a lifecycle hook or a
   * volume.
   */
  readonly mayHaveMoreSettings: boolean;
}

/**
 * Returns the containers of a Kubernetes object, with their environment variables. A ConfigMap can hold such variables
 * too, so it is returned as one container with an unknown image.
 *
 * @param part a variable in a manifest has a `name:` line and a `value:` line; this selects which line number to record
 */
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
      // A variable with `valueFrom` has no value in the manifest, because Kubernetes looks it up when the pod starts.
      // Use the placeholder `$(NAME)`.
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

/**
 * Checks whether a Kubernetes container may get settings that its manifest does not show, for example from a start
 * script. If so, returns one entry for the report's list of things that were not checked.
 */
export function findOutsideSources(name: string, { isScripted, mayHaveMoreSettings }: Container): Unevaluated[] {
  return isScripted || mayHaveMoreSettings ? [{ kind: "script", name }] : [];
}

/** Kubernetes objects that give ZooKeeper servers their names and settings: sets of pods, and Services. */

import { fieldsOf } from "../parsers/plain-data.ts";
import type { Property } from "../parsers/properties.ts";
import { splitLines } from "../text/lines.ts";
import { buildContainerServer, serverIdVariables, settingsFromVariables } from "./image-entrypoints.ts";
import { variablesOfImage } from "./images.ts";
import {
  type Container,
  extractContainers,
  type KubernetesObject,
  parseKubernetesObjects,
} from "./kubernetes-objects.ts";

/** What stands somewhere as `key: value`, and the line of the first. */
interface Labels {
  readonly all: Readonly<Record<string, string>>;
  readonly line: number;
}

/** A StatefulSet that runs ZooKeeper. */
export interface StatefulSet {
  readonly name: string;
  readonly namespace: string | undefined;
  /** Of the Service that gives its pods their names. */
  readonly service: string;
  readonly labels: Labels;
  /** What variables of its containers say that goes into zoo.cfg. */
  readonly settings: readonly Property[];
  /** By which it gets its id; undefined where that comes in another way. */
  readonly idVariable: string | undefined;
  /** Where that is set to what is no number, such as the name of the pod: that, and the line. */
  readonly wrongId: { readonly field: string; readonly text: string; readonly line: number } | undefined;
  readonly line: number;
  /** How many pods it has, and the line that says it. */
  readonly pods: { readonly count: number; readonly line: number };
  /** The id that a script writes into myid of the first pod, which the others count on from; undefined where none is known. */
  readonly numbered: { readonly from: number; readonly line: number } | undefined;
}

export interface Service {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly isHeadless: boolean;
  /** Undefined where the Service finds its pods in another way. */
  readonly selector: Labels | undefined;
  readonly line: number;
}

export interface KubernetesWorkloads {
  readonly sets: readonly StatefulSet[];
  readonly services: readonly Service[];
}

const kinds = /^[ \t{"-]*kind"?\s*:\s*"?(?:StatefulSet|Service|List)\b/m;
/** What was typed to show them. */
const typed = /^(?:[$#%>] ?(?:kubectl|helm|oc|cat)\b|\[?[\w.-]+@[\w.-]+).*$/gm;

/** @returns none where a text has no such objects, or is no YAML */
export async function readWorkloads(text: string): Promise<KubernetesWorkloads> {
  if (!kinds.test(text)) return { sets: [], services: [] };
  const found = (await parseKubernetesObjects(text.replace(typed, ""))).map(partsOf);
  const sets = found.flatMap((one) => one.sets);
  // Which of several a script is for it does not say.
  const numbered = sets.length === 1 ? numberingIn(text) : undefined;
  return { sets: sets.map((set) => ({ ...set, numbered })), services: found.flatMap(({ services }) => services) };
}

/** `echo $((ORD+1)) > /data/myid`, or a variable that was set so, where the number of the pod is taken from its name. */
function numberingIn(text: string): StatefulSet["numbered"] {
  const lines = splitLines(text);
  const own = lines.findIndex((line) => /\bstart-zookeeper\b/.test(line));
  if (own >= 0) return { from: 1, line: own + 1 };
  const at = lines.findIndex((line) => /(?:>|\btee\b)\s*["']?[^\s"']*\bmyid\b/.test(line));
  if (at < 0 || !/BASH_REMATCH|##\*-|\$NF/.test(text)) return undefined;
  const sums = text.match(/\$\(\([^()]*\)\)|\bexpr\b[^`)]*/g) ?? [];
  const steps = new Set(sums.map((sum) => Number(/\+ *(\d{1,3})\b/.exec(sum)?.[1] ?? Number.NaN)));
  const [from = 0, ...others] = steps;
  return others.length > 0 || Number.isNaN(from) ? undefined : { from, line: at + 1 };
}

/** What the script of Kubernetes' own tutorial writes into zoo.cfg, which is told the number of servers alone. */
function startedSettings(template: unknown, { name }: { readonly name: string }, service: string, line: number) {
  const [, count = "0"] = /start-zookeeper\b.*?--servers[= ](\d{1,3})\b/.exec(JSON.stringify(template ?? "")) ?? [];
  return Array.from({ length: Number(count) }, (_, at): Property => {
    return { key: `server.${at + 1}`, value: `${name}-${at}.${service}:2888:3888`, line, column: 1 };
  });
}

function partsOf(object: KubernetesObject): KubernetesWorkloads {
  const { kind, metadata, spec } = object.fields;
  const { serviceName, template, selector, clusterIP, replicas } = fieldsOf(spec);
  const labelsAt = (labels: unknown, path: readonly (string | number)[]): Labels => ({
    all: Object.fromEntries(Object.entries(fieldsOf(labels)).map(([key, value]) => [key, String(value)])),
    line: object.lineOf(path, Object.keys(fieldsOf(labels))[0] ?? ""),
  });
  if (kind === "Service") {
    const own = labelsAt(selector, ["spec", "selector"]);
    const line = object.lineOf(["metadata"], "name");
    const found = Object.keys(own.all).length > 0 ? own : undefined;
    return { sets: [], services: [{ ...nameOf(metadata), isHeadless: clusterIP === "None", selector: found, line }] };
  }
  if (kind !== "StatefulSet" || !/zookeeper|ZOO_/i.test(JSON.stringify(object.fields)))
    return { sets: [], services: [] };
  const { labels } = fieldsOf(fieldsOf(template)["metadata"]);
  const set: StatefulSet = {
    ...nameOf(metadata),
    service: String(serviceName ?? ""),
    labels: labelsAt(labels, ["spec", "template", "metadata", "labels"]),
    settings: [
      ...extractContainers(object, "value").flatMap(settingsOf),
      ...startedSettings(
        template,
        nameOf(metadata),
        String(serviceName ?? ""),
        object.lineOf(["spec", "template", "spec", "containers", 0], "command"),
      ),
    ],
    idVariable: serverIdVariables.find((one) => JSON.stringify(template ?? {}).includes(`"name":"${one}"`)),
    wrongId: wrongIdIn(object),
    line: object.lineOf(["spec"], "serviceName"),
    pods: { count: typeof replicas === "number" ? replicas : 1, line: object.lineOf(["spec"], "replicas") },
    numbered: undefined,
  };
  return { sets: [set], services: [] };
}

/** What Kubernetes can fill in for a pod, and is no number; a label may have its place in the set. */
const wordFields = /^(?:metadata\.(?:name|namespace|uid)|status\.\w+|spec\.\w+)$/;

/** `valueFrom: { fieldRef: { fieldPath: metadata.name } }` in the variable from which an image writes myid, and no script of its own. */
function wrongIdIn(object: KubernetesObject): StatefulSet["wrongId"] {
  const template = fieldsOf(fieldsOf(fieldsOf(object.fields["spec"])["template"])["spec"]);
  const { containers } = template;
  const found = (Array.isArray(containers) ? containers : []).flatMap((container, index) => {
    const { image, env, command, args } = fieldsOf(container);
    const id = variablesOfImage(String(image))?.id;
    if (!id || command !== undefined || args !== undefined || !Array.isArray(env)) return [];
    return env.flatMap((variable, at) => {
      const { name, valueFrom } = fieldsOf(variable);
      const path = String(fieldsOf(fieldsOf(valueFrom)["fieldRef"])["fieldPath"]);
      const own = ["spec", "template", "spec", "containers", index, "env", at, "valueFrom", "fieldRef"];
      const text = path === "metadata.name" ? `${nameOf(object.fields["metadata"]).name}-0` : path;
      return name === id && wordFields.test(path) ? [{ field: path, text, line: object.lineOf(own, "fieldPath") }] : [];
    });
  });
  return found[0];
}

function nameOf(metadata: unknown): { readonly name: string; readonly namespace: string | undefined } {
  const { name = "", namespace } = fieldsOf(metadata);
  return { name: String(name), namespace: namespace === undefined ? undefined : String(namespace) };
}

/** What the environment of a container sets; what an image adds to it, a command may change. */
function settingsOf({ image, variables }: Container): Property[] {
  const servers = buildContainerServer("", image, variables).settings.filter(({ key }) => key.startsWith("server."));
  return [...settingsFromVariables(variables), ...servers.filter(({ value }) => !/[${]/.test(value))];
}

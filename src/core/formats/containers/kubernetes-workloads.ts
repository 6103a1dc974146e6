import { splitLines } from "../../text/line-and-column.ts";
import type { Property } from "../java-properties.ts";
import { fieldsOf } from "../object-type-guards.ts";
import {
  buildContainerServer,
  type ContainerServer,
  selectCertainSettings,
  serverIdVariables,
  type Unevaluated,
} from "./entrypoint.ts";
import { hasPlaceholder } from "./env-variables.ts";
import { variablesOfImage } from "./images.ts";
import { extractContainers, type KubernetesObject, parseKubernetesObjects } from "./kubernetes.ts";

/** `line` is that of the first label. */
interface Labels {
  readonly all: Readonly<Record<string, string>>;
  readonly line: number;
}

export interface StatefulSet {
  readonly name: string;
  readonly namespace: string | undefined;
  /** The Service that gives the pods their DNS names. */
  readonly service: string;
  readonly labels: Labels;
  readonly settings: readonly Property[];
  readonly unevaluated: readonly Unevaluated[];
  readonly idVariable: string | undefined;
  /** Set if the id comes from a pod field that is never a number, such as `metadata.name`. */
  readonly wrongId: { readonly field: string; readonly text: string; readonly line: number } | undefined;
  readonly line: number;
  /** `start` is the number in the first pod's name. `line` is that of `replicas:`. Unless that is set, `count` is 1. */
  readonly pods: { readonly count: number; readonly isSet: boolean; readonly start: number; readonly line: number };
  /** Set if the start script computes the id from the pod number. `from` is the id of pod 0. */
  readonly numbered: { readonly from: number; readonly line: number } | undefined;
}

export interface Service {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly isHeadless: boolean;
  readonly selector: Labels | undefined;
  readonly line: number;
}

export interface KubernetesWorkloads {
  readonly sets: readonly StatefulSet[];
  readonly services: readonly Service[];
}

/** In JSON and in YAML's flow style, `kind` may be in the middle of a line. */
const kinds = /(?:^[ \t-]*|[{,][ \t]*)"?kind"?\s*:\s*["']?(?:StatefulSet|Service|List)\b/m;
/** A command that was pasted along with the manifests. */
const commandLine = /^(?:[$#%>] ?(?:kubectl|helm|oc|cat)\b|\[?[\w.-]+@[\w.-]+).*$/gm;

export async function readWorkloads(text: string): Promise<KubernetesWorkloads> {
  if (!kinds.test(text)) return { sets: [], services: [] };
  const found = (await parseKubernetesObjects(text.replace(commandLine, ""))).map(readWorkload);
  const sets = found.flatMap((one) => one.sets);
  // The search covers the whole text, so the script can be assigned only to a single StatefulSet.
  const numbered = sets.length === 1 ? findIdOffset(text) : undefined;
  return { sets: sets.map((set) => ({ ...set, numbered })), services: found.flatMap(({ services }) => services) };
}

/** Recognizes a script such as `echo $((ORD+1)) > /data/myid`. */
function findIdOffset(text: string): StatefulSet["numbered"] {
  const lines = splitLines(text);
  const tutorialScriptIndex = lines.findIndex((line) => /\bstart-zookeeper\b/.test(line));
  if (tutorialScriptIndex >= 0) return { from: 1, line: tutorialScriptIndex + 1 };
  const at = lines.findIndex((line) => /(?:>|\btee\b)\s*["']?[^\s"']*\bmyid\b/.test(line));
  if (at < 0 || !/BASH_REMATCH|##\*-|\$NF/.test(text)) return undefined;
  const sums = text.match(/\$\(\([^()]*\)\)|\bexpr\b[^`)]*/g) ?? [];
  const offsets = new Set(sums.map((sum) => Number(/\+ *(\d{1,3})\b/.exec(sum)?.[1] ?? Number.NaN)));
  const [from = 0, ...others] = offsets;
  return others.length > 0 || Number.isNaN(from) ? undefined : { from, line: at + 1 };
}

/** What `start-zookeeper --servers=N` from the Kubernetes tutorial writes. */
function tutorialServerLines(template: unknown, { name }: { readonly name: string }, service: string, line: number) {
  const [, count = "0"] = /start-zookeeper\b.*?--servers[= ](\d{1,3})\b/.exec(JSON.stringify(template ?? "")) ?? [];
  return Array.from({ length: Number(count) }, (_, at): Property => {
    return { key: `server.${at + 1}`, value: `${name}-${at}.${service}:2888:3888`, line, column: 1 };
  });
}

function readWorkload(object: KubernetesObject): KubernetesWorkloads {
  const { kind, metadata, spec } = object.fields;
  const { serviceName, template, selector, clusterIP, replicas, ordinals } = fieldsOf(spec);
  const labelsAt = (labels: unknown, path: readonly (string | number)[]): Labels => ({
    all: Object.fromEntries(Object.entries(fieldsOf(labels)).map(([key, value]) => [key, String(value)])),
    line: object.lineOf(path, Object.keys(fieldsOf(labels))[0]),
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
  const { name } = nameOf(metadata);
  const { start } = fieldsOf(ordinals);
  const containers = extractContainers(object, "value");
  // Sidecars often mention ZooKeeper too, but set none of its variables.
  const servers = containers
    .filter(({ variables }) => containers.length === 1 || variables.all.some((one) => one.name.startsWith("ZOO")))
    .map(({ image, variables }) => buildContainerServer(name, image, variables, [{ kind: "script", name }]));
  const isScripted = containers.some((one) => one.isScripted || one.mayHaveMoreSettings);
  const set: StatefulSet = {
    ...nameOf(metadata),
    service: String(serviceName ?? ""),
    labels: labelsAt(labels, ["spec", "template", "metadata", "labels"]),
    settings: [
      ...servers.flatMap(settingsOf),
      ...tutorialServerLines(
        template,
        nameOf(metadata),
        String(serviceName ?? ""),
        object.lineOf(["spec", "template", "spec", "containers", 0], "command"),
      ),
    ],
    unevaluated: isScripted
      ? [{ kind: "script", name }]
      : servers.flatMap(({ unevaluated }) => unevaluated.filter(({ kind }) => kind !== "script")),
    idVariable: serverIdVariables.find((one) => JSON.stringify(template ?? {}).includes(`"name":"${one}"`)),
    wrongId: findNonNumericId(object),
    line: object.lineOf(["spec"], "serviceName"),
    pods: {
      count: typeof replicas === "number" ? replicas : 1,
      isSet: typeof replicas === "number",
      start: typeof start === "number" ? start : 0,
      line: object.lineOf(["spec"], "replicas"),
    },
    numbered: undefined,
  };
  return { sets: [set], services: [] };
}

const nonNumericFields = /^(?:metadata\.(?:name|namespace|uid)|status\.\w+|spec\.\w+)$/;

function findNonNumericId(object: KubernetesObject): StatefulSet["wrongId"] {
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
      return name === id && nonNumericFields.test(path)
        ? [{ field: path, text, line: object.lineOf(own, "fieldPath") }]
        : [];
    });
  });
  return found[0];
}

function nameOf(metadata: unknown): { readonly name: string; readonly namespace: string | undefined } {
  const { name = "", namespace } = fieldsOf(metadata);
  return { name: String(name), namespace: namespace === undefined ? undefined : String(namespace) };
}

/** Without the image's defaults. */
function settingsOf(server: ContainerServer): Property[] {
  const settings = selectCertainSettings(server);
  return settings.filter(({ key, value }) => key !== "dataDir" && !hasPlaceholder(value));
}

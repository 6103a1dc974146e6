import { splitLines } from "../../text/line-and-column.ts";
import { fieldsOf } from "../object-type-guards.ts";
import { readYaml } from "../yaml.ts";
import type { ComposeServer } from "./compose-servers.ts";
import { buildContainerServer, serverIdVariables, serverListVariables, type Unevaluated } from "./entrypoint.ts";
import { Variables } from "./env-variables.ts";
import { isExporterImage, parseImageVersion, variablesOfImage } from "./images.ts";
import { mayHoldConfig } from "./ports-and-volumes.ts";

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
  const starts = [0, ...ends.map((end) => end + 1)];
  return starts.map((start, at) => "\n".repeat(start) + lines.slice(start, ends[at]).join("\n"));
}

interface Container {
  readonly image: string | undefined;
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
    const variables = new Variables(new Map(all), 1);
    return [{ image: undefined, variables, isScripted: true, mayHaveMoreSettings: true }];
  }
  const template = fieldsOf(fieldsOf(spec)["template"])["spec"];
  const path = template === undefined ? ["spec"] : ["spec", "template", "spec"];
  const { containers, initContainers } = fieldsOf(template ?? spec);
  return (Array.isArray(containers) ? containers : []).map((container, index) => {
    const { image, env, envFrom, command, args, lifecycle, volumeMounts } = fieldsOf(container);
    const own = [...path, "containers", index];
    const list = (Array.isArray(env) ? env : []).map(fieldsOf);
    const all = list.map(
      // Kubernetes looks up `valueFrom` when the pod starts.
      ({ name, valueFrom, value = valueFrom === undefined ? "" : `$(${name})` }, at) =>
        [String(name), { value: String(value), line: lineOf([...own, "env", at], part) }] as const,
    );
    return {
      image: image === undefined ? undefined : String(image),
      variables: new Variables(new Map(all), lineOf([...path, "containers", index])),
      isScripted: command !== undefined || args !== undefined,
      mayHaveMoreSettings:
        [envFrom, initContainers, lifecycle].some((one) => one !== undefined) || mayHoldConfig(volumeMounts),
    };
  });
}

function findOutsideSources(name: string, { isScripted, mayHaveMoreSettings }: Container): Unevaluated[] {
  return isScripted || mayHaveMoreSettings ? [{ kind: "script", name }] : [];
}

/** Returns only the servers whose id is known, and those that definitely have no server list. */
export async function readManifest(text: string): Promise<ComposeServer[]> {
  const objects = await parseKubernetesObjects(text);
  return objects.flatMap((object) => serversOf(object, (one) => hasKnownId(one) || cannotGetServerList(one)));
}

/** Most manifests have no server with a known id, because a script computes it. */
export function findKubernetesServers(objects: readonly KubernetesObject[]): ComposeServer[] {
  return objects.flatMap((object) => serversOf(object, hasKnownId));
}

function serversOf(object: KubernetesObject, isWanted: (one: Container) => boolean): ComposeServer[] {
  const { kind, metadata, spec } = object.fields;
  const { replicas } = fieldsOf(spec);
  const name = String(fieldsOf(metadata)["name"] ?? "");
  const namespace = String(fieldsOf(metadata)["namespace"] ?? "");
  const copies = typeof replicas === "number" ? replicas : 1;
  const as = kind === "Deployment" || kind === "StatefulSet" ? kind : undefined;
  return extractContainers(object)
    .filter(isWanted)
    .map((one): ComposeServer => {
      const { image, variables } = one;
      const version = parseImageVersion(image, () => variables.definitionLine);
      const server = buildContainerServer(name, image, variables, findOutsideSources(name, one));
      const isAlone = copies === 1 && cannotGetServerList(one) && server.ignored.length === 0;
      return {
        ...server,
        workload: { namespace, withoutList: isAlone ? object.lineOf(["metadata"], "name") : undefined },
        neighbours: undefined,
        published: undefined,
        copies,
        version,
        ...(as && copies > 1 && { scaled: { as, name } }),
        ...(as && copies > 1 && cannotGetServerList(one) && { unlisted: object.lineOf(["spec"], "replicas") }),
      };
    });
}

/** True only if it is certain: the image is known, and no variable, script or other source gives a list. */
function cannotGetServerList({ image, variables, isScripted, mayHaveMoreSettings }: Container): boolean {
  return (
    !isScripted &&
    !mayHaveMoreSettings &&
    variablesOfImage(image) !== undefined &&
    variables.get(...serverListVariables) === undefined
  );
}

export function hasKnownId({ image, variables, isScripted, mayHaveMoreSettings }: Container): boolean {
  const id = variables.get(...serverIdVariables);
  const isZooKeeper = image !== undefined && /zookeeper/i.test(image) && !isExporterImage(image);
  const hasImageAndList = isZooKeeper && variables.get(...serverListVariables) !== undefined;
  return !isScripted && (id ? /^\d+$/.test(id.value) : hasImageAndList && !mayHaveMoreSettings);
}

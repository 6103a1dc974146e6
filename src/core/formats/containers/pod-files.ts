/** Reads the variables and the mounted files of a pod's container (Kubernetes' API types EnvVar, Volume and VolumeMount). */

import { fieldsOf, mappingsIn, textOf } from "../object-type-guards.ts";
import { hasPlaceholder } from "./env-variables.ts";
import { podSpecOf, type Sources } from "./kubernetes.ts";
import { findMount, type Mount } from "./ports-and-volumes.ts";

type Fields = Record<string, unknown>;

export const podIndex = "$(metadata.labels['apps.kubernetes.io/pod-index'])";
const unknownValue = "$(unknown)";
const differsByPod = /\$\((?:metadata\.(?:name|uid)|status\.podIP|[^()]*pod-(?:index|name)'\])\)/g;

/** Its source is the volume's name with the subpath, so the containers of one pod can be compared. */
interface VolumeMount extends Mount {
  readonly name: string;
  readonly subPath: string;
}

export class PodFiles {
  readonly mounts: readonly VolumeMount[];
  readonly #container: Fields;
  readonly #sources: Sources;

  constructor(container: Fields, sources: Sources) {
    this.#container = container;
    this.#sources = sources;
    this.mounts = mappingsIn(container["volumeMounts"]).map((mount) => this.#readMount(mount));
  }

  findEnvEntry(name: string): Fields | undefined {
    return mappingsIn(this.#container["env"]).findLast((one) => one["name"] === name);
  }

  /** Whether the variable is certainly set. */
  hasVariable(name: string): boolean {
    return this.findEnvEntry(name) !== undefined || !hasPlaceholder(this.readVariable(name) ?? unknownValue);
  }

  /** Undefined if it is not set. A value that the input lacks is a placeholder, such as `$(metadata.name)` for that field. */
  readVariable(name: string): string | undefined {
    const entry = this.findEnvEntry(name);
    if (entry) return this.#readEnvEntry(entry);
    for (const { configMapRef, prefix } of mappingsIn(this.#container["envFrom"]).toReversed()) {
      const values = this.#readValues(configMapRef);
      if (!values || prefix) return unknownValue;
      if (name in values) return textOf(values[name]);
    }
    return undefined;
  }

  /** The definition of the volume that holds the path. Undefined if the path is not mounted. */
  findVolume(path: string): Fields | undefined {
    const mount = findMount(path, this.mounts);
    return mount && this.#readVolume(mount.name);
  }

  /** The text of a file that is mounted from a ConfigMap or a Secret of the input. */
  readFile(path: string): string | undefined {
    const mount = findMount(path, this.mounts);
    if (!mount) return undefined;
    const { configMap, secret } = this.#readVolume(mount.name);
    const inVolume = `${mount.subPath}/${path.slice(mount.target.length)}`.split("/").filter(Boolean).join("/");
    const items = mappingsIn(fieldsOf(configMap ?? secret)["items"]);
    const key = items.length > 0 ? items.find((item) => item["path"] === inVolume)?.["key"] : inVolume;
    const text = this.#readValues(configMap ?? secret)?.[textOf(key)];
    return typeof text === "string" ? text : undefined;
  }

  /** Two pods get the same source if they may share the folder. Unless the mount `isUncertain`, they then do. */
  locateMounts(pod: string): Mount[] {
    return this.mounts.map(({ name, subPath, target }) => {
      const volume = this.#readVolume(name);
      const { persistentVolumeClaim: claim, nfs, ephemeral, hostPath } = volume;
      // Its pods may run on any node.
      if (hostPath) return { type: "volume", source: "", target };
      let place = JSON.stringify(volume);
      if ("emptyDir" in volume || ephemeral) place = `${pod}/${name}`;
      else if (claim) place = `${this.#sources[0].namespace}/${fieldsOf(claim)["claimName"]}`;
      else if (nfs) place = `${fieldsOf(nfs)["server"]}:${fieldsOf(nfs)["path"]}`;
      const source = `${place}/${subPath.replace(differsByPod, pod)}`.replace(/\/+/g, "/");
      return { type: "volume", source, target, isUncertain: !(claim || nfs) || hasPlaceholder(source) };
    });
  }

  #readEnvEntry({ value, valueFrom }: Fields): string {
    if (!valueFrom) return textOf(value ?? "");
    const { fieldRef, configMapKeyRef } = fieldsOf(valueFrom);
    if (fieldRef) return `$(${fieldsOf(fieldRef)["fieldPath"]})`;
    const key = textOf(fieldsOf(configMapKeyRef)["key"]);
    return textOf(this.#readValues(configMapKeyRef)?.[key] ?? unknownValue);
  }

  #readMount({ name, mountPath, subPath = "", subPathExpr }: Fields): VolumeMount {
    const expanded = textOf(subPathExpr ?? "").replace(/\$\((\w+)\)/g, (all, one) => this.readVariable(one) ?? all);
    const own = { name: textOf(name), subPath: expanded || textOf(subPath) };
    return { ...own, type: "volume", source: `${own.name}/${own.subPath}`, target: textOf(mountPath) };
  }

  /** A claim template replaces the volume of its name, and belongs to one pod as an ephemeral volume does. */
  #readVolume(name: string): Fields {
    const [workload] = this.#sources;
    const templates = mappingsIn(fieldsOf(workload.fields["spec"])["volumeClaimTemplates"]);
    if (templates.some(({ metadata }) => fieldsOf(metadata)["name"] === name)) return { ephemeral: {} };
    return mappingsIn(podSpecOf(workload)["volumes"]).find((volume) => volume["name"] === name) ?? { name };
  }

  #readValues(reference: unknown): Fields | undefined {
    const { name, secretName } = fieldsOf(reference);
    const kind = secretName ? "Secret" : "ConfigMap";
    const holder = this.#sources.find((one) => one.kind === kind && one.name === (secretName ?? name));
    return holder && fieldsOf(holder.fields[secretName ? "stringData" : "data"]);
  }
}

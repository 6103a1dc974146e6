/** Decides what the manifests prove about a pod's id, server list and data folders. */

import { readProperties } from "../java-properties.ts";
import { fieldsOf, mappingsIn } from "../object-type-guards.ts";
import { hasPlaceholder } from "./env-variables.ts";
import { confluentImage, findImageProfile, type ImageProfile } from "./images.ts";
import { type Container, type KubernetesObject, podSpecOf, readCommand } from "./kubernetes.ts";
import type { ManifestConfig } from "./kubernetes-configs.ts";
import { PodFiles, podIndex } from "./pod-files.ts";
import { locateFolder } from "./ports-and-volumes.ts";
import {
  listPossibleProfiles,
  listWords,
  onlyPreparesFolders,
  readStart,
  readTutorialOptions,
  type Start,
  toScript,
} from "./start-command.ts";

/** `offset` is added to the pod's number. `variable` is set if that variable takes the number from the label pod-index. */
export type PodId = { readonly fixed: number } | { readonly offset: number; readonly variable?: string };

export interface PodStart {
  readonly files: PodFiles;
  /** A command, an init container or a hook has no known form. */
  readonly hasUnknownStart: boolean;
  /** Undefined if it is unknown. */
  readonly id: PodId | undefined;
  /** The server certainly reads the list that was found for it. */
  readonly usesList: boolean;
  readonly dataDir: string;
  readonly dataLogDir: string | undefined;
  /** The folder that gets the myid file. */
  readonly myidDir: string;
  /** Undefined for an unknown image. */
  readonly configFile: string | undefined;
  readonly areFoldersCertain: boolean;
}

interface Pod {
  readonly container: Container;
  readonly sources: readonly [KubernetesObject, ...KubernetesObject[]];
  readonly list: ManifestConfig | undefined;
}

export function readPodStart(pod: Pod): PodStart {
  const { container, sources } = pod;
  const files = new PodFiles(container.fields, sources);
  const starts = listPossibleProfiles(container.image).map((profile) => readAs(profile, pod, files));
  const start = readTutorial(pod, files) ?? starts.find(({ id }) => id) ?? (starts[0] as PodStart);
  if (!start.id || "fixed" in start.id) return start;
  // Only a StatefulSet numbers its pods, and these settings give a pod another host name.
  const { hostNetwork, setHostnameAsFQDN } = podSpecOf(sources[0]);
  const hasNumber = sources[0].kind === "StatefulSet" && (start.id.variable || !(hostNetwork || setHostnameAsFQDN));
  return hasNumber ? start : { ...start, id: undefined, hasUnknownStart: !start.id.variable };
}

/** The script numbers the pods from 1, and writes the list itself. */
function readTutorial({ container, sources, list }: Pod, files: PodFiles): PodStart | undefined {
  const { entrypoint = [], args = [] } = readCommand(container.fields);
  const options = readTutorialOptions(toScript([...entrypoint, ...args]));
  if (!options?.has("servers") || findImageProfile(container.image)) return undefined;
  const dataDir = options.get("data_dir") ?? "/var/lib/zookeeper/data";
  const hasUnknownStart = listOtherScripts(container, sources, files, [dataDir]).length > 0;
  return {
    files,
    hasUnknownStart,
    id: hasUnknownStart ? undefined : { offset: 1 },
    usesList: list?.source === "variables",
    dataDir,
    dataLogDir: options.get("data_log_dir") ?? "/var/lib/zookeeper/log",
    myidDir: dataDir,
    configFile: `${options.get("conf_dir") ?? "/opt/zookeeper/conf"}/zoo.cfg`,
    areFoldersCertain: !hasUnknownStart,
  };
}

function readAs(profile: ImageProfile, pod: Pod, files: PodFiles): PodStart {
  const isKnownImage = findImageProfile(pod.container.image) !== undefined;
  const { imageDataDir, areKnown, ...folders } = readFolders(profile, files);
  const start = readWholeStart(profile, pod, files, folders.dataDir);
  const mountedId = files.readFile(`${folders.dataDir}/myid`);
  // Confluent's image writes the file at each start.
  const isFromFile = profile !== confluentImage && (start?.written !== undefined || mountedId !== undefined);
  let id: PodId | undefined;
  if (isFromFile) id = start?.written ? { offset: start.written.offset } : parseId(mountedId);
  else if (start?.exported !== undefined) id = { offset: start.exported };
  else id = readIdVariable(profile, pod, files, imageDataDir);
  const usesList = start !== undefined && isListInUse(profile, start, pod, files);
  // Without the entrypoint, no variable has an effect.
  const isRead = start?.runs === "entrypoint" || (start?.runs === "server" && isFromFile);
  return {
    ...folders,
    files,
    // An unknown image may compute the id itself.
    hasUnknownStart: !isRead || (start.runs === "server" && !usesList) || (!isKnownImage && !id),
    id: isRead ? id : undefined,
    usesList: isRead && usesList,
    myidDir: isFromFile || !isKnownImage ? folders.dataDir : imageDataDir,
    configFile: isKnownImage ? profile.configFile : undefined,
    areFoldersCertain: isRead && isKnownImage && areKnown && usesList,
  };
}

/** A mounted zoo.cfg names the folders. The image still writes myid into its own. */
function readFolders(profile: ImageProfile, files: PodFiles) {
  const { dataDirVariable, dataLogDirVariable, configFile = "" } = profile;
  const given = [dataDirVariable, dataLogDirVariable].map((name) => name && files.readVariable(name));
  const [data, log] = given.map((value) => (value && !hasPlaceholder(value) ? value : undefined));
  const imageDataDir = data ?? profile.dataDir;
  const mounted = readProperties(files.readFile(configFile) ?? "", "java");
  const find = (name: string) => mounted.findLast(({ key }) => key === name)?.value.trim();
  return {
    imageDataDir,
    dataDir: (find("dataDir") ?? imageDataDir).replace(/\/+$/, ""),
    dataLogDir: mounted.length > 0 ? find("dataLogDir") : (log ?? profile.dataLogDir),
    areKnown: !hasPlaceholder([...given, find("dataDir"), find("dataLogDir")].join()),
  };
}

/** The command together with the init containers and the hook. Undefined if one of them has no known form. */
function readWholeStart(profile: ImageProfile, pod: Pod, files: PodFiles, dataDir: string): Start | undefined {
  const { container, sources } = pod;
  const { dataDirVariable = "", configFile = "", entrypoint = "" } = profile;
  const script = toScript(listWords(profile, readCommand(container.fields)), (path) => files.readFile(path));
  const { id } = profile.variables;
  const start = readStart(
    script,
    profile,
    container.variables.has(id) || !hasPlaceholder(files.readVariable(id) ?? "$"),
  );
  if (!start || files.findVolume(entrypoint.replace(/ .*/, ""))) return undefined;
  if (readsOtherHostname(script, files)) return undefined;
  const myid = `${dataDir}/myid`;
  const folder = files.readVariable(dataDirVariable) || profile.dataDir;
  const file = start.written?.file.replace(new RegExp(`^\\$\\{?${dataDirVariable}\\}?(?=/)`), folder);
  if (file !== undefined && file !== myid) return undefined;

  const [other, ...more] = listOtherScripts(container, sources, files, [dataDir, configFile]);
  if (!other) return start;
  if (other.files && readsOtherHostname(other.script, other.files)) return undefined;
  const { runs, written } = readStart(other.script, profile) ?? {};
  const target = written && other.files && locateFolder(written.file, other.files.mounts);
  const writesMyid = runs === "nothing" && target !== undefined && target === locateFolder(myid, files.mounts);
  return writesMyid && more.length === 0 ? { ...start, written: start.written ?? written } : undefined;
}

/** The shell keeps a HOSTNAME that `env` sets, as to the name of the node. */
function readsOtherHostname(script: string | undefined, files: PodFiles): boolean {
  if (!script?.includes("{HOSTNAME") || !files.hasEnvEntry("HOSTNAME")) return false;
  return files.readVariable("HOSTNAME") !== "$(metadata.name)";
}

/** The scripts of the hook and the init containers that can write to `paths`. An unknown image may use any volume. */
function listOtherScripts(container: Container, sources: Pod["sources"], files: PodFiles, paths: readonly string[]) {
  const used = findImageProfile(container.image) ? paths : files.mounts.map(({ target }) => target);
  const places = used.flatMap((path) =>
    isProjected(files.findVolume(path)) ? [] : (locateFolder(path, files.mounts) ?? []),
  );
  const overlaps = (place: string) => places.some((one) => one.startsWith(place) || place.startsWith(one));
  const read = (fields: Record<string, unknown>, own: PodFiles) => {
    const { entrypoint, args = [] } = readCommand(fields);
    return toScript([...(entrypoint ?? []), ...args], (path) => own.readFile(path)) || undefined;
  };
  const scripts: { script: string | undefined; files?: PodFiles }[] = [];
  for (const fields of mappingsIn(podSpecOf(sources[0])["initContainers"])) {
    const own = new PodFiles(fields, sources);
    if (own.mounts.some(({ source }) => overlaps(source.replace(/\/*$/, "/"))))
      scripts.push({ script: read(fields, own), files: own });
  }
  const { exec } = fieldsOf(fieldsOf(container.fields["lifecycle"])["postStart"]);
  if (exec) scripts.push({ script: read(fieldsOf(exec), files) });
  return scripts.filter(({ script }) => !onlyPreparesFolders(script));
}

/** Kubernetes fills such a volume, and mounts it read-only. */
function isProjected(volume: Record<string, unknown> = {}): boolean {
  return ["configMap", "secret", "projected"].some((kind) => kind in volume);
}

function readIdVariable(profile: ImageProfile, pod: Pod, files: PodFiles, dataDir: string): PodId | undefined {
  const variable = profile.variables.id;
  const value = files.readVariable(variable);
  if (value === podIndex) return { offset: 0, variable };
  if (value) return parseId(value);
  const hasDefault = findImageProfile(pod.container.image) !== undefined && !profile.requiresIdAndPort;
  // A folder of the node may have a myid file, as may anything that mentions one.
  const mayHaveFile =
    files.findVolume(dataDir)?.["hostPath"] || pod.sources.some(({ fields }) => /myid\b/.test(JSON.stringify(fields)));
  return hasDefault && !mayHaveFile ? { fixed: 1 } : undefined;
}

function parseId(text = ""): PodId | undefined {
  return /^\d+\n?$/.test(text) ? { fixed: Number(text) } : undefined;
}

/** An image writes no zoo.cfg if one is mounted, and reads none from another folder. */
function isListInUse({ configFile = "" }: ImageProfile, { runs }: Start, { container, list }: Pod, files: PodFiles) {
  const isFile = list?.source === "file";
  if (!findImageProfile(container.image)) return isFile || (runs === "entrypoint" && list?.source === "variables");
  const isMoved = ({ name, value }: { name: string; value: string }) =>
    /^(?:ZOOCFG|ZOO_CONF_DIR)/.test(name) && `${value}/zoo.cfg` !== configFile;
  if (container.variables.all.some(isMoved)) return false;
  const volume = files.findVolume(configFile);
  if (isProjected(volume)) return isFile;
  return runs === "entrypoint" && list?.source === "variables" && !volume?.["hostPath"];
}

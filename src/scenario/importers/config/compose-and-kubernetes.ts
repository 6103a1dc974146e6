import { pathToLocation } from "../../../errors/field-path.ts";
import { InputError, type LocatedError } from "../../../errors/input-error.ts";
import { looksLikeCompose, readCompose } from "../../../formats/containers/compose-servers.ts";
import { buildContainerServer } from "../../../formats/containers/docker-entrypoint-config.ts";
import {
  extractContainers,
  type KubernetesObject,
  parseKubernetesObjects,
} from "../../../formats/containers/kubernetes-objects.ts";
import { findKubernetesServers, hasKnownId } from "../../../formats/containers/kubernetes-servers.ts";
import type { Property } from "../../../formats/java-properties.ts";
import { fieldsOf } from "../../../formats/object-type-guards.ts";
import { readYaml } from "../../../formats/yaml.ts";
import { positionAt } from "../../../text/line-and-column.ts";
import type { Description, PodOrder } from "../../model/description.ts";
import { mergeNotices } from "../../model/description.ts";
import { applyPodOrder, podOrderOf } from "../../parse-values/pod-order.ts";
import {
  type ConfiguredContainer,
  type ContainerEnsemble,
  hasServerLines,
  matchContainers,
} from "./match-containers.ts";
import { looksLikeZooCfg, propertiesToDescription } from "./zoo-cfg.ts";

/** Reads a Compose file or Kubernetes manifests. Returns undefined for other input, or if it has no ZooKeeper. */
export async function readContainers(text: string, file: string): Promise<Description | undefined> {
  if (looksLikeCompose(text)) {
    const servers = await readCompose(text);
    if (servers.length === 0 && !looksLikeZooCfg(text, file)) await refuseBrokenYaml(text, file);
    const settings = servers.map((server) => server.settings);
    // Containers without `server.N` lines run standalone.
    const described = settings.find(hasServerLines) ?? settings[0] ?? [];
    return servers.length > 0
      ? applyContainerState(matchContainers(servers, file), propertiesToDescription(described, file))
      : undefined;
  }
  return looksLikeManifest(text) ? readManifests(text, file) : undefined;
}

/** Otherwise the file would be parsed as sentences. */
async function refuseBrokenYaml(text: string, file: string): Promise<void> {
  const { errors } = await readYaml(text);
  if (errors.length === 0) return;
  throw new InputError(errors.map(({ offset, fault }) => ({ file, ...positionAt(text, offset), fault })));
}

function looksLikeManifest(text: string): boolean {
  return (
    /^[ \t{]*["']?apiVersion["']?\s*:/m.test(text) && /["']?\bkind["']?\s*:/.test(text) && /zookeeper|ZOO_/i.test(text)
  );
}

async function readManifests(text: string, file: string): Promise<Description | undefined> {
  const objects = await parseKubernetesObjects(text);
  const sets = objects.flatMap((object) => podsOf(object) ?? []);
  // Kafka's StatefulSet also mentions ZooKeeper, so prefer an object with "zoo" or "zk" in its name.
  const set = sets.find(({ name }) => /zoo|zk/i.test(name)) ?? sets[0];
  const listed = objects
    .flatMap((object) => {
      const name = String(fieldsOf(object.fields["metadata"])["name"] ?? "");
      return extractContainers(object).map((one) => ({
        ...buildContainerServer(name, one.image, one.variables),
        isKnown: hasKnownId(one),
      }));
    })
    .filter(({ settings }) => hasServerLines(settings));
  const [first] = listed;
  if (first) {
    const servers = findKubernetesServers(objects);
    const unknown = listed.filter(({ isKnown }) => !isKnown);
    const others: ConfiguredContainer[] = unknown.map((one) => ({ ...one, copies: 1, myid: undefined }));
    const ensemble = matchContainers([...servers, ...others], file);
    const isNumbered = set !== undefined && servers.length === 0;
    const merged = isNumbered ? matchPods(set, first.settings, file) : ensemble;
    return applyContainerState(merged, propertiesToDescription(first.settings, file), set?.order);
  }
  if (typeof set?.replicas !== "number") return undefined;
  const place = { file, line: set.line, column: 1 };
  const data = { servers: set.replicas };
  return applyPodOrder(set.order, { data, faults: [], place: (path) => ({ ...place, ...pathToLocation(path) }) });
}

function applyContainerState(
  { faults, off, externalSids }: ContainerEnsemble,
  description: Description,
  order?: PodOrder,
): Description {
  const { servers } = fieldsOf(description.data);
  const areAllOff = Array.isArray(servers) && servers.length <= off.length;
  const noServerErrors: LocatedError[] = areAllOff
    ? [{ ...description.place(["servers"]), fault: ["nobodyToStart"] }]
    : [];
  const merged = { ...description, faults: [...description.faults, ...faults, ...noServerErrors] };
  const notices = mergeNotices(
    merged.notices,
    externalSids.length > 0 ? [{ kind: "external-servers", sids: externalSids }] : [],
  );
  return applyPodOrder(order, { ...merged, ...(off.length > 0 && { off }), notices });
}

/** Returns undefined if the object runs no ZooKeeper pods. */
function podsOf({ fields, lineOf }: KubernetesObject): Pods | undefined {
  const { kind, metadata } = fields;
  const spec = fieldsOf(fields["spec"]);
  const own = { name: String(fieldsOf(metadata)["name"] ?? ""), line: lineOf(["spec"], "replicas") };
  if (kind === "StatefulSet" && /zookeeper/i.test(JSON.stringify(spec))) {
    const order = podOrderOf(spec);
    const { start } = fieldsOf(spec["ordinals"]);
    return { ...own, replicas: spec["replicas"], ...(typeof start === "number" && { start }), ...(order && { order }) };
  }
  // The Strimzi operator uses a `Kafka` object. Pravega's uses `ZookeeperCluster`, whose servers join one by one.
  if (kind === "Kafka" && "zookeeper" in spec) {
    const line = lineOf(["spec", "zookeeper"], "replicas");
    return { ...own, replicas: fieldsOf(spec["zookeeper"])["replicas"], line };
  }
  return kind === "ZookeeperCluster" ? { ...own, replicas: spec["replicas"] ?? 3, order: "joining" } : undefined;
}

interface Pods {
  readonly name: string;
  readonly replicas: unknown;
  /** The number of the first pod, such as the 0 in `zk-0` (`spec.ordinals.start`). */
  readonly start?: number;
  readonly line: number;
  readonly order?: PodOrder;
}

function matchPods(
  { name, replicas, line, start = 0 }: Pods,
  settings: readonly Property[],
  file: string,
): ContainerEnsemble {
  const count = typeof replicas === "number" ? replicas : 1;
  const pods = settings.flatMap(({ key, value }) => {
    const [, set, number] = /^([\w-]+)-(\d+)[.:]/.exec(value) ?? [];
    return key.startsWith("server.") && set === name
      ? [{ sid: Number(key.slice("server.".length)), number: Number(number) }]
      : [];
  });
  const isShort = pods.length > 0 && pods.length < count;
  return {
    faults: isShort ? [{ file, line, fault: ["podsUnlisted", count, pods.length] }] : [],
    off: pods.filter(({ number }) => number < start || number >= start + count).map(({ sid }) => sid),
    externalSids: [],
  };
}

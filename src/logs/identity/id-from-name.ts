/** Ids of servers in the names of files, hosts, containers and pods. */

/** Whether names of files count servers from 0: one of them is called so, as logs that are saved pod by pod. */
export function areNamesZeroBased(files: readonly string[]): boolean {
  return files.some((file) => sidFromName(file, false) === 0);
}

/**
 * `zk1`, `prodzk1`, `pzoo-0`, `node-2`. Not a version (zookeeper-3.8.0), not a date (zookeeper-2026-11-22), not the pod of a
 * Deployment (zookeeper-6c7d9b8f5d-2kx8p).
 */
const named =
  /(?:(?:^|[^a-z])(?:server|node|myid)|zookeeper|zoo|zk)[-_.]?(\d{1,3})(?![\d]|\.\d|[\da-z]{5,9}-[\da-z]{5}(?![\da-z]))/i;

/**
 * The id in a name, such as zookeeper-3.log, zk1/zookeeper.log, zoo3_1; that of a pod, whose names count from 0, is by
 * custom one more.
 */
export function sidFromName(name: string, pod: boolean): number | undefined {
  // A task of a swarm: the service, its number among those of that service, and an id.
  const [, service, task] = /^(.+)\.(\d{1,3})\.[a-z\d]{20,}(?:@.*)?$/.exec(name) ?? [];
  if (service !== undefined) return sidFromName(service, pod) ?? Number(task);
  for (const part of name.split(/[/\\]/).reverse()) {
    const match = named.exec(part);
    if (match) return Number(match[1]) + (pod ? 1 : 0);
  }
  return undefined;
}

/** What a collector of logs calls a file of a pod: "kafka_zk-0_5f0c…" */
const collected = /_[\da-f]{8}-?[\da-f]{4,}/;

/**
 * What people call the server whose number `sidOfName` finds in a name: the file, folder, host, container or pod; undefined where
 * it is no name by itself.
 */
export function serverLabelFromName(name: string): string | undefined {
  const [task = name] = /^.+\.\d{1,3}(?=\.[a-z\d]{20,}(?:@.*)?$)/.exec(name) ?? [];
  const part = task.split(/[/\\]/).findLast((one) => named.test(one)) ?? "";
  const own = collected.test(part) ? (part.split("_").find((one) => named.test(one)) ?? part) : part;
  const called = own.replace(/\.(?:log|out|txt)\b.*$/i, "");
  return /^[a-z\d][\w.-]*$/i.test(called) ? called : undefined;
}

import type { Cluster } from "../scenario/model/cluster.ts";
import { omitServerDefaults, serializeCluster } from "../scenario/normalize/to-json.ts";
import type { Header } from "../trace/format/events.ts";

/** The header's `cluster` is a scenario that reproduces the run. */
export function traceHeader(cluster: Cluster): Header {
  const { servers, title, committed, ...description } = serializeCluster(cluster);
  return {
    type: "trace",
    version: 1,
    source: "simulation",
    protocol: cluster.protocol ?? "zookeeper",
    ...(cluster.preset !== undefined && { preset: cluster.preset }),
    cluster: {
      ...(title !== undefined && { title: typeof title === "string" ? title : { ...title } }),
      ...description,
      servers: cluster.servers.map(omitServerDefaults),
      ...(cluster.committed !== undefined && { committed: cluster.committed }),
    },
  };
}

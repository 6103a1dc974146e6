import type { Cluster } from "../../scenario/model/cluster.ts";
import { serializeCluster } from "../../scenario/normalize/to-json.ts";
import { toFlowStyle } from "../../text/yaml-flow-style.ts";
import { readZxid, shortZxid } from "../../zxid.ts";
import { toCluster } from "./apply-edit.ts";

/** Omits the most common defaults. It uses no YAML library, to keep the page small. */
export function clusterToYaml(cluster: Cluster): string {
  const { servers, leader, until, steps, ...others } = serializeCluster(cluster);
  const withElectionEpochs = servers.map(({ role, ...server }) => {
    const zxid = shortZxid(readZxid(server.zxid));
    return { ...server, zxid: zxid.includes(":") ? zxid : Number(zxid), ...(role !== "participant" && { role }) };
  });
  const scenario = {
    servers: withElectionEpochs.map(({ electionEpoch: _, ...server }) => server),
    ...(leader !== null && { leader }),
    ...(until !== "established" && { until }),
    ...others,
    ...(steps.length > 0 && { steps }),
  };
  const hasDefaults = toCluster(scenario)?.servers.every((one, at) => one.electionEpoch === servers[at]?.electionEpoch);
  return Object.entries(hasDefaults ? scenario : { ...scenario, servers: withElectionEpochs })
    .map(([key, value]) =>
      Array.isArray(value)
        ? `${key}:\n${value.map((item) => `  - ${toFlowStyle(item)}\n`).join("")}`
        : `${key}: ${toFlowStyle(value)}\n`,
    )
    .join("");
}

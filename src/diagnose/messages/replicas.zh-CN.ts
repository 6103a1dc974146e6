import type { Scaled } from "../../formats/containers/compose-servers.ts";
import type { Setup } from "../../formats/containers/find-image.ts";
import { formatImageServerList } from "./format-container-settings.ts";

export function copiesOf({ as, name }: Scaled): string {
  return `${name} 的各个${as === "service" ? "容器" : " Pod "}`;
}

export function uniqueReplicaIdsFix({ as, name }: Scaled, { id, list: variable }: Pick<Setup, "id" | "list">): string {
  if (id === "")
    return `这个镜像只能单机运行，要换用支持集群的镜像，例如 zookeeper:3.9。${uniqueReplicaIdsFix({ as, name }, { id: "ZOO_MY_ID", list: "ZOO_SERVERS" })}`;
  if (as === "service") {
    const names = [1, 2, 3].map((at) => `${name}${at}`);
    return `每台服务器单独写成一个 service，设置各自的 ${id}，并都设置相同的 ${variable}：${formatImageServerList(id, names)}。`;
  }
  const set = as === "Deployment" ? "改用 StatefulSet（它的 Pod 有编号），并配上 Headless Service。" : "";
  return `${set}在启动命令中用 Pod 名末尾的编号设置 ID（export ${id}=$((\${HOSTNAME##*-}+1))），并在 ${variable} 中写 Headless Service 给各个 Pod 的名字：${formatImageServerList(
    id,
    [0, 1, 2].map((at) => `${name}-${at}.SERVICE`),
  )}。`;
}

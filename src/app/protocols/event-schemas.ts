import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { zookeeperSchemas } from "../../trace/format/zookeeper-schemas.ts";
import type { EventSchemas } from "../../trace/read/read-trace.ts";
import { protocols } from "./registry.ts";

export const eventSchemas: EventSchemas = async (name) => {
  if (name === "zookeeper") return { own: zookeeperSchemas };
  const registered = Object.hasOwn(protocols, name) ? protocols[name] : undefined;
  if (!registered) return { fault: unknownNameErrorCode("protocol", name, ["zookeeper", ...Object.keys(protocols)]) };
  const { presenter } = await registered.load();
  return { own: presenter.schemas };
};

import { unknownNameErrorCode } from "../../core/errors/did-you-mean.ts";
import { zookeeperSchemas } from "../../core/trace/format/zookeeper-schemas.ts";
import type { EventSchemas } from "../../core/trace/read/read-trace.ts";
import { protocols } from "./registry.ts";

export const eventSchemas: EventSchemas = async (name) => {
  if (name === "zookeeper") return { own: zookeeperSchemas };
  const registered = Object.hasOwn(protocols, name) ? protocols[name] : undefined;
  if (!registered) return { fault: unknownNameErrorCode("protocol", name, ["zookeeper", ...Object.keys(protocols)]) };
  const { presenter } = await registered.load();
  return { own: presenter.schemas };
};

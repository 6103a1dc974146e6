import type { ProtocolService } from "../../protocols/service.ts";
import { zookeeper } from "../../zookeeper/index.ts";
import { protocols } from "./registry.ts";

/** @throws RangeError if there is no such protocol */
export async function loadProtocol(name: string = zookeeper.name): Promise<ProtocolService> {
  if (name === zookeeper.name) return zookeeper;
  const registered = Object.hasOwn(protocols, name) ? protocols[name] : undefined;
  if (!registered)
    throw new RangeError(`no protocol ${name}; known: ${[zookeeper.name, ...Object.keys(protocols)].join(", ")}`);
  const { createActorService } = await import("../../protocols/adapter.ts");
  return createActorService(registered.extension, await registered.load());
}

import type { ProtocolService } from "../../protocols/api/protocol-service.ts";
import { zookeeper } from "../../zookeeper/index.ts";
import { protocols } from "./registry.ts";

/**
 * The protocol of a name, as a cluster or the header of a trace has it; without one, ZooKeeper's own.
 *
 * @throws RangeError when there is no such protocol
 */
export async function loadProtocol(name: string = zookeeper.name): Promise<ProtocolService> {
  if (name === zookeeper.name) return zookeeper;
  const registered = Object.hasOwn(protocols, name) ? protocols[name] : undefined;
  if (!registered)
    throw new RangeError(`no protocol ${name}; known: ${[zookeeper.name, ...Object.keys(protocols)].join(", ")}`);
  const { createActorService } = await import("../../protocols/actors/actor-service.ts");
  return createActorService(registered.part, await registered.load());
}

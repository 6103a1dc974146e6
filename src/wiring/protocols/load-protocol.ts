import type { ProtocolService } from "../../core/protocol-service.ts";
import { zookeeper } from "../../core/zookeeper.ts";
import type { MeasuredProtocol } from "../../other-systems/compare/measured-protocol.ts";
import { protocols } from "./registry.ts";

export async function loadProtocol(name: string = zookeeper.name): Promise<ProtocolService> {
  return name === zookeeper.name ? zookeeper : loadOtherProtocol(name);
}

/** @throws RangeError if there is no such protocol */
export async function loadOtherProtocol(name: string): Promise<ProtocolService & MeasuredProtocol> {
  const registered = Object.hasOwn(protocols, name) ? protocols[name] : undefined;
  if (!registered)
    throw new RangeError(`no protocol ${name}; known: ${[zookeeper.name, ...Object.keys(protocols)].join(", ")}`);
  const { createActorService } = await import("../../other-systems/adapter.ts");
  return createActorService(registered.extension, await registered.load());
}

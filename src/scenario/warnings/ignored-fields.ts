import { isMapping } from "../../formats/object-type-guards.ts";
import type { ProtocolExtensions } from "../model/protocol-specific-fields.ts";

/** The fields, steps and commands of validated `data` that the protocol ignores. */
export function findIgnoredFields(data: unknown, protocol: string, extensions: ProtocolExtensions): string[] {
  const extension = extensions[protocol];
  const used = collectUsedNames(data);
  const commands = commandsIn(data).filter((name) => !Object.hasOwn(extension?.commands ?? {}, name));
  return [...(extension?.ignores ?? []).filter((word) => used.has(word)), ...new Set(commands)];
}

function collectUsedNames(data: unknown): Set<string> {
  if (!isMapping(data)) return new Set();
  const servers = mappings(data.servers);
  const steps = mappings(data.steps);
  const writes = steps.flatMap(({ write }) => (isMapping(write) ? Object.keys(write) : []));
  const names = [data, data.timing, data.network, ...servers, ...steps].flatMap((part) =>
    isMapping(part) ? Object.keys(part) : [],
  );
  const observers = servers.some(({ role }) => role === "observer") ? ["observer"] : [];
  return new Set([...names, ...writes, ...observers]);
}

function commandsIn(data: unknown): string[] {
  if (!isMapping(data)) return [];
  return mappings(data.steps).flatMap(({ command }) => (isMapping(command) ? Object.keys(command) : []));
}

function mappings(value: unknown): Record<string, unknown>[] {
  return Array.isArray(value) ? value.filter(isMapping) : [];
}

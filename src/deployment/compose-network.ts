/** What the services of a docker-compose file say of the ZooKeeper servers in it: who belongs together, and at which port they are called. */
import type { Variable } from "./image-entrypoints.ts";

/** A call of a client at a port that only the host knows. */
export interface HostPortConnection {
  /** "zoo2:2182" */
  readonly address: string;
  /** At which the container listens. */
  readonly port: number;
  readonly line: number;
}

/** So many that are numbered are no accident; two may be of two systems. */
const fewest = 3;

/** Whether one of these is meant to be an ensemble with others: a client has a list of them, or they are numbered. */
export function looksLikeEnsemble(names: readonly string[], told: readonly Variable[]): boolean {
  const isList = ({ value }: Variable) => names.filter((name) => callsOf(value, name).length > 0).length > 1;
  const stems = new Set(names.map((name) => name.replace(/\d+$/, "")));
  return told.some(isList) || (names.length >= fewest && stems.size === 1 && !stems.has(names[0] ?? ""));
}

/**
 * Calls at the port that the host has for a container, and not the container itself.
 *
 * @param ports the pairs that it publishes, as the file has them
 */
export function findHostPortConnections(name: string, ports: unknown, told: readonly Variable[]): HostPortConnection[] {
  const pairs = (Array.isArray(ports) ? ports : []).flatMap((pair) => {
    const [, outer, inner] = /^(?:[\d.]+:)?(\d+):(\d+)(?:\/tcp)?$/.exec(String(pair)) ?? [];
    return outer === undefined ? [] : [[Number(outer), Number(inner)] as const];
  });
  return told.flatMap(({ value, line }) =>
    callsOf(value, name).flatMap((called): HostPortConnection[] => {
      const port = pairs.find(([outer]) => outer === called)?.[1];
      const isInner = pairs.some(([, inner]) => inner === called);
      return port === undefined || isInner ? [] : [{ address: `${name}:${called}`, port, line }];
    }),
  );
}

/** The ports at which a text calls a host. */
function callsOf(text: string, name: string): number[] {
  return Array.from(text.matchAll(/(?<![\w.-])([\w.-]+):(\d{2,5})(?![\w.:])/g))
    .filter(([, host]) => host === name)
    .map(([, , port]) => Number(port));
}

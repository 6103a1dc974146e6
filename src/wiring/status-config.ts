/** Loaded on demand, so that the zoo.cfg parser is loaded only if the user passes a file. */

import { InputError, type LocatedError } from "../core/errors/input-error.ts";
import { quote } from "../core/errors/quote-value.ts";
import { isServerLine, parseServerAddress, type ServerAddress } from "../core/formats/containers/server-line.ts";
import { isOwnHost, isWildcard } from "../core/formats/hosts.ts";
import { readProperties } from "../core/formats/java-properties.ts";
import { propertiesToDescription } from "../core/importers/config/zoo-cfg.ts";
import { readInputText } from "../real-ensembles/files/file-system.ts";
import { defaultClientPort, mergeTargets, parseHostPort, type Target } from "../real-ensembles/status/addresses.ts";
import type { Membership } from "../real-ensembles/status/members.ts";
import type { Io } from "./io.ts";
import { normalize } from "./protocols/parse-scenario.ts";

interface ConfigTargets {
  readonly targets: readonly Target[];
  /** One for each server that is left out, because it can be asked only with TLS. */
  readonly skipped: readonly LocatedError[];
}

export async function readStatusConfig(
  file: string,
  tls: boolean,
  io: Io,
): Promise<ConfigTargets & { readonly membership: Membership }> {
  const text = await readInputText(file, io);
  const properties = readProperties(text);
  const { servers, timing } = normalize(propertiesToDescription(properties, file));
  const endpointsOf = (sid: number) => {
    const line = properties.find(({ key }) => key === `server.${sid}`);
    return line && parseServerAddress(line.value)?.endpoints;
  };
  const { tickTime, initLimit, syncLimit } = timing;
  return {
    ...readZooCfgTargets(text, file, tls),
    membership: {
      members: servers.map((server) => ({ ...server, endpoints: endpointsOf(server.sid) })),
      votersOnly: false,
      // Without timing settings, as in zoo.cfg.dynamic, the parser's defaults may not be what the servers use.
      ...(hasTiming(text) && { timing: { tickTime, initLimit, syncLimit } }),
    },
  };
}

/**
 * Returns the address to query for each `server.N` line. Skips lines with a wildcard host such as 0.0.0.0.
 *
 * @throws InputError if an address is malformed
 */
export function readZooCfgTargets(text: string, file: string, tls: boolean): ConfigTargets {
  const properties = readProperties(text);
  const settings = new Map(properties.map(({ key, value }) => [key, value]));
  const targets: Target[] = [];
  const skipped: LocatedError[] = [];
  for (const { key, value, line } of properties.filter(isServerLine)) {
    const server = parseServerAddress(value);
    if (!server) continue;
    const { plainPort, securePort } = findClientPorts(server, settings);
    const clientHost = tls && server.secure ? server.secure.host : server.clientHost;
    const host = clientHost === undefined || isOwnHost(clientHost) ? server.endpoints[0]?.host : clientHost;
    if (host === undefined || isWildcard(host)) continue;
    const place = { file, line, path: key };
    if (!tls && plainPort === undefined && securePort !== undefined) {
      skipped.push({ ...place, fault: ["onlySecurePort", quote(`${host}:${securePort}`)] });
      continue;
    }
    const port = tls ? (securePort ?? plainPort) : plainPort;
    const address = `${host}:${port ?? defaultClientPort}`;
    const target = parseHostPort(address, tls);
    if (!target)
      throw new InputError([{ ...place, fault: ["expected", ["serverAddress"], ["written", quote(address)]] }]);
    targets.push({ ...target, sid: Number(key.slice("server.".length)) });
  }
  return { targets: mergeTargets(targets), skipped };
}

/** A port in the server's line comes before the file's setting, which is only that of the file's own server. */
function findClientPorts({ clientPort, secure }: ServerAddress, settings: ReadonlyMap<string, string>) {
  // ZooKeeper takes 0 as not set.
  const secureSetting = settings.get("secureClientPort") === "0" ? undefined : settings.get("secureClientPort");
  return { plainPort: clientPort ?? settings.get("clientPort"), securePort: secure?.port ?? secureSetting };
}

function hasTiming(text: string): boolean {
  return readProperties(text).some(({ key }) => key === "syncLimit");
}

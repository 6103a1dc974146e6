import { areNamesZeroBased, sidFromName } from "../../logs/sid-from-name.ts";
import { stripPort } from "../parse/addresses.ts";
import type { ServerLog } from "./server-log/summary.ts";
import type { StatusResponse } from "./status-responses.ts";
import type { ConfigFile } from "./zoo-cfg.ts";

/** Takes each `sid` from the hosts in configurations and logs, or from a name such as zk1. */
export function assignResponsesToServers(
  answers: readonly StatusResponse[],
  configs: readonly ConfigFile[],
  logs: readonly ServerLog[] = [],
): StatusResponse[] {
  const servers = configs.flatMap((config) => [...config.servers.values()]);
  const knownHosts = [
    ...servers.flatMap(({ id, endpoints }) => endpoints.map(({ host }) => ({ id, host }))),
    ...logs.flatMap(({ peers: { hosts } }) => Array.from(hosts, ([id, place]) => ({ id, host: stripPort(place) }))),
  ];
  /** A short name such as zk-0 also matches zk-0.zk-hs.default.svc. */
  const sidOfHost = (host: string | undefined) =>
    host === undefined
      ? undefined
      : (knownHosts.find((one) => one.host === host) ?? knownHosts.find((one) => one.host.startsWith(`${host}.`)))?.id;
  const isFromZero = areNamesZeroBased(answers.map(({ evidence }) => evidence.file));
  // Host zk-0 then runs server 1.
  const areHostsZeroBased =
    (answers.some(({ sid }) => sid === 0) && !servers.some(({ id }) => id === 0)) ||
    logs.some(({ sid, first, logsState }) => logsState && sid > 0 && sidFromName(first.file, false) === sid - 1);
  return answers.map((answer) => {
    const { host, evidence, sid } = answer;
    const isSidFromHostName = host !== undefined && sid === sidFromName(host, false);
    const queriedHost = host ?? hostInName(evidence.file, new Set(knownHosts.map((one) => one.host)));
    const guessedSid = sid === undefined ? undefined : sid + (areHostsZeroBased && isSidFromHostName ? 1 : 0);
    return { ...answer, sid: sidOfHost(queriedHost) ?? guessedSid ?? sidFromName(evidence.file, isFromZero) };
  });
}

/** As in 10.0.0.3.txt. Undefined unless exactly one of `hosts` matches. */
function hostInName(file: string, hosts: ReadonlySet<string>): string | undefined {
  const name = file.split(/[/\\]/).at(-1) ?? "";
  const isPart = (host: string) => {
    const at = name.indexOf(host);
    return (
      host !== "" &&
      at >= 0 &&
      !/(?:[a-z\d]|\d\.)$/i.test(name.slice(0, at)) &&
      !/^(?:[a-z\d]|\.\d)/i.test(name.slice(at + host.length))
    );
  };
  const [found, ...others] = [...hosts].filter(isPart);
  return others.length === 0 ? found : undefined;
}

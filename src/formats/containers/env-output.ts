/**
 * Finds ZooKeeper servers in a list of environment variables, such as the output of `env` or `docker inspect`, an env
 * file, or a pasted line.
 */

import { splitLines } from "../../text/line-and-column.ts";
import type { ComposeServer } from "./compose-servers.ts";
import { buildContainerServer } from "./docker-entrypoint-config.ts";
import { Variables } from "./env-variables.ts";

/** Matches `ZOO_MY_ID=1` in a shell script, a list, a Dockerfile or JSON. */
const variable = /^[\s>]*(?:[-*] +|export +|ENV +|declare -x +)?["']?((?:ZOO|ZOOKEEPER)_\w+)["']?(?: *[=:] *| +)(.*)$/;

/**
 * Builds servers from pasted environment variables, such as the output of `env`. Returns only those that have a server
 * list.
 */
export function parseEnvDumps(text: string): ComposeServer[] {
  const servers: ComposeServer[] = [];
  let currentVariables = new Map<string, { value: string; line: number }>();
  const finishServer = () => {
    const [first] = currentVariables.values();
    const server =
      first && buildContainerServer(`line ${first.line}`, undefined, new Variables(currentVariables, first.line));
    if (server?.settings.some(({ key }) => key.startsWith("server.")))
      servers.push({ ...server, neighbours: undefined, published: undefined, copies: 1, version: undefined });
    currentVariables = new Map();
  };
  for (const [at, line] of splitLines(text).entries()) {
    const [, name, rest = ""] = variable.exec(line) ?? [];
    // Skip lines without a ZooKeeper variable, and values such as `$(hostname)`, whose output is not known.
    if (name === undefined || /^["']?(?:\$\(|`)/.test(rest)) continue;
    // The text may hold the environment variables of several servers, one after another. A repeated name, such as a
    // second `ZOO_MY_ID`, marks the start of the next server.
    if (currentVariables.has(name)) finishServer();
    currentVariables.set(name, { value: rest.replace(/^["']|["'],?\s*$|,\s*$|(?<!\s)\s+$/g, ""), line: at + 1 });
  }
  finishServer();
  return servers;
}

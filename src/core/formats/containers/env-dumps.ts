import { splitLines } from "../../text/line-and-column.ts";
import type { ComposeServer } from "./compose-servers.ts";
import { buildContainerServer } from "./entrypoint.ts";
import { Variables } from "./env-variables.ts";

/** `ZOO_MY_ID=1` in a shell script, a list, a Dockerfile or JSON. */
const variable = /^[\s>]*(?:[-*] +|export +|ENV +|declare -x +)?["']?((?:ZOO|ZOOKEEPER)_\w+)["']?(?: *[=:] *| +)(.*)$/;

/** Reads output such as that of `env` or `docker inspect`. Returns only the servers that have a server list. */
export function parseEnvDumps(text: string): ComposeServer[] {
  const servers: ComposeServer[] = [];
  let currentVariables = new Map<string, { value: string; line: number }>();
  const finishServer = () => {
    const [first] = currentVariables.values();
    if (!first) return;
    const variables = new Variables(currentVariables, first.line);
    const server = buildContainerServer(`line ${first.line}`, undefined, variables, [], { isEnvDump: true });
    if (server.settings.some(({ key }) => key.startsWith("server.")))
      servers.push({ ...server, neighbours: undefined, published: undefined, copies: 1, version: undefined });
    currentVariables = new Map();
  };
  for (const [at, line] of splitLines(text).entries()) {
    const [, name, rest = ""] = variable.exec(line) ?? [];
    // The output of `$(hostname)` is not known.
    if (name === undefined || /^["']?(?:\$\(|`)/.test(rest)) continue;
    // A repeated name starts the next server.
    if (currentVariables.has(name)) finishServer();
    currentVariables.set(name, { value: rest.replace(/^["']|["'],?\s*$|,\s*$|(?<!\s)\s+$/g, ""), line: at + 1 });
  }
  finishServer();
  return servers;
}

/** ZooKeeper servers of which only the environment is there: the output of `env` or `docker inspect`, an .env file, a line of a chat. */

import { splitLines } from "../text/lines.ts";
import type { ComposeServer } from "./compose.ts";
import { buildContainerServer, serverIdVariables, Variables } from "./image-entrypoints.ts";

/** `ZOO_MY_ID=1`, with what a shell, a list, a Dockerfile or JSON has around it. */
const variable = /^[\s>]*(?:[-*] +|export +|ENV +|declare -x +)?["']?((?:ZOO|ZOOKEEPER)_\w+)["']?(?: *[=:] *| +)(.*)$/;

/** @returns those of which a list of servers is given */
export function parseEnvDumps(text: string): ComposeServer[] {
  const servers: ComposeServer[] = [];
  let own = new Map<string, { value: string; line: number }>();
  const end = () => {
    const [first] = own.values();
    const isNamed = serverIdVariables.some((name) => own.has(name));
    // Names of variables tell the images apart.
    const isConfluents = [...own.keys()].some((name) => name.startsWith("ZOOKEEPER_"));
    const image = own.has("ZOO_SERVER_ID") ? "bitnami" : isConfluents ? "confluent" : "";
    const server = first && buildContainerServer(`line ${first.line}`, image, new Variables(own, first.line));
    if (server?.settings.some(({ key }) => key.startsWith("server.")))
      servers.push({
        ...{ ...server, neighbours: undefined, published: undefined, copies: 1, version: undefined },
        // The rest of its environment may not have been copied.
        myid: isNamed ? server.myid : undefined,
      });
    own = new Map();
  };
  for (const [at, line] of splitLines(text).entries()) {
    const [, name, rest = ""] = variable.exec(line) ?? [];
    // What a command prints is not known here.
    if (name === undefined || /^["']?(?:\$\(|`)/.test(rest)) continue;
    // The environment of another server begins.
    if (own.has(name)) end();
    own.set(name, { value: rest.replace(/^["']|["'],?\s*$|,\s*$|(?<!\s)\s+$/g, ""), line: at + 1 });
  }
  end();
  return servers;
}

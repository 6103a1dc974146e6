/** ZooKeeper servers that are started by `docker run`, as people paste the commands. */

import { splitShellWords, unrollLoop } from "../parsers/shell.ts";
import { splitLines } from "../text/lines.ts";
import { type ComposeServer, parseImageVersion, parsePortMappings, parsePublishedPorts } from "./compose.ts";
import { looksLikeEnsemble } from "./compose-network.ts";
import {
  buildContainerServer,
  serverIdVariables,
  serverListVariables,
  type Variable,
  Variables,
} from "./image-entrypoints.ts";
import { variablesOfImage } from "./images.ts";

/** The options of `docker run` that take no value; of the others the next word is the value. */
const flags = /^(?:-[dhitP]+|--(?:detach|interactive|tty|rm|init|privileged|publish-all|read-only)|--[\w-]+=.*)$/;

/** What is run in a container in place of the server. */
const looking = /^(?:.*\/)?(?:(?:ba|a|da|z)?sh|cat|ls|env|id|echo|printenv|nc|ping|zkCli\.sh)$/;

/**
 * @returns those of which the command gives the id, or the list of servers; also those that have neither, without settings, where
 * they are to be an ensemble
 */
export function parseDockerRunCommands(text: string): ComposeServer[] {
  const lines = splitLines(text);
  const isJoined = /\b(?:docker|podman) network connect\b/.test(text);
  const isEnsemble = /^[^\S\n]*server\.\d+ *=/m.test(text);
  const servers = lines.flatMap((line, at) => {
    if (!/\b(?:docker|podman) (?:container )?run\b/.test(line)) return [];
    let to = at;
    while (/\\\s*$/.test(lines[to] ?? "") && to + 1 < lines.length) to++;
    return unrollLoop(lines, at, to).flatMap((own) => serverIn(own, at + 1, isJoined) ?? []);
  });
  const found = isEnsemble ? servers : withUnlisted(servers);
  return found.flatMap(({ isMounted, isSet, top, ...server }) =>
    isSet || isEnsemble || server.unlisted !== undefined ? [server] : [],
  );
}

/** Marks those that are numbered, by their ids or names, and that nothing tells of each other. */
function withUnlisted(servers: readonly Started[]): Started[] {
  const bare = servers.filter(
    ({ setup, ignored, isMounted }) => setup && !setup.isListSet && !isMounted && !ignored[0],
  );
  const numbers = new Set(bare.flatMap(({ setup, myid }) => (setup?.isIdSet && myid ? [myid.text] : [])));
  const names = bare.map(({ name }) => name);
  const isEnsemble = numbers.size > 1 || looksLikeEnsemble(names, []);
  return servers.map((server) =>
    isEnsemble && names.includes(server.name) ? { ...server, unlisted: server.top } : server,
  );
}

interface Started extends ComposeServer {
  /** Whether it has a configuration that is not here. */
  readonly isMounted: boolean;
  /** Whether its id or a list of servers is. */
  readonly isSet: boolean;
  readonly top: number;
}

interface Word {
  readonly text: string;
  readonly line: number;
}

/**
 * @param first the number of the first line
 * @param isJoined whether containers get into a network later
 */
function serverIn(lines: readonly string[], first: number, isJoined: boolean): Started | undefined {
  const words = lines.flatMap((line, at) => splitShellWords(line).map((text): Word => ({ text, line: first + at })));
  const begin = words.findIndex(({ text }) => text === "run") + 1;
  const variables = new Map<string, Variable>();
  let name = "";
  let network = "";
  const ports: string[] = [];
  // All, or an address of its own that others may reach.
  let isOpen = false;
  let isMounted = false;
  let isLinked = isJoined;
  let at = begin;
  for (; at < words.length && words[at]?.text.startsWith("-"); at++) {
    const { text, line } = words[at] as Word;
    const [, option = text, inside] = /^(--[\w-]+)=(.*)$/s.exec(text) ?? [];
    const value = inside ?? (flags.test(text) ? "" : (words[++at]?.text ?? ""));
    if (option === "--name") name = value;
    if (/^--net(?:work)?$/.test(option)) network = value;
    isLinked ||= /^--(?:link|add-host|dns|pod)$/.test(option);
    isMounted ||= /^(?:-v|--volume|--mount|--env-file)$/.test(option) && /conf|\.cfg|\.properties|\.env/.test(value);
    if (option === "-p" || option === "--publish") ports.push(value);
    isOpen ||= /^(?:-[dhitP]*P[dhitP]*|--publish-all|--ip)$/.test(option);
    const [, key, content] = /^(\w+)=(.*)$/s.exec(value) ?? [];
    if ((option === "-e" || option === "--env") && key !== undefined)
      variables.set(key, { value: content ?? "", line });
  }
  const image = words[at];
  // Somebody only looks into it.
  if (looking.test(words[at + 1]?.text ?? "")) return undefined;
  const isSet = [...serverIdVariables, ...serverListVariables].some((one) => variables.has(one));
  const isOurs = isSet || variablesOfImage(image?.text ?? "") !== undefined;
  if (!image || !isOurs || [...variables.values()].some(({ value }) => value.startsWith("$"))) return undefined;
  const version = parseImageVersion(image.text, () => image.line);
  // In the network that Docker has for all who name none, nobody is found by name.
  const isNameless = (network === "" || network === "bridge") && !isLinked;
  const neighbours = network === "host" ? undefined : isNameless ? [] : "untold";
  const published = neighbours && !isOpen ? parsePublishedPorts(ports) : undefined;
  const server = buildContainerServer(name, image.text, new Variables(variables, first));
  const own = { ...server, ...(!isSet && { settings: [] }) };
  const more = {
    ...(published && { forwarded: parsePortMappings(ports) }),
    ...(isMounted && { isOpen: true as const }),
  };
  return { ...own, ...more, neighbours, published, copies: 1, version, isMounted, isSet, top: first };
}

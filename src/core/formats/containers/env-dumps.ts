import { splitLines } from "../../text/line-and-column.ts";
import { evaluateVariables } from "../shell-commands.ts";
import { type ShellText, splitCommands } from "../shell-syntax.ts";
import { parseAssignments } from "../shell-variables.ts";
import type { ComposeServer } from "./compose-servers.ts";
import { buildContainerServer } from "./entrypoint.ts";
import { type Variable, Variables } from "./env-variables.ts";
import { bitnamiImage, officialImage } from "./images.ts";
import { unwrapSettings } from "./run-commands.ts";

type NamedVariable = Variable & { readonly name: string };

/** Reads the output of `env`, a list of variables, or a script that sets them. Returns only the servers that have a server list. */
export function parseEnvDumps(shell: ShellText): ComposeServer[] {
  const groups: Map<string, Variable>[] = [];
  for (const { name, value, line } of shell.isScript ? listAssigned(shell) : listPrinted(shell)) {
    // The output of `$(hostname)` is not known.
    if (!/^(?:ZOO|ZOOKEEPER)_/.test(name) || /^(?:\$\(|`)/.test(value)) continue;
    // A repeated name starts the next server.
    if (groups.at(-1)?.has(name) ?? true) groups.push(new Map());
    groups.at(-1)?.set(name, { value, line });
  }
  return groups
    .map((group) => toServer(group, shell.text))
    .filter(({ settings }) => settings.some(({ key }) => key.startsWith("server.")));
}

/** A server of which only the variables are known. */
function toServer(given: ReadonlyMap<string, Variable>, text: string): ComposeServer {
  const [{ line = 1 } = {}] = given.values();
  const variables = new Variables(given, line);
  const image = isForBitnami(variables, text) ? "bitnami/zookeeper" : undefined;
  const server = buildContainerServer(`line ${line}`, image, variables, [], { isEnvDump: true });
  return { ...server, neighbours: undefined, published: undefined, copies: 1, version: undefined };
}

/** Bitnami's image and the official one both read ZOO_SERVERS, but only Bitnami's takes addresses without `server.N=`. */
function isForBitnami(variables: Variables, text: string): boolean {
  const list = variables.get(bitnamiImage.variables.list);
  if (!list || variables.has(officialImage.variables.id)) return false;
  return !list.value.includes("=") || /\bbitnami(?:legacy)?\/zookeeper\b/.test(text);
}

/** `ZOO_MY_ID=1` in output, a list, a Dockerfile or JSON. */
const variable = /^[\s>]*(?:[-*] +|export +|ENV +|declare -x +)?["']?((?:ZOO|ZOOKEEPER)_\w+)["']?(?: *[=:] *| +)(.*)$/;

function listPrinted(shell: ShellText): NamedVariable[] {
  return splitLines(unwrapSettings(shell)).flatMap((text, index) => {
    const [, name, rest = ""] = variable.exec(text) ?? [];
    const value = rest.replace(/^["']|["'],?\s*$|,\s*$|(?<!\s)\s+$/g, "");
    return name === undefined ? [] : [{ name, value, line: index + 1 }];
  });
}

/** The values at the end of a script. An unknown one stands as `$NAME`. */
function listAssigned(shell: ShellText): NamedVariable[] {
  const commands = splitCommands(shell);
  const values = evaluateVariables(commands);
  const assignments = commands.filter(({ place }) => place !== "text").flatMap(parseAssignments);
  const lastLines = new Map(assignments.map(({ name, line }) => [name, line]));
  return Array.from(lastLines, ([name, line]) => ({ name, value: values.get(name)?.text ?? `$${name}`, line }));
}

import { splitLines } from "../../text/line-and-column.ts";
import { type ShellText, splitCommands, unquote } from "../shell-syntax.ts";
import { parseAssignments } from "../shell-variables.ts";
import type { ComposeServer } from "./compose-servers.ts";
import { buildContainerServer } from "./entrypoint.ts";
import { type Variable, Variables } from "./env-variables.ts";
import { unwrapSettings } from "./run-commands.ts";

type NamedVariable = Variable & { readonly name: string };

/** Reads output such as that of `env` or `docker inspect`. Returns only the servers that have a server list. */
export function parseEnvDumps(shell: ShellText): ComposeServer[] {
  const groups: Map<string, Variable>[] = [];
  for (const { name, value, line } of listVariables(shell)) {
    // The output of `$(hostname)` is not known.
    if (!/^(?:ZOO|ZOOKEEPER)_/.test(name) || /^(?:\$\(|`)/.test(value)) continue;
    // A repeated name starts the next server.
    if (groups.at(-1)?.has(name) ?? true) groups.push(new Map());
    groups.at(-1)?.set(name, { value, line });
  }
  return groups.map(toServer).filter(({ settings }) => settings.some(({ key }) => key.startsWith("server.")));
}

/** A server of which only the variables are known. */
export function toServer(variables: ReadonlyMap<string, Variable>): ComposeServer {
  const [{ line = 1 } = {}] = variables.values();
  const server = buildContainerServer(`line ${line}`, undefined, new Variables(variables, line), [], {
    isEnvDump: true,
  });
  return { ...server, neighbours: undefined, published: undefined, copies: 1, version: undefined };
}

/** `ZOO_MY_ID=1` in output, a list, a Dockerfile or JSON. */
const variable = /^[\s>]*(?:[-*] +|export +|ENV +|declare -x +)?["']?((?:ZOO|ZOOKEEPER)_\w+)["']?(?: *[=:] *| +)(.*)$/;

/** A line of a script may assign several variables. */
function listVariables(shell: ShellText): NamedVariable[] {
  const assignments = shell.isScript ? splitCommands(shell).flatMap(parseAssignments) : [];
  return splitLines(unwrapSettings(shell)).flatMap((text, index) => {
    const line = index + 1;
    const own = assignments.filter((assignment) => assignment.line === line);
    if (own.length > 0) return own.map(({ name, written }) => ({ name, value: unquote(written, String), line }));
    const [, name, rest = ""] = variable.exec(text) ?? [];
    return name === undefined ? [] : [{ name, value: rest.replace(/^["']|["'],?\s*$|,\s*$|(?<!\s)\s+$/g, ""), line }];
  });
}

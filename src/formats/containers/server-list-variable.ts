import { hasPlaceholder } from "./env-variables.ts";
import type { ImageProfile } from "./images.ts";
import { parseServerAddress } from "./server-line.ts";

interface ListEntry {
  readonly key: string;
  readonly value: string;
}

/** The reason why a Docker image cannot use the server list in an environment variable such as ZOO_SERVERS. */
export type ListProblem = "list-format" | "bare-addresses" | "client-port-suffix" | "empty-entry";

interface ServerList {
  /** Empty if a placeholder makes the list unreadable. */
  readonly entries: readonly ListEntry[];
  readonly problem: ListProblem | undefined;
}

/** Parses a variable such as ZOO_SERVERS. An undefined `format` accepts the formats of all images. */
export function parseServerList(list: string, format: ImageProfile["listFormat"]): ServerList {
  const entries = splitList(list, format).map(dropUnknownClientPort);
  const hasUnknownValue = entries.some(({ key, value }) => hasPlaceholder(key + value) && !isComplete({ key, value }));
  if (hasUnknownValue || list.includes("{{")) return { entries: [], problem: undefined };
  const problem = findListProblem(list, entries, format);
  // Bitnami's image runs standalone if its list has only one server.
  const isStandalone = format === "addresses" && entries.length === 1 && isComplete(entries[0]) && !problem;
  return { entries: isStandalone ? [] : entries, problem };
}

function isComplete(entry: ListEntry | undefined): boolean {
  return entry !== undefined && !hasPlaceholder(entry.key) && parseServerAddress(entry.value) !== undefined;
}

/** Without a client port such as `;${PORT}`, the rest of the entry can be validated. */
function dropUnknownClientPort({ key, value }: ListEntry): ListEntry {
  return { key, value: value.replace(/;[^;]*\$[^;]*$/, "") };
}

const namedEntry = /\bserver\.[^\s=:]+=/;

function splitList(list: string, format: ImageProfile["listFormat"]): ListEntry[] {
  if (format === "semicolons") return splitAtSemicolons(list);
  // The official image splits only at whitespace.
  const namedSeparator = format?.startsWith("lines") ? /\s+/ : /[\s,]+/;
  const parts = list.split(namedEntry.test(list) ? namedSeparator : /[\s,;]+/).filter(Boolean);
  return parts.map((part, index) => {
    // The official image copies every word into zoo.cfg, even `tickTime=2000`.
    const [, key, value = ""] = /^([\w.]+|server\.[^=]+)=(.*)$/.exec(part) ?? [];
    if (key !== undefined) return { key, value };
    const [, address = part, id = index + 1] = /^(.*?)(?:::(\d+))?$/.exec(part) ?? [];
    return { key: `server.${id}`, value: address };
  });
}

/** Splits `zk1:2888:3888;zk2:2888:3888`. An entry may start with its id, as in `1|zk1:2888:3888`. */
function splitAtSemicolons(list: string): ListEntry[] {
  const parts = list.split(";").filter((part) => part.trim() !== "");
  return parts.map((part, index) => {
    const [, id = index + 1, value = part] = /^\s*(\d+)\|(.*)$/.exec(part) ?? [];
    return { key: `server.${id}`, value: value.trim() };
  });
}

function findListProblem(
  list: string,
  entries: readonly ListEntry[],
  format: ImageProfile["listFormat"],
): ListProblem | undefined {
  if (format === undefined || entries.length === 0) return undefined;
  if (format === "semicolons") return list.split(";").some((part) => part.trim() === "") ? "empty-entry" : undefined;
  if (format === "addresses") return isAddressList(list) ? undefined : "list-format";
  if (!list.includes("=")) return "bare-addresses";
  const hasClientPort = entries.some(({ value }) => /:\d+(?::\w+)?;(?:[^;=]*:)?\d+$/.test(value));
  return format === "lines-without-client-port" && hasClientPort ? "client-port-suffix" : undefined;
}

/** As Bitnami's `zookeeper_validate`: all entries are `host:port:port`, and either all or none end with `::ID`. */
function isAddressList(list: string): boolean {
  const entry = list.includes("::")
    ? /^[^=]+:\d+:\d+(?::observer|:participant)?::\d+$/
    : /^[^=]+:\d+:\d+(?::observer|:participant)?$/;
  return list.split(/[\s,;]+/).every((part) => part === "" || hasPlaceholder(part) || entry.test(part));
}

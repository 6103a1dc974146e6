/**
 * Expands the shorthand in a scenario's `servers` field. A server may be written as just a sid or a name such as `zk1`,
 * and its fields may have aliases such as `myid`.
 */
import type { Path } from "../../../errors/field-path.ts";
import { isMapping } from "../../../formats/object-type-guards.ts";
import { type ImportNotice, renamedServerNotices, unreadFieldNotices } from "../../model/description.ts";
import { findLetteredServers } from "../../model/server-names.ts";
import { parseStatusCell } from "../../model/server-states.ts";
import {
  buildServerFromFields,
  isStatusColumn,
  type ServerField,
  serversToDescription,
} from "../../parse-values/server-fields.ts";
import { ignoredColumnPattern, matchColumnName, parseCellValue } from "../../parse-values/table-column-names.ts";

type Data = Readonly<Record<string, unknown>>;

interface Servers {
  readonly servers?: unknown;
  /** The sid of the initial leader, if the input marks a server as the leader (`role: leader`). */
  readonly leader?: unknown;
  /**
   * Steps generated from the server states in the input. For example, a server marked as down gets a `fail` step, and a
   * LOOKING server gets a `start` step.
   */
  readonly steps?: readonly object[];
  readonly notices?: readonly ImportNotice[];
  /** Returns where the user wrote a server's field, so that an error can point to it. */
  readonly pathOf: (index: number, rest: Path) => Path;
}

/** Converts a scenario's `servers` field from any accepted shorthand to a list of objects. */
export function canonicalizeServers(data: Data): Servers {
  const written = data["servers"];
  const asWritten = (index: number, rest: Path) => [index, ...rest];
  if (written === undefined) return { pathOf: asWritten };
  const listed = Array.isArray(written)
    ? listOf(written)
    : isMapping(written)
      ? serverMapToList(Object.entries(written), [])
      : undefined;
  if (!listed)
    return { servers: typeof written === "string" ? parseCellValue("epoch", written) : written, pathOf: asWritten };
  const named = listed.servers.map((server) => (isMapping(server) ? canonicalizeServer(server, data) : undefined));
  const parsed = named.flatMap((one) => (one ? [one.parsed] : []));
  const { servers, ...others } = serversToDescription(parsed, typeof sidOf(data["leader"]) === "number");
  const described = new Map(parsed.map((one, at) => [one, servers[at]]));
  const unread = [...new Set(named.flatMap((one) => one?.unread ?? []))];
  const names = [
    ...(Array.isArray(written) ? written : Object.keys(written as Data)),
    ...named.map((one) => one?.name),
  ];
  return {
    ...others,
    notices: [...unreadFieldNotices(unread), ...renamedServerNotices(findLetteredServers(names))],
    servers: listed.servers.map((server, at) => (named[at] ? described.get(named[at].parsed) : server)),
    pathOf: (index, [field, ...rest]) => {
      const name = named[index]?.names.get(String(field)) ?? field;
      return listed.pathOf(index, name === undefined ? [] : [name, ...rest]);
    },
  };
}

/**
 * Returns true if an object seems to describe a server. It needs either `sid`, or an alias of `sid` plus another server
 * field, as in `{ myid: 1, zxid: 8 }`.
 */
export function looksLikeServer(value: unknown): boolean {
  if (!isMapping(value)) return false;
  const known = Object.keys(value).flatMap((name) => matchColumnName(name)?.column ?? []);
  return "sid" in value || (known.includes("sid") && known.length > 1);
}

interface Listed extends Pick<Servers, "pathOf"> {
  readonly servers: readonly unknown[];
}

function listOf(written: readonly unknown[]): Listed {
  const sids = written.map(sidOf);
  // Treat `[1, 2, 3]` as a list of sids, but not `[5]`, which may be meant as the number of servers.
  const isBare = sids.length > 1 && !written.some(isMapping) && sids.some((sid) => sid !== undefined);
  if (isBare) return { servers: written.map((one, at) => ({ sid: sids[at] ?? one })), pathOf: (index) => [index] };
  // Handle list items that are keyed by a server name, such as `- zk1: { zxid: 8 }`.
  const entries = written.flatMap((one) =>
    isMapping(one) && Object.keys(one).length === 1 ? Object.entries(one) : [],
  );
  const named =
    entries.length === written.length
      ? serverMapToList(
          entries,
          written.map((_, index) => index),
        )
      : undefined;
  if (named) return named;
  if (!written.some(isMapping)) return { servers: written, pathOf: (index, rest) => [index, ...rest] };
  // Handle a list that mixes bare sids and objects, such as `[1, { sid: 2, zxid: 9 }, 3]`.
  return {
    servers: written.map((server, index) => (sids[index] === undefined ? server : { sid: sids[index] })),
    pathOf: (index, rest) => (sids[index] === undefined ? [index, ...rest] : [index]),
  };
}

/**
 * Converts a map from sids to servers, such as `{ 1: 8, 2: { zxid: 9 } }`, to a list. A plain value such as 8 is a
 * zxid.
 *
 * @param listIndexes if the user wrote a list such as `[{ 1: 8 }, { 2: 9 }]`, the index of each entry; otherwise empty
 */
function serverMapToList(entries: readonly [string, unknown][], listIndexes: readonly number[]): Listed | undefined {
  // If most entries are right, the others are converted too, so that validation reports only them.
  const valid = entries.filter(([key, server]) => sidOf(key) !== undefined && !Array.isArray(server));
  const isBySid =
    valid.length * 2 > entries.length && !entries.some(([, server]) => isMapping(server) && "sid" in server);
  // Do not treat `servers: {5}` as one server with sid 5. It may be meant as the number of servers.
  const isCount = entries.length === 1 && entries[0]?.[1] === null;
  // True if every value just repeats the number in its key, as in `{zk1: 1, zk2: 2}`. Such values are probably server
  // ids, not zxids.
  const isIds = entries.every(([key, server]) => sidOf(key) === server);
  if (!isBySid || isCount || isIds) return undefined;
  // In `{1: 8, 2: null}`, the values are zxids, so null is an invalid zxid. In `{1: null, 2: null}`, the user only
  // lists the servers.
  const haveZxids = entries.some(([, server]) => server !== null && !isMapping(server));
  const isBareZxid = (server: unknown) => !isMapping(server) && (server !== null || haveZxids);
  return {
    servers: entries.map(([key, server]) => ({
      sid: sidOf(key) ?? key,
      ...(isBareZxid(server) ? { zxid: server } : (server as Data | null)),
    })),
    pathOf: (index, rest) => {
      const [key, server] = entries[index] ?? [index];
      return [...listIndexes.slice(index, index + 1), key, ...(isBareZxid(server) || rest[0] === "sid" ? [] : rest)];
    },
  };
}

/** Returns the sid that a number or a server name refers to. */
function sidOf(written: unknown): number | undefined {
  const sid = typeof written === "string" ? parseCellValue("sid", written) : written;
  return typeof sid === "number" ? sid : undefined;
}

/**
 * Matches field names from ZooKeeper's `zabstate` command. Unknown fields in its output are ignored, because they vary
 * by version.
 */
const zabStateFields = /^(?:zab_?(?:epoch|counter|state)|(?:quorum|election|client)_address|command|error)$/;

/**
 * Renames a server's fields to the standard names, such as `myid` to `sid`. The returned `names` maps each new name
 * back to the original.
 */
function canonicalizeServer(server: Data, { leader }: Data) {
  const names = new Map<string, string>();
  const recognized: ServerField[] = [];
  const others: Record<string, unknown> = Object.create(null);
  const unread: string[] = [];
  const fields = Object.entries(server).map(([name, value]) => ({ name, value, ...matchColumnName(name) }));
  const isZabState =
    fields.some(({ name }) => zabStateFields.test(name)) && fields.some(({ column }) => column === "zxid");
  for (const { name, value, column, rank = 0 } of fields) {
    const isBest = fields.every((one) => one.name === name || one.column !== column || (one.rank ?? 0) > rank);
    const isUnusable =
      (column === "counter" && (!("epoch" in server) || fields.some((one) => one.column === "zxid"))) ||
      (isStatusColumn(column) && !parseStatusCell(column, String(value ?? "?")));
    if (column && isBest && !isUnusable) {
      names.set(column === "counter" ? "zxid" : column, name);
      recognized.push({ column, name, value });
    } else if (isZabState) {
      // The output of ZooKeeper's `zabstate` command varies by version, so ignore its unknown fields.
    } else if (ignoredColumnPattern.test(name) || (column === "sid" && !isBest && typeof value === "string"))
      unread.push(name);
    else others[name] = value;
  }
  const { server: plain, status } = buildServerFromFields(recognized);
  const contradictsLeader = status.role === "leader" && leader !== undefined && sidOf(leader) !== plain["sid"];
  const name = recognized.find(({ column }) => column === "sid")?.value;
  if (!contradictsLeader) return { parsed: { server: { ...others, ...plain }, status: status }, names, unread, name };
  // The input contradicts itself: this server is marked as the leader, but the scenario's `leader` field names another
  // one. Pass on the server's role and status fields as the user wrote them, so that validation reports an error.
  const statusFields = recognized.filter(({ column }) => column === "role" || isStatusColumn(column));
  const asWritten = Object.fromEntries(statusFields.map(({ name, value }) => [name, value]));
  const parsed = { server: { ...others, ...plain, ...asWritten }, status: {} };
  return { parsed, names, unread, name };
}

/** Builds scenario servers from name/value pairs, which may come from a table, a list or an object. */

import { parseZxid } from "../../zxid.ts";
import { unknownZxid } from "../model/defaults.ts";
import {
  parseStatusCell,
  parseStatusWords,
  type ReportedStatus,
  type StatusColumn,
  statusColumns,
} from "../model/server-states.ts";
import { type Column, parseCellValue } from "./table-column-names.ts";
import { convertZxidPairs } from "./zxid-pair.ts";

/** One name/value pair that describes a server in the user's input, such as its zxid in a table row. */
export interface ServerField {
  readonly column: Column;
  /** The name of a server's field or table column, as the user wrote it. */
  readonly name: string;
  readonly value: unknown;
}

/**
 * One server from the user's table or list. `server` has values such as its sid and zxid. `status` has its role, and
 * whether it is down or LOOKING.
 */
export interface ParsedServer {
  readonly server: Readonly<Record<string, unknown>>;
  readonly status: ReportedStatus;
}

export function isStatusColumn(column: Column | undefined): column is StatusColumn {
  return statusColumns.some((statusColumn) => statusColumn === column);
}

/** Builds a server from its fields. An invalid value is copied as it is, so that the schema check reports it later. */
export function buildServerFromFields(fields: readonly ServerField[]): ParsedServer {
  const server: Record<string, unknown> = {};
  let counter: unknown;
  let status: ReportedStatus = {};
  for (const { column, name, value } of fields) {
    const text = typeof value === "object" && value !== null ? undefined : String(value ?? "");
    if (isStatusColumn(column)) status = { ...status, ...parseStatusCell(column, text ?? "") };
    else if (column === "counter") counter = parseCellValue("epoch", text ?? "");
    else if (column === "role") {
      const found = parseStatusWords(text ?? "");
      if (found) status = { ...status, ...found };
      else server["role"] = value;
    } else server[column] = typeof value === "string" ? parseCellValue(column, value, name) : value;
  }
  // An invalid epoch has its own error, and must not make the zxid invalid too.
  const { epoch = "" } = server;
  const isEpochInvalid = "epoch" in server && typeof parseZxid(`${epoch}:0`) !== "bigint";
  if (counter !== undefined) server["zxid"] = counter === "" ? unknownZxid : `${isEpochInvalid ? 0 : epoch}:${counter}`;
  return { server, status };
}

/**
 * Converts the servers of a table or list to a scenario's `servers`, `leader` and `steps`.
 *
 * The steps reproduce the states in the table. For a server marked "down":
 * - If the scenario has a leader, all servers begin running, so a step crashes this server.
 * - If the scenario has no leader, a step starts only the other servers.
 *
 * @param hasLeaderElsewhere true if another part of the scenario names the leader
 */
export function serversToDescription(
  parsed: readonly ParsedServer[],
  hasLeaderElsewhere = false,
): {
  readonly servers: readonly object[];
  readonly leader?: unknown;
  readonly steps?: readonly object[];
} {
  const leader = parsed.find(({ status }) => status.role === "leader");
  const written = convertZxidPairs(parsed.map(({ server }) => server));
  const servers = parsed.map((one, at) => {
    const { role } = one.status;
    // "leader" is not a valid role in a scenario, so the leader gets the role "participant". If the input has a second
    // leader, that server keeps the invalid role, and validation reports it.
    if (role === "leader") return { ...written[at], role: one === leader ? "participant" : role };
    return { ...written[at], ...(role && { role }) };
  });
  const sids = (isDown: boolean) =>
    parsed.filter(({ status }) => (status.isDown === true) === isDown).map(({ server }) => server["sid"]);
  const [down, up] = [sids(true), sids(false)];
  const voters = parsed.filter(({ status }) => status.role !== "observer");
  const looking = voters.filter(({ status }) => status.isLooking && !status.isDown);
  // The input may list a leader and also some LOOKING servers. To simulate this, the LOOKING servers start later and
  // join that leader. This works only if the other voters form a majority, which the leader needs in the meantime.
  const hasLeader = hasLeaderElsewhere || leader !== undefined;
  const canJoinLater = hasLeader && (voters.length - looking.length) * 2 > voters.length;
  const steps = [
    ...(down.length > 0 ? [hasLeader ? { fail: down } : { start: up }] : []),
    ...(canJoinLater && looking.length > 0 ? [{ start: looking.map(({ server }) => server["sid"]) }] : []),
  ];
  return {
    servers,
    ...(leader && { leader: leader.server["sid"] }),
    ...(steps.length > 0 && { steps }),
  };
}

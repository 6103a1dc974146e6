/** What names and values say of servers, in whatever form these are written. */

import { unknownZxid } from "../model/defaults.ts";
import {
  parseStatusCell,
  parseStatusWords,
  type ReportedStatus,
  type StatusColumn,
  statusColumns,
} from "../model/server-states.ts";
import { type Column, parseCellValue } from "./field-names.ts";
import { convertZxidPairs } from "./zxid-pairs.ts";

/** One thing that is said of a server. */
export interface ServerField {
  readonly column: Column;
  /** The name that the column or the field has where it was written. */
  readonly name: string;
  readonly value: unknown;
}

/** A server as a description has it, and what else was said of it. */
export interface ParsedServer {
  readonly server: Readonly<Record<string, unknown>>;
  readonly standing: ReportedStatus;
}

export function isStatusColumn(column: Column | undefined): column is StatusColumn {
  return statusColumns.some((question) => question === column);
}

/** The server of which all that was said; what means nothing stays as it is, for the schema to turn away. */
export function buildServerFromFields(said: readonly ServerField[]): ParsedServer {
  const server: Record<string, unknown> = {};
  let counter: unknown;
  let standing: ReportedStatus = {};
  for (const { column, name, value } of said) {
    const text = typeof value === "object" && value !== null ? undefined : String(value ?? "");
    if (isStatusColumn(column)) standing = { ...standing, ...parseStatusCell(column, text ?? "") };
    else if (column === "counter") counter = parseCellValue("epoch", text ?? "");
    else if (column === "role") {
      const found = parseStatusWords(text ?? "");
      if (found) standing = { ...standing, ...found };
      else server["role"] = value;
    } else server[column] = typeof value === "string" ? parseCellValue(column, value, name) : value;
  }
  if (counter !== undefined) server["zxid"] = counter === "" ? unknownZxid : `${server["epoch"] ?? ""}:${counter}`;
  return { server, standing };
}

/**
 * What they say together, as fields of a description. Who is down has failed where somebody leads, and has not started
 * elsewhere; who looks starts beside a leader.
 *
 * @param isLed whether something else says who leads
 */
export function serversToDescription(
  told: readonly ParsedServer[],
  isLed = false,
): {
  readonly servers: readonly object[];
  readonly leader?: unknown;
  readonly steps?: readonly object[];
} {
  const leader = told.find(({ standing }) => standing.role === "leader");
  const written = convertZxidPairs(told.map(({ server }) => server));
  const servers = told.map((one, at) => {
    const { role } = one.standing;
    // A second leader is turned away.
    if (role === "leader") return { ...written[at], role: one === leader ? "participant" : role };
    return { ...written[at], ...(role && { role }) };
  });
  const sids = (isDown: boolean) =>
    told.filter(({ standing }) => (standing.isDown === true) === isDown).map(({ server }) => server["sid"]);
  const [down, up] = [sids(true), sids(false)];
  const voters = told.filter(({ standing }) => standing.role !== "observer");
  const looking = voters.filter(({ standing }) => standing.isLooking && !standing.isDown);
  // A leader has a majority with it: else nobody may look yet.
  const hasLeader = isLed || leader !== undefined;
  const isJoined = hasLeader && (voters.length - looking.length) * 2 > voters.length;
  const steps = [
    ...(down.length > 0 ? [hasLeader ? { fail: down } : { start: up }] : []),
    ...(isJoined && looking.length > 0 ? [{ start: looking.map(({ server }) => server["sid"]) }] : []),
  ];
  return {
    servers,
    ...(leader && { leader: leader.server["sid"] }),
    ...(steps.length > 0 && { steps }),
  };
}

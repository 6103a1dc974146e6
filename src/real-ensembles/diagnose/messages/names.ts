import { formatServerRanges } from "../../../core/text/format-lists.ts";
import { isKnownSid } from "../../logs/membership/member.ts";
import type { ServerName } from "../model/diagnosis.ts";

/** One or several servers. A missing or placeholder id stands for a server that the input does not identify. */
export type Who = readonly number[] | number | null | undefined;

/**
 * How a report refers to servers: by id ("S1"), by name if the id is only guessed ("zk-0"), or in general words.
 * A message never writes a server's id by itself. The examples show a known and an unknown server.
 */
export interface Names {
  /** "S1 and S2", "the server" */
  of(who: Who): string;
  /** Begins a sentence: "S1 and S2", "The server" */
  subject(who: Who): string;
  /** Begins a heading: "S1", "A server", "The server that wrote a.log" */
  first(sids: readonly number[]): string;
  /** Begins a heading: "Servers S1 and S2", "A server" */
  opening(sids: readonly number[]): string;
  /** "leader S1", "the leader" */
  leader(sid: number | null | undefined): string;
  /** "S1 and node2", "the affected server" */
  affected(sids: readonly number[], hosts?: readonly string[]): string;
  /** "S1 and node2", "a machine" */
  machines(sids: readonly number[], hosts: readonly string[]): string;
}

/** Returns [] if no server is known. Only plain ids are joined into ranges, such as "S1 to S4". */
export function labelServers(who: Who, named: readonly ServerName[], rangeSeparator: string): string[] {
  const sids = [who ?? []].flat().filter(isKnownSid);
  const nameOf = (sid: number) => named.find((one) => one.sid === sid)?.name;
  if (!sids.some(nameOf)) return formatServerRanges(sids, rangeSeparator);
  return [...new Set(sids)].sort((a, b) => a - b).map((sid) => nameOf(sid) ?? `S${sid}`);
}

/** The key of a server's line in zoo.cfg. */
export function serverKey(sid: number | null | undefined): string {
  return `server.${typeof sid === "number" && isKnownSid(sid) ? sid : "N"}`;
}

/** The JSON status lists of Solr (`/admin/zookeeper/status`) and Exhibitor (`/exhibitor/v1/cluster/status`). */

import { stripPort } from "../parse/addresses.ts";
import type { StatusMode } from "./status-responses.ts";

export interface Status {
  readonly host: string;
  readonly mode: StatusMode;
}

export function isStatusListLine(line: string): boolean {
  return /"(?:isLeader|zk_server_state)" ?:/.test(line);
}

/** Other terminal output may surround the JSON. */
export function readStatusList(text: string): Status[] {
  const from = text.search(/^[^\S\n]*[[{]/m);
  const to = Math.max(text.lastIndexOf("}"), text.lastIndexOf("]")) + 1;
  if (from < 0 || !isStatusListLine(text)) return [];
  try {
    return [...statusesOf(JSON.parse(text.slice(from, to)))];
  } catch {
    return [];
  }
}

function* statusesOf(value: unknown): Generator<Status> {
  if (typeof value !== "object" || value === null) return;
  const fields = value as Readonly<Record<string, unknown>>;
  const host = fields["host"] ?? fields["hostname"];
  const mode = modeOf(fields);
  if (typeof host === "string" && mode) yield { host: stripPort(host), mode };
  else for (const each of Object.values(fields)) yield* statusesOf(each);
}

const roles: readonly StatusMode[] = ["leader", "follower", "observer", "standalone", "read-only"];

/** By Exhibitor's `code` (InstanceStateTypes), for a server that is not the leader. */
const exhibitorModes: ReadonlyMap<unknown, StatusMode> = new Map([
  [2, "not-serving"],
  [3, "follower"],
]);

function modeOf({
  zk_server_state: state,
  ok,
  isLeader,
  code,
}: Readonly<Record<string, unknown>>): StatusMode | undefined {
  const role = isLeader === true ? "leader" : roles.find((one) => one === state);
  if (role) return role;
  if (typeof isLeader === "boolean") return exhibitorModes.get(code) ?? "unreachable";
  return ok === false ? "unreachable" : undefined;
}

import { list, pluralForm } from "../../../core/messages/grammar.en.ts";
import type { ServerName } from "../model/diagnosis.ts";
import { labelServers, type Names, type Who } from "./names.ts";

/** @param file the log of the server that has no id */
export function createNames(named: readonly ServerName[], file?: string): Names {
  const unknown = file === undefined ? "A server" : `The server that wrote ${file}`;
  function nameOr(fallback: string, who: Who, { prefix = "", hosts = [] as readonly string[] } = {}): string {
    const labels = [...labelServers(who, named, " to "), ...hosts];
    return labels.length === 0 ? fallback : `${prefix}${list(labels)}`;
  }
  return {
    of: (who) => nameOr("the server", who),
    subject: (who) => nameOr("The server", who),
    first: (sids) => nameOr(unknown, sids[0]),
    opening: (sids) => nameOr(unknown, sids, { prefix: pluralForm(sids, "Server ", "Servers ") }),
    leader: (sid) => nameOr("the leader", sid, { prefix: "leader " }),
    affected: (sids, hosts) => nameOr(sids.length === 0 ? "the affected server" : "the server", sids, { hosts }),
    machines: (sids, hosts) => nameOr("a machine", sids, { hosts }),
  };
}

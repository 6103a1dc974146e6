import { list, pluralForm } from "../../../core/messages/grammar.en.ts";
import type { ServerName } from "../model/diagnosis.ts";
import { labelServers, type Names, type Who } from "./names.ts";

export function createNames(named: readonly ServerName[]): Names {
  function nameOr(fallback: string, who: Who, { prefix = "", hosts = [] as readonly string[] } = {}): string {
    const labels = [...labelServers(who, named, " to "), ...hosts];
    return labels.length === 0 ? fallback : `${prefix}${list(labels)}`;
  }
  return {
    of: (who) => nameOr("the server", who),
    subject: (who) => nameOr("The server", who),
    first: (sids) => nameOr("A server", sids[0]),
    opening: (sids) => nameOr("A server", sids, { prefix: pluralForm(sids, "Server ", "Servers ") }),
    leader: (sid) => nameOr("the leader", sid, { prefix: "leader " }),
    affected: (sids, hosts) => nameOr(sids.length === 0 ? "the affected server" : "the server", sids, { hosts }),
    machines: (sids, hosts) => nameOr("a machine", sids, { hosts }),
  };
}

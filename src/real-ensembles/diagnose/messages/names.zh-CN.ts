import { list } from "../../../core/messages/grammar.zh-CN.ts";
import type { ServerName } from "../model/diagnosis.ts";
import { labelServers, type Names, type Who } from "./names.ts";

/** Apart from `of` and `leader`, a name brings the spaces that separate it from the Chinese characters next to it. */
export function createNames(named: readonly ServerName[], file?: string): Names {
  const unknown = file === undefined ? "某台服务器" : `日志 ${file} 所属的服务器`;
  function nameOr(fallback: string, who: Who, { prefix = "", suffix = "", hosts = [] as readonly string[] } = {}) {
    const labels = [...labelServers(who, named, "-"), ...hosts];
    return labels.length === 0 ? fallback : `${prefix}${list(labels)}${suffix}`;
  }
  return {
    of: (who) => nameOr("这台服务器", who),
    subject: (who) => nameOr("这台服务器", who, { suffix: " " }),
    first: (sids) => nameOr(unknown, sids[0], { suffix: " " }),
    opening: (sids) => nameOr(unknown, sids, { suffix: " " }),
    leader: (sid) => nameOr("Leader", sid, { prefix: "Leader " }),
    affected: (sids, hosts) =>
      nameOr(sids.length === 0 ? "出问题的服务器" : "这台服务器", sids, { prefix: " ", suffix: " ", hosts }),
    machines: (sids, hosts) => nameOr("某台机器", sids, { suffix: " ", hosts }),
  };
}

/** Files whose names tell nothing, as `kubectl logs zk-0 > zk-0` makes them: what they are is told by how they begin. */

import { isServerLog } from "../../diagnose/evidence/clients/client-log.ts";
import { looksLikeStatusOutput } from "../../diagnose/evidence/status/four-letter-words.ts";

/** Programs, documents, pictures, packed and other files, which may speak of servers and are no log of one. */
const endings =
  /\.(?:[ch](?:c|pp|xx)?|java|class|jar|war|kt|scala|groovy|gradle|[cm]?[jt]sx?|map|py[co]?|rb|go|rs|php|pl|lua|sh|bash|bat|cmd|ps1|sql|p?html?|css|xml|xsd|ya?ml|json[5l]?|csv|tsv|txt|md|markdown|rst|adoc|tex|properties|cfg|conf|ini|toml|env|lock|tmpl|tpl|j2|service|svg|png|jpe?g|gif|webp|pdf|docx?|xlsx?|pptx?|odt|zip|t?gz|bz2|xz|zst|7z|rar|tar|so|dll|exe|bin|db|dynamic(?:\.[\da-f]+)?)$/i;

/** Whether a text may be what somebody copied from a terminal, and not what comes with a program. */
export function mayBeTerminalOutput(name: string): boolean {
  return /(?:^|\/)(?!readme|license|notice|copying|changes|changelog|requirements|robots|cmakelists)[^/]*\.txt$/i.test(
    name,
  );
}

/** Whether a name leaves open what a file is: `zk-0`, `10.0.0.1`, `zk1.example.com`, `zk1.stderr`, `zookeeper.log.old`. */
function tellsNothing(name: string): boolean {
  return !endings.test(name) && !/^(?:license|notice|readme|changelog|changes|dockerfile|makefile)\b|[~#]$/i.test(name);
}

/** A text that begins with a log is one; another may only quote it, further below. */
const firstLines = 1000;
/** What Loki or Kibana save has much beside each message. */
const exported = /\.(?:jsonl?|ndjson|[ct]sv)$/i;
const firstRecords = 4000;

/**
 * Whether a file is a server's log, though it is not called so.
 *
 * @param beginning how it begins; asked for only where the name does not tell
 */
export function isLogByContent(name: string, beginning: () => string): boolean {
  if (tellsNothing(name)) return beginsLog(beginning());
  if (exported.test(name)) return beginsLog(beginning().slice(0, firstRecords));
  return /\.(?:txt|eml)$/i.test(name) && beginsLog(beginning().slice(0, firstLines));
}

function beginsLog(text: string): boolean {
  return /\b(?:TRACE|DEBUG|INFO|WARN|ERROR)\b/.test(text) && isServerLog(text);
}

/** A command typed at a prompt, by which people look at servers, containers and machines. */
const typed =
  /^(?:[^\s@]{1,80}@[^$#>%\n]{1,200}|\[[^\]\n]{1,200}\]|\([^)\n]{1,80}\) ?[^\s$#>%]{0,80}|(?:PS )?[A-Z]:[^>\n]{0,200}|[\w.-]{0,40})?[$#>%❯] ?(?:sudo )?(?:kubectl|oc|helm|docker|podman|crictl|systemctl|service|journalctl|dmesg|ps|jps|top|free|df|du|ls|cat|head|tail|grep|ss|netstat|lsof|nc|ncat|telnet|ping|nslookup|dig|getent|host|hostname|ip|ifconfig|iptables|nft|ufw|firewall-cmd|ulimit|date|timedatectl|chronyc|ntpq|java|keytool|openssl|echo|for|[\w./-]{0,100}zk(?:Server|Cli)\.sh)\b/m;
/** How systemd or Supervisor start a server. */
const unit = /^[ \t]*(?:ExecStart|command)[ \t]*=.*(?:zoo|zk|QuorumPeerMain)/im;
/** What such commands print above their columns. */
const columns =
  /^(?:NAME(?:SPACE)? +(?:NAME +)?(?:READY|STATUS|DESIRED|TYPE|CAPACITY)|CONTAINER ID +IMAGE|(?:Netid +)?State +Recv-Q|Proto +Recv-Q|Active Internet|COMMAND +PID|Chain [\w-]+ \(|Filesystem +|文件系统 +|USER +PID|UID +PID|PID +|LAST SEEN +|Events:$|total \d+$| *[●×] \S+\.service)/m;

/** Whether it stands beside logs: answers of servers, what a terminal showed, or how their containers are set up. */
export function isCompanionByContent(name: string, beginning: () => string): boolean {
  if (tellsNothing(name)) return looksLikeStatusOutput(beginning());
  if (mayBeTerminalOutput(name))
    return typed.test(beginning()) || columns.test(beginning()) || looksLikeStatusOutput(beginning());
  if (/\.(?:service|ini)$/i.test(name)) return unit.test(beginning());
  return (
    /\.ya?ml$/i.test(name) && /^[ \t]*(?:kind|services) *:/m.test(beginning()) && /zookeeper|ZOO_/i.test(beginning())
  );
}

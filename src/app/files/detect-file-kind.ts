import { isServerLog } from "../../diagnose/evidence/clients/client-log.ts";
import { looksLikeStatusOutput } from "../../diagnose/evidence/status/four-letter-words.ts";

/** Common extensions, except `.log`. */
const knownExtension =
  /\.(?:[ch](?:c|pp|xx)?|java|class|jar|war|kt|scala|groovy|gradle|[cm]?[jt]sx?|map|py[co]?|rb|go|rs|php|pl|lua|sh|bash|bat|cmd|ps1|sql|p?html?|css|xml|xsd|ya?ml|json[5l]?|csv|tsv|txt|md|markdown|rst|adoc|tex|properties|cfg|conf|ini|toml|env|lock|tmpl|tpl|j2|service|svg|png|jpe?g|gif|webp|pdf|docx?|xlsx?|pptx?|odt|zip|t?gz|bz2|xz|zst|7z|rar|tar|so|dll|exe|bin|db|dynamic(?:\.[\da-f]+)?)$/i;

export function mayBeTerminalOutput(name: string): boolean {
  return /(?:^|[/\\])(?!readme|license|notice|copying|changes|changelog|requirements|robots|cmakelists)[^/\\]*\.txt$/i.test(
    name,
  );
}

/** As in `zk-0`, `10.0.0.1`, `zk1.example.com` and `zookeeper.log.old`. */
function isUninformativeName(name: string): boolean {
  return (
    !knownExtension.test(name) &&
    !/^(?:license|notice|readme|changelog|changes|dockerfile|makefile)\b|[~#]$/i.test(name)
  );
}

/** A document that quotes a log further down does not count as a log. */
const textHeadLength = 1000;
/** Exports from tools such as Loki or Kibana. */
const exportExtension = /\.(?:jsonl?|ndjson|[ct]sv)$/i;
const exportHeadLength = 4000;

export function isLogByContent(name: string, beginning: () => string): boolean {
  if (isUninformativeName(name)) return startsLikeLog(beginning());
  if (exportExtension.test(name)) return startsLikeLog(beginning().slice(0, exportHeadLength));
  return /\.(?:txt|eml)$/i.test(name) && startsLikeLog(beginning().slice(0, textHeadLength));
}

function startsLikeLog(text: string): boolean {
  return /\b(?:TRACE|DEBUG|INFO|WARN|ERROR)\b/.test(text) && isServerLog(text);
}

const shellCommand =
  /^(?:[^\s@]{1,80}@[^$#>%\n]{1,200}|\[[^\]\n]{1,200}\]|\([^)\n]{1,80}\) ?[^\s$#>%]{0,80}|(?:PS )?[A-Z]:[^>\n]{0,200}|[\w.-]{0,40})?[$#>%❯] ?(?:sudo )?(?:kubectl|oc|helm|docker|podman|crictl|systemctl|service|journalctl|dmesg|ps|jps|top|free|df|du|ls|cat|head|tail|grep|ss|netstat|lsof|nc|ncat|telnet|ping|nslookup|dig|getent|host|hostname|ip|ifconfig|iptables|nft|ufw|firewall-cmd|ulimit|date|timedatectl|chronyc|ntpq|java|keytool|openssl|echo|for|[\w./-]{0,100}zk(?:Server|Cli)\.sh)\b/m;
const serviceUnit = /^[ \t]*(?:ExecStart|command)[ \t]*=.*(?:zoo|zk|QuorumPeerMain)/im;
const columnHeadings =
  /^(?:NAME(?:SPACE)? +(?:NAME +)?(?:READY|STATUS|DESIRED|TYPE|CAPACITY)|CONTAINER ID +IMAGE|(?:Netid +)?State +Recv-Q|Proto +Recv-Q|Active Internet|COMMAND +PID|Chain [\w-]+ \(|Filesystem +|文件系统 +|USER +PID|UID +PID|PID +|LAST SEEN +|Events:$|total \d+$| *[●×] \S+\.service)/m;

/** Recognizes files that `diagnose` can use, such as terminal output, a systemd unit or a Kubernetes manifest. */
export function isCompanionByContent(name: string, beginning: () => string): boolean {
  if (isUninformativeName(name)) return looksLikeStatusOutput(beginning());
  if (mayBeTerminalOutput(name))
    return shellCommand.test(beginning()) || columnHeadings.test(beginning()) || looksLikeStatusOutput(beginning());
  if (/\.(?:service|ini)$/i.test(name)) return serviceUnit.test(beginning());
  return (
    /\.ya?ml$/i.test(name) && /^[ \t]*(?:kind|services) *:/m.test(beginning()) && /zookeeper|ZOO_/i.test(beginning())
  );
}

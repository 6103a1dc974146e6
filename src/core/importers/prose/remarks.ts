/**
 * Judges a title or remark, which is a line that does not consist of phrases. These words only decide whether the line
 * is refused, and never what is simulated.
 */
import { maxSentenceLength } from "./clauses.ts";
import { match, normalize } from "./match.ts";
import { toCount } from "./to-flags.ts";

const startWords = "start|boot|launch|\\bup\\b|启|开机|上线";
const pauseWords = "pause|resum|\\bh[au]ng|fr[eo]e?z|suspend|\\bgc\\b|暂停|卡|假死";
const partitionWords = "isolat|cut off|partition|split|connect|reach|network|\\blink|隔离|分区|失联|断开|网[络路]";
const failWords =
  "crash|fail|\\b(down|off|die[sd]?|dead|gone|los[et]s?)\\b|kill|stop|shut|offline|outage|unavailable|terminat|" +
  "remov|wipe|unplug|拔|宕|当机|挂|崩|故障|停|关[掉闭机]|[下掉离]线|断|杀|死|坏|丢|不可用";
const otherWords = "recover|join|\\b(back|added|writes?|wrote)\\b|恢复|加入|写[了入]";
const eventWords = [startWords, pauseWords, partitionWords, failWords, otherWords].join("|");

const says = (pattern: string, text: string) => !!match(pattern, normalize(text.slice(0, maxSentenceLength)));

export const hasEventWord = (text: string) => says(eventWords, text);
export const mentionsServers = (text: string) =>
  says("(?<![a-z0-9])(<NAME>|leader|<SIZE>|(all|every|each) node|所有|全部)", text);

/** Chooses the example that a refusal shows. */
export function findTopic(text: string): "crash" | "start" | "pause" | "partition" {
  if (says(partitionWords, text)) return "partition";
  if (says(pauseWords, text)) return "pause";
  return says("\\b(start|boot|order)|(?<!重新)启动|顺序", text) ? "start" : "crash";
}

/** The number in "Lab 7", "March 15", `实验5` or `3月2号` is neither a size nor a sid. */
const labelledNumber =
  /(?:\b(?:lab|exercise|chapter|figure|table|test|case|step|week|day|rack|room|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(?:uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?\.?|[实實][验驗]|[练練][习習]|[第题題例图圖表月]) ?\d+[号號]?(?![\d台个個])/gi;

const statements = {
  order: "[0-9](,|、| ?(-?>|→) ?| then | and )s?[0-9]{1,2}(?![0-9])|<IN_TURN>|<IN_TURN_ZH>|revers|scending|[倒逆]序",
  value: "(<FIELD>|weights?|权重)( (is|are|of|was|were)( all)? |<IS_ZH>|[ (])?[0-9]",
  values: "<FIELD>[^0-9]{0,30}<VALUE><AND><VALUE>",
  setting: "^(quorum|ticktime|initlimit|synclimit|observers?|group)[:=][0-9]",
  property: "<FIELD>|leader|\\bleads|observ|weight|观察|权重",
  // "ZK 3.8" and "Windows Server 2019" name no server.
  server: "(?<![a-z0-9])s[0-9]{1,3}(?![0-9]|\\.[0-9])",
  // "2 has crashed" and "Failed: 3"
  sidFirst: "^\\W*[0-9]{1,2}(<AND>[0-9]+)*( (is|are|ha[sd]|have|[a-z]+e[sd])\\b|[宕挂])",
  sidLast: `(${eventWords})(ed|机)?[:= ][0-9]{1,2}(<AND>[0-9]+)*\\.?$`,
  // In "Leader crash", the leader is only the subject of a lesson.
  role: "the (new |current )?leader|(^|the |both |all )followers|^\\W*leader (is|was|has|[a-z]+e[sd])\\b|leader.*[了后。]",
  // The line goes on with the story, and so with its servers.
  sequel: "^[#/* ]*(and )?(then|it|然后|接着|随后|它)(?![a-z])",
  // "Half of the servers" and "the last one"
  some: "\\b(one|half|majority|most|everything|(an?|another|<COUNT>) follower|node <IN_LETTERS>)s?\\b|有node|[一那几]台|过半|半数|一半|多数",
  // Unlike the title "Node crash", it ends as a sentence does.
  sentence: "(node|follower|observer|primary|master|^\\W*(the )?cluster).*[.!。了]$",
  // In "S3 explodes" and "S3 is fenced", any verb is an event.
  bareVerb: "^\\W*<NAME>( ((is|was|gets) [a-z]+ed|[a-z]+(s|ed))|被.+|[^ -~]{1,3}了)[.!。]?$",
};

/** These have an event word, but tell no event: "after the crash", "all nodes are up". */
const noEvent =
  /\b(?:(?:the|an?|this|our) (?:crash|restart|reboot|pause)|outage|fail(?:ure|over)|startup|network|(?:is|are) (?:up|reachable|connected))\b/gi;

/**
 * True if the line states another size, a start order, a server's value, or an event of some servers.
 * @param hasLeader whether a role, such as "the leader", names a server
 */
export function mayChangeResult(line: string, serverCount: number, hasLeader: boolean): boolean {
  const text = line.normalize("NFKC").replace(labelledNumber, "_");
  const has = (name: keyof typeof statements) => says(statements[name], text);
  if (statesOtherSize(text, serverCount) || has("value") || has("values") || has("setting")) return true;
  if (has("order") && says(`${startWords}|order|顺序`, text)) return true;
  const namesServer = has("server") || has("sidFirst") || has("sidLast");
  if ((namesServer && has("property")) || has("bareVerb")) return true;
  if ((has("some") || has("sentence")) && hasEventWord(text.replace(noEvent, "_"))) return true;
  return hasEventWord(text) && (namesServer || has("sequel") || (hasLeader && has("role")));
}

const count = "(?<![\\w.:/-])([1-9]\\d?|two|three|four|five|six|seven|eight|nine|(?<!十)[两兩二三四五六七八九])";
/** "A seven-node ensemble", `5节点集群` */
const sizeFirst = `${count}(?:-(?:node|server|member)| ?(?:node|server|[节節][点點])[ 的]?(?:\\w+ ?)?(?:cluster|ensemble|[集叢]))`;
/** "A cluster of 5", `规模为五` */
const sizeLast = `(?:(?:cluster|ensemble) (?:of|size)|[规規]模)(?: is)?[ :=是为為]*${count}(?![.:/-]?\\d)`;
/** "5 new servers", `5台` */
const someServers = `${count}(?: (?:\\w+ )?(?:server|node|machine|instance|member|host|voter)s| ?[台臺]| ?[个個] ?(?:zk)?[节節服伺实實])`;

/** A smaller number may count only some servers, as in "2 nodes got new disks". */
function statesOtherSize(text: string, serverCount: number): boolean {
  const find = (pattern: string) =>
    [...text.toLowerCase().matchAll(new RegExp(pattern, "g"))].map(([, word = ""]) => toCount(word));
  if ([...find(sizeFirst), ...find(sizeLast)].some((size) => size !== serverCount)) return true;
  return find(someServers).some((size) => size > serverCount || (size < serverCount && hasEventWord(text)));
}

import type { Token } from "./tokenize.ts";

/** What tells words of one kind apart: "it" and "them" are both pronouns, but only one is plural. */
const senses = {
  after: /^(?:after|once|[之以]?[后後])$/,
  again: /^again$/,
  againBeforeVerb: /^[又再]$/,
  also: /^(?:again|too|also|as well|也)$/,
  article: /^an?$/,
  /** As in "the network on S1". */
  attaches: /^(?:of|on|with)$/,
  /** Begins a clause that may repeat what is known: "after it crashes". */
  backReference: /^(?:after|once|when|since|because|if)$/,
  /** Ends such a clause: `宕机后`. */
  backReferenceEnd: /^(?:[之以]?后|时)$/,
  /** Stands between a verb and its object: "stop the leader", `启动了1号`. */
  beforeObject: /^(?:the|only|了)$/,
  /** Stands between a subject and its verb: `4号随后宕机`. */
  beforeVerb: /^(?:随后|接着|突然|又)$/,
  /** The other words of the kind "time" are versions. */
  duration: /\D$/,
  election: /election|选举/,
  /** What runs a server, as in "the S1 and S2 containers". */
  instances: /^(?:containers|processes|pods|services|daemons|jvms|vms)$/,
  join: /join|加入/,
  last: /^(?:last|最晚)$/,
  later: /^later$/,
  link: /^(?:links?|connections?|链路|连接)$/,
  /** As in "zxid 8 on S1". */
  locates: /^(?:on|at|in|for)$/,
  /** With two servers as its subject, it may mean that they lose each other. */
  mutual: /^(?:断开|失去)/,
  /** Usually said of votes, but also in "S3 receives a signal" and `3号自己掉线了`. */
  notOnlyVoting: /^(?:receives?|itself|themselves|收到|自己|更新)$/,
  oldLeader: /^(?:(?:old|former|previous) |ex-|[原旧前]).*(?:leader|master|primary|领导|主节点|主服务器|群首)/,
  /** It happens to each server of its subject. */
  oneSided: /被|断网|网线/,
  pairs: /^[和与跟]$/,
  place: /rack|cent|机房|机架|数据中心/,
  quorum: /^(?:majority|quorum)$/,
  /** As in "cannot reach", unlike in "is cut off". */
  reach: /reach|see|hear|talk|communicate|通信/,
  sequel: /then|后|再|接着/,
  severalAfterVerb: /^together$/,
  severalBeforeVerb: /^(?:both|同时|一起)$/,
  /** Picks servers without naming them: "half of the followers", "the largest". */
  share: /^(?:half|majority|quorum|(?:larg|bigg|high|new)est|半数|过半|多数)/,
  singularVerb: /s(?: up)?$/,
  /** Unlike other words for "in turn", it is also said of one server that follows another. */
  successively: /^相继$/,
  them: /^(?:them|它们)$/,
  /** 都 may mean only the servers that were just named, unlike 全部. */
  thoseNamed: /^[都均]$/,
  /** Unknown to the tokenizer, but usual next to a vote: "a new election begins", `投自己一票`, `重新选主`. */
  voting: /^(?:new|each|begins|describe|[投选主发次重新进入一两二三四五])$/,
  with: /^[与跟]$/,
} as const;

type Sense = keyof typeof senses;

export function means(word: Token | undefined, sense: Sense): boolean {
  return word !== undefined && senses[sense].test(word.text);
}

export function anyMeans(words: readonly Token[], sense: Sense): boolean {
  return words.some((word) => means(word, sense));
}

const counts = ["一二三四五六七八九", "one two three four five six seven eight nine ten".split(" ")] as const;

/** `三台` or `three servers` get digits, and full-width characters become ASCII. */
export function countWordsToDigits(text: string): string {
  return text
    .normalize("NFKC")
    .replace(/[两兩](?=\s*[台个個])/g, " 2 ")
    .replace(/[二三四五六七八九](?=\s*[台个個])/g, (word) => ` ${counts[0].indexOf(word) + 1} `)
    .replace(/\b[a-z]+(?=[\s-](?:zookeeper |zk )?(?:servers?|nodes?|machines?|votes?)\b)/gi, (word) => {
      const at = counts[1].indexOf(word.toLowerCase());
      return at === -1 ? word : String(at + 1);
    });
}

/** Prefixes of English words that could affect an election. */
const prefixes =
  `lead follow observ learner non-?vot fail crash down dead dies? dying kill stop shut paus froz freez hang hung lost lose
  losing miss leav unreach isolat partition split link network connect cut switch restart recover return rejoin start boot join
  remov replac wip weight group epoch zxid transaction txn writ commit late behind ahead cent(?:er|re) region rack zone same equal
  except`.split(/\s+/);
const words =
  "term terms left back log logs new old other others rest all each every half but no not never none add site sites";
const significantEnglish = new RegExp(
  String.raw`\b(?:${prefixes.join("|")}|(?:${words.replaceAll(" ", "|")})\b)|n't`,
  "i",
);
const significantChinese =
  /[领領]导|[领領]導|主节点|主節點|leader|follower|observer|learner|epoch|zxid|[跟追][随隨]|[观觀]察|故障|宕|[当當]机|挂|掛|崩|死|停|[断斷]|失|[离離]|分[区區]|[网網]|机房|機房|重[启啟]|恢[复復]|[启啟][动動]|加入|新|旧|移除|[权權]重|分[组組]|[纪紀]元|任期|事[务務]|[写寫]|落后|落後|其[他它余餘]|[都均各每除不没沒未]/i;

/** An importer must not skip such a text, or it could simulate the wrong scenario. */
export function hasSignificantWords(text: string): boolean {
  return /\d/.test(text) || significantEnglish.test(text) || significantChinese.test(text);
}

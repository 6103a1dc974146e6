/** The characters that may appear before, between and after votes. Any other one may cross a vote out, as `†` or `叉` does. */

/** The text is NFKC-normalized, so the full-width forms are ASCII here. */
const punctuation = "!-/:-@[-`{-~、。〈-】〔-〗〜‐-―‘-‟«»‹›′‖¦©®";
const bullets = "•·・‣⁃∙■-◿★☆✦✧❖⦁⁎❶-➓\uf0b7";
const formulas = "−≈≠≡≤≥⩽⩾≺≻⁄∈∪∧∨∴∵⋅⋮⋯⟨⟩";
/** Without U+2573, which is a cross. */
const borders = "\u2500-\u2572\u2574-\u259f";
const arrows = "←-↙↜↝↦↩↪↰-↳⇄-⇆⇋⇌⇐-⇕⇠-⇣⇦-⇩⟵-⟼➔-➾⤴-⤷⬅-⬇⭢⮕";
/** U+FE0F only asks for the colourful form of a bullet or an arrow. */
const invisible = String.raw`\s\p{Cf}\ufe0f`;
const unlisted = new RegExp(`[^\\0\\d${invisible}${punctuation}${bullets}${formulas}${borders}${arrows}]`, "u");

export const harmlessWords =
  /(?:server|node|zk|sid|myid|votes?|voted|for|and|or|round|服务器|伺服器|节点|節點|机器|機器|投票|投给|选票|選票|第?[一二三四]?[次轮輪]|还是|[和与或])/gi;

const shortWords = [
  // `S1`, `v_2`, `v(1, 8)`, `S1's`, `a vote` and `<b>`
  String.raw`(?!x)[a-z](?=[ _{-]{0,2}\d)|\b[sv](?=_?\0)|(?<=['’])s\b|\ba(?= [a-z])|</?[bipu]>`,
  "[一二两兩三四五六七八九十第号號台个個票投给給的为為是即及跟同有如设設若问問答共等呢吗嗎]",
].join("|");

/** An x after a vote, at the start, or just before a vote, but not in "3.x" or "Question X:". */
const strike = /~~|<s>|(?<=\0[\s([]{0,9})x\b|(?<=^\P{L}{0,20})x(?![a-z])|(?<![\w.])x[ \t)\]]*\0/iu;

/** A title may have any words, but a single Chinese character right before the first vote is a mark. */
const titleWord = /(?!(?<!\p{L})\p{Script=Han}[ \t]*\0)\p{L}[\p{L}\p{M}]*/gu;

export const blank = (part: string) => " ".repeat(part.length);

/**
 * Returns the offset of the first mark that is not listed, or -1.
 * @param around the text, with `\0` for each character of a vote
 */
export function findUnlistedMark(around: string): number {
  const struck = around.search(strike);
  if (struck !== -1) return struck;
  const titleEnd = around.indexOf("\0") + 1;
  const withoutTitle = around.slice(0, titleEnd).replace(titleWord, blank) + around.slice(titleEnd);
  // `vote-list.ts` has already judged the words that have several letters.
  return withoutTitle
    .replace(new RegExp(`[a-z]{2,}|${harmlessWords.source}|${shortWords}`, "gi"), blank)
    .search(unlisted);
}

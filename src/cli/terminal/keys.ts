/** What a user may type for each key. Prompts show only the first word. */
const wordsOfKeys = {
  quit: "q quit exit 退出 结束 結束",
  next: "n next continue ok 继续 繼續",
  back: "b back p prev previous 返回",
  hint: "h hint 提示",
  undo: "u undo 撤销 撤銷 復原",
  retry: "r retry reset again 重来 重來",
  skip: "s skip 跳过 跳過",
  solution: "solution answer show solve 答案",
} as const;

export type Key = keyof typeof wordsOfKeys | "enter";

export function parseKey(line: string): Key | undefined {
  // A Chinese keyboard may type full-width letters.
  const typed = line.normalize("NFKC").toLowerCase();
  if (typed === "") return "enter";
  // People also type a key's description, such as "try again" or "show a solution".
  const word = typed.replace(/^(?:try|go|show(?: a| the)?) /, "");
  const keys = Object.keys(wordsOfKeys) as (keyof typeof wordsOfKeys)[];
  return keys.find((key) => wordsOfKeys[key].split(" ").includes(word));
}

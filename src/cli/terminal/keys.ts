/** What a user may type for each key. Prompts show only the first word. */
const wordsOfKeys = {
  quit: "q|quit|exit|退出|结束|結束",
  next: "n|next|continue|ok|继续|繼續|下一页|下一頁",
  back: "b|back|go back|p|prev|previous|返回|上一页|上一頁",
  hint: "h|hint|提示",
  help: "?|help|帮助|幫助|說明",
  undo: "u|undo|undo that|oops|撤销|撤銷|復原",
  retry: "r|retry|reset|restart|again|try again|start over|start again|重来|重來",
  skip: "s|skip|跳过|跳過",
  solution: "solution|answer|show|show solution|show the answer|solve|答案",
  unsure: "i don't know|don't know|no idea|不知道|不会|不會",
  enter: "",
} as const;

export type Key = keyof typeof wordsOfKeys;

export function parseKey(line: string): Key | undefined {
  return (Object.keys(wordsOfKeys) as Key[]).find((key) => wordsOfKeys[key].split("|").includes(line.toLowerCase()));
}

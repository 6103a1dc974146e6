/** The words for each step, in files, at prompts and in the hints for unknown names. A hyphen may be typed as a space. */

interface StepWords {
  /** Chinese names of the field. They also appear at the top of a file, and distinguish a file from sentences. */
  readonly fields?: string;
  readonly synonyms: string;
  /** Not under a file's `steps`, where `disconnect: [1, 2]` could mean a single link. */
  readonly isOnlyForPrompts?: true;
}

/** Unlike the other words for `restart`, these say that the server was down. */
export const comeBackWords: readonly string[] = "recover revive rejoin back 恢复 恢復".split(" ");

/** The election table's label for each step is among these, in every language. */
const wordsByStep: Readonly<Record<string, StepWords>> = {
  start: { fields: "启动 啟動", synonyms: "starts up boot launch begin turn-on" },
  fail: {
    fields: "宕机 当机 當機 故障 崩溃 崩潰 挂掉",
    synonyms:
      "fails crash crashes kill stop stops down die dies dead shutdown turn-off terminate failure fault 停掉 关闭 關閉 关掉 關掉 杀 殺 挂 掛",
  },
  stop: { fields: "停止", synonyms: "" },
  restart: { fields: "重启 重啟 重新启动", synonyms: `restarts reboot 重新啟動 ${comeBackWords.join(" ")}` },
  pause: { fields: "暂停 暫停", synonyms: "pauses freeze suspend hang sigstop" },
  resume: { synonyms: "resumes continue continues unpause wake-up sigcont 继续运行 繼續執行" },
  wipe: { synonyms: "loses-its-data lose-their-data 换上空磁盘 換上空磁碟", isOnlyForPrompts: true },
  partition: {
    fields: "分区 分區 网络分区",
    synonyms: "split splits isolate netsplit disconnect cut cuts 網路分割 隔离 隔離 隔开 隔開",
    isOnlyForPrompts: true,
  },
  heal: {
    fields: "网络恢复 網路恢復",
    synonyms: "heals reconnect unsplit repair 恢复网络 恢復網路 修复网络 修復網路",
    isOnlyForPrompts: true,
  },
  write: {
    fields: "写入 寫入",
    synonyms: "writes commit transaction transactions txn 写 寫",
    isOnlyForPrompts: true,
  },
  propose: { synonyms: "proposes proposal 提议 提議 提案", isOnlyForPrompts: true },
};

/** These words are simulated as a crash too, but ask for an orderly stop. */
export const cleanStopWords: readonly string[] = "stop stops shutdown 停止 停掉 关闭 關閉 关掉 關掉".split(" ");

const split = (words = "") => words.split(" ").filter((word) => word !== "");

function wordsOf(step: string): StepWords | undefined {
  return Object.hasOwn(wordsByStep, step) ? wordsByStep[step] : undefined;
}

export const stepsWithWords: readonly string[] = Object.keys(wordsByStep);

export function listStepFields(step: string): string[] {
  return split(wordsOf(step)?.fields);
}

export function listStepWords(step: string): string[] {
  return [...listStepFields(step), ...split(wordsOf(step)?.synonyms)];
}

/** The other names of a step under `steps`. `stop` is a step of its own there. */
export function listStepWordsInFiles(step: string): string[] {
  if (wordsOf(step)?.isOnlyForPrompts) return listStepFields(step);
  return listStepWords(step).filter((word) => !stepsWithWords.includes(word));
}

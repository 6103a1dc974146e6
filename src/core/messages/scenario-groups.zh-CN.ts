import type { ScenarioGroupMessages } from "./scenario-groups.en.ts";

export const messages: ScenarioGroupMessages = {
  topics: {
    start: "从这里开始",
    winner: "谁当选，需要几票",
    failures: "Leader 宕机或失联",
    timing: "时机改变结果",
    writes: "写入与同步",
    resize: "扩容期间，各服务器的成员列表不同",
  },
  heading: (topic) => `${topic}：`,
};

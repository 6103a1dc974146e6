import { servers } from "./grammar.zh-CN.ts";
import type { ExplanationMessages } from "./headings.en.ts";

export const messages: ExplanationMessages = {
  happened: "经过",
  whyNot: "为什么不是其他服务器",
  whyNobody: "为什么无人当选",
  eachServer: "日志中各服务器的情况",
  unknown: "trace 未能显示的信息",
  cut: (line) => `trace 在第 ${line} 行之后中断，以下只说明此前的部分。`,
  sentences: (texts) => texts.join(""),
  servers,
};

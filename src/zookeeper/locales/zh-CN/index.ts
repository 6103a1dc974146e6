/** All messages of the ZooKeeper protocol, in simplified Chinese. */
import type { ZooKeeperMessages } from "../en/index.ts";
import { zhCN as animation } from "./animation.ts";
import { zhCN as check } from "./check.ts";
import { zhCN as explain } from "./explain-full.ts";
import { zhCN as short } from "./explain-short.ts";
import { zhCN as asked } from "./faq.ts";
import { zhCN as lessons } from "./lessons.ts";
import { zhCN as myths } from "./myths.ts";
import { zhCN as phases } from "./phases.ts";
import { zhCN as quiz } from "./quiz.ts";
import { zhCN as counted } from "./quorum-answers.ts";
import { zhCN as rules } from "./rules.ts";
import { zhCN as source } from "./source-tour.ts";
import { zhCN as terms } from "./terms.ts";
import { zhCN as whatIf } from "./what-if.ts";

export const texts: ZooKeeperMessages = {
  asked,
  check,
  counted,
  explain,
  animation,
  lessons,
  myths,
  phases,
  quiz,
  rules,
  short,
  source,
  terms,
  whatIf,
};

export { texts as traditional } from "./index.ts" with { script: "traditional" };

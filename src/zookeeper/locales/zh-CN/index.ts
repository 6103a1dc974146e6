/** All messages of the ZooKeeper protocol, in simplified Chinese. */
import type { ZooKeeperMessages } from "../en/index.ts";
import { zhCN as animation } from "./animation.ts";
import { zhCN as rules } from "./election-rules.ts";
import { zhCN as explain } from "./explain-full.ts";
import { zhCN as short } from "./explain-short.ts";
import { zhCN as asked } from "./faq.ts";
import { zhCN as terms } from "./glossary.ts";
import { zhCN as lessons } from "./lessons.ts";
import { zhCN as myths } from "./misconceptions.ts";
import { zhCN as check } from "./model-checking.ts";
import { zhCN as quiz } from "./quiz.ts";
import { zhCN as counted } from "./quorum-size-answers.ts";
import { zhCN as source } from "./source-code-tour.ts";
import { zhCN as whatIf } from "./what-if.ts";
import { zhCN as phases } from "./zab-phase-tables.ts";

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

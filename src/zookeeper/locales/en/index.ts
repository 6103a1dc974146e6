/** All messages of the ZooKeeper protocol, in English. */

import { en as animation } from "./animation.ts";
import { en as check } from "./check.ts";
import { en as explain } from "./explain-full.ts";
import { en as short } from "./explain-short.ts";
import { en as asked } from "./faq.ts";
import { en as lessons } from "./lessons.ts";
import { en as myths } from "./myths.ts";
import { en as phases } from "./phases.ts";
import { en as quiz } from "./quiz.ts";
import { en as counted } from "./quorum-answers.ts";
import { en as rules } from "./rules.ts";
import { en as source } from "./source-tour.ts";
import { en as terms } from "./terms.ts";
import { en as whatIf } from "./what-if.ts";

export const texts = {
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

/** The ZooKeeper messages that each language must provide. */
export type ZooKeeperMessages = typeof texts;

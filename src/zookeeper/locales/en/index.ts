/** All messages of the ZooKeeper protocol, in English. */

import { en as animation } from "./animation.ts";
import { en as rules } from "./election-rules.ts";
import { en as explain } from "./explain-full.ts";
import { en as short } from "./explain-short.ts";
import { en as asked } from "./faq.ts";
import { en as terms } from "./glossary.ts";
import { en as lessons } from "./lessons.ts";
import { en as myths } from "./misconceptions.ts";
import { en as check } from "./model-checking.ts";
import { en as quiz } from "./quiz.ts";
import { en as counted } from "./quorum-size-answers.ts";
import { en as source } from "./source-code-tour.ts";
import { en as whatIf } from "./what-if.ts";
import { en as phases } from "./zab-phase-tables.ts";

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

import { createMessageLookup } from "../../messages/languages.ts";
import * as animationEn from "./animation/messages.en.ts";
import * as animationZh from "./animation/messages.zh-CN.ts";
import * as fullEn from "./explain-full/messages.en.ts";
import * as fullZh from "./explain-full/messages.zh-CN.ts";
import * as shortEn from "./explain-short/messages.en.ts";
import * as shortZh from "./explain-short/messages.zh-CN.ts";
import * as whatIfEn from "./what-if/messages.en.ts";
import * as whatIfZh from "./what-if/messages.zh-CN.ts";
import * as phasesEn from "./zab-phases/messages.en.ts";
import * as phasesZh from "./zab-phases/messages.zh-CN.ts";

export const animationMessagesOf = createMessageLookup({ en: animationEn, "zh-CN": animationZh });
export const explainMessagesOf = createMessageLookup({ en: fullEn, "zh-CN": fullZh });
export const shortExplanationMessagesOf = createMessageLookup({ en: shortEn, "zh-CN": shortZh });
export const whatIfMessagesOf = createMessageLookup({ en: whatIfEn, "zh-CN": whatIfZh });
export const phaseMessagesOf = createMessageLookup({ en: phasesEn, "zh-CN": phasesZh });

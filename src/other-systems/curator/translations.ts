import { createMessageLookup, type Language } from "../../core/messages/languages.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";

export const messagesOf = createMessageLookup({ en, "zh-CN": zhCN });

const omit = () => undefined;
const onlyInFull = { keeps: omit, policy: omit, timeout: omit, names: omit, container: omit, rounds: omit };

export const shortFactsOf = (language: Language) => ({ ...messagesOf(language).short, ...onlyInFull });

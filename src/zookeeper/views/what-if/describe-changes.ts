import { epochOf } from "../../../zxid.ts";
import type { ChangeFact } from "../../what-if/result-types.ts";
import { formatRoundZxid } from "../common/notation.ts";
import type { ChangeText, WhatIfMessages } from "./messages.en.ts";

/** `sid` is the server that the sentence is about, whose name is not repeated. */
export function describeChange(change: ChangeFact, sid: number | undefined, words: WhatIfMessages): ChangeText {
  const other = change.field === "start" || change.sid === sid ? undefined : change.sid;
  return { field: change.field, other, value: formatChangedValue(change, words), was: wasText(change, words) };
}

export function formatChangedValue(change: ChangeFact, words: WhatIfMessages): string {
  switch (change.field) {
    case "start":
      return words.startOrder(change.value);
    case "up":
    case "down":
      return "";
    case "zxid":
      return formatRoundZxid(change.value, splitOf(change));
    default:
      return String(change.value);
  }
}

function wasText(change: ChangeFact, words: WhatIfMessages): string | null {
  switch (change.field) {
    case "start":
      return words.startOrder(change.was);
    case "up":
    case "down":
      return null;
    case "zxid":
      return formatRoundZxid(change.was, splitOf(change));
    default:
      return change.was === null ? null : String(change.was);
  }
}

function splitOf({ value, was }: Extract<ChangeFact, { field: "zxid" }>): { split: boolean } {
  return { split: epochOf(value) > 0 || epochOf(was) > 0 };
}

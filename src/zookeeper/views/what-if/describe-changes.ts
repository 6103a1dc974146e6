import { epochOf } from "../../../zxid.ts";
import type { ChangeText } from "../../locales/en/what-if.ts";
import type { ChangeFact, StartOrder } from "../../what-if/result-types.ts";
import { formatRoundZxid } from "../common/vote-and-zxid-notation.ts";

/**
 * Formats the old and new value of a `--what-if` change.
 *
 * @param sid the server that the sentence is about; its name is not repeated
 */
export function describeChange(change: ChangeFact, sid: number | undefined): ChangeText {
  const other = change.field === "start" || change.sid === sid ? undefined : change.sid;
  return { field: change.field, other, value: formatChangedValue(change), was: wasText(change) };
}

export function formatChangedValue(change: ChangeFact): string {
  switch (change.field) {
    case "start":
      return orderText(change.value);
    case "up":
    case "down":
      return "";
    case "zxid":
      return formatRoundZxid(change.value, splitOf(change));
    default:
      return String(change.value);
  }
}

/** Formats the value that a `--what-if` change replaces. Returns null if there was none. */
function wasText(change: ChangeFact): string | null {
  switch (change.field) {
    case "start":
      return orderText(change.was);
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

/** Formats a start order such as "1, 2, 3+5, 4", in which servers joined by "+" start together. */
function orderText(order: StartOrder): string {
  return order.map((sids) => sids.join("+")).join(", ");
}

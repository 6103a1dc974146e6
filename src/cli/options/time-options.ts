import { parseTimeArgument, type TimeArgument } from "../../logs/time/time-argument.ts";
import type { Zone } from "../../logs/time/zone.ts";
import { optionValueError } from "./output-options.ts";

/** The moment that `--since` or `--until` names; undefined without it. */
export function parseTimeOption(option: string, text: string | undefined, zone: Zone = 0): TimeArgument | undefined {
  if (text === undefined) return undefined;
  const moment = parseTimeArgument(text, zone);
  if (!moment) throw optionValueError(option, ["moment"], text);
  return moment;
}

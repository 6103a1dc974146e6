import { Option } from "commander";
import { offsetOf, type Zone } from "../../logs/time/zone.ts";
import { optionValueError } from "./output-options.ts";

/** `--tz`: of the times in logs that do not say their zone. */
export function zoneOption(): Option {
  return new Option("--tz <zone>").argParser(parseZone);
}

/** Short names of several zones each, of which the system would choose one: CST is Shanghai's and Chicago's. */
const ambiguous = /^(?:AST|BST|CST|GST|IST|SST)$/i;

function parseZone(text: string): Zone {
  if (ambiguous.test(text)) throw optionValueError("tz", ["zone"], text);
  const [, sign, hours, minutes] = /^([+-])(\d{2}):?(\d{2})$/.exec(text) ?? [];
  if (Number(hours) > 14 || Number(minutes) > 59) throw optionValueError("tz", ["zone"], text);
  if (sign !== undefined) return (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  try {
    offsetOf(text, 0);
    return text;
  } catch (error) {
    if (error instanceof RangeError) throw optionValueError("tz", ["zone"], text);
    throw error;
  }
}

import { type Moment, readMoment } from "../../logs/time/time-argument.ts";
import type { Zone } from "../../logs/time/zone.ts";
import { wrong } from "./output-options.ts";

/** The moment that `--since` or `--until` names; undefined without it. */
export function momentOf(option: string, text: string | undefined, zone: Zone = 0): Moment | undefined {
  if (text === undefined) return undefined;
  const moment = readMoment(text, zone);
  if (!moment) throw wrong(option, ["moment"], text);
  return moment;
}

/** Detects zxids such as `3:9` that were probably meant as sid:zxid rather than epoch:counter. */
import { isMapping } from "../../formats/object-type-guards.ts";

/** Data for the warning that zxids such as `1:8, 2:9, 3:9` were probably meant as sid:zxid, not epoch:counter. */
export interface SidsAsEpochs {
  /**
   * The first server's zxid, split the way the user probably meant it. For the text "1:8", `sid` is "1" and `counter`
   * is "8". The warning shows this as an example.
   */
  readonly first: { readonly text: string; readonly sid: string; readonly counter: string };
  /** The counter of each server's zxid, such as "8" in `1:8`. */
  readonly counters: readonly string[];
}

/**
 * Detects a scenario whose zxids look like sid:zxid instead of epoch:counter, such as `1:8` for S1 and `2:9` for S2.
 */
export function detectSidsAsEpochs(data: unknown): SidsAsEpochs | undefined {
  const servers = isMapping(data) && Array.isArray(data["servers"]) ? data["servers"] : [];
  const pairs = servers.flatMap((server: unknown) => {
    const { sid, zxid } = isMapping(server) ? server : {};
    const [text, left = "", counter = ""] = (typeof zxid === "string" && /^(\d+):(\d+)$/.exec(zxid)) || [];
    return text !== undefined && Number(left) === sid ? [{ text, sid: left, counter }] : [];
  });
  const [first] = pairs;
  if (!first || pairs.length < 2 || pairs.length < servers.length) return undefined;
  return { first, counters: pairs.map(({ counter }) => counter) };
}

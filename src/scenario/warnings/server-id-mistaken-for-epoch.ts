/** Detects zxids such as `3:9` that were probably meant as sid:zxid rather than epoch:counter. */
import { isMapping } from "../../parsers/object-type-guards.ts";

/** Data for the warning that zxids such as `1:8, 2:9, 3:9` were probably meant as sid:zxid, not epoch:counter. */
export interface SidsAsEpochs {
  /** The first server's zxid as written, such as "1:8", with the parts before and after the colon. */
  readonly first: { readonly text: string; readonly sid: string; readonly counter: string };
  /** The part after the colon in each server's zxid. */
  readonly counters: readonly string[];
}

/** Detects zxids that all start with their server's sid, such as `1:8` for S1 and `2:9` for S2. */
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

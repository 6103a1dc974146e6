/** Detects zxids such as `3:9` that were probably meant as sid:zxid rather than epoch:counter. */
import { isMapping } from "../../parsers/plain-data.ts";

/** The zxids of a scenario in which every server's zxid has its own sid as the epoch. */
export interface SidsAsEpochs {
  /** The first server's zxid as written, and its two parts. */
  readonly first: { readonly text: string; readonly sid: string; readonly counter: string };
  /** The part after the colon in each server's zxid. */
  readonly counters: readonly string[];
}

/** Returns a result if there are several servers and each one's zxid starts with its own sid, which is unrealistic. */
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

import { isMapping } from "../../formats/object-type-guards.ts";

export interface SidsAsEpochs {
  /** The first server's zxid, split the way the user probably meant it. */
  readonly first: { readonly text: string; readonly sid: string; readonly counter: string };
  readonly counters: readonly string[];
}

/** `1:8` for S1 and `2:9` for S2 were probably meant as sid:zxid, not epoch:counter. */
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

/** Zxids such as `3:9` that may have been meant as a server and its zxid, as articles write them. */
import { isMapping } from "../../parsers/plain-data.ts";

/** What a description says under which every server would have its own sid as the epoch of its last zxid. */
export interface SidsAsEpochs {
  /** The first of them as it is written, with its two halves. */
  readonly first: { readonly text: string; readonly sid: string; readonly counter: string };
  /** The second halves, in the order of the servers. */
  readonly counters: readonly string[];
}

/** Undefined unless all servers, of which there are several, have such a zxid: no ensemble comes to that. */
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

import { detectTupleOrder, parseVoteTuple } from "./parse-vote-tuples.ts";
import { parseCellValue } from "./table-column-names.ts";

const pair = /^[(<⟨]\s*(\d+)\s*[,:]\s*(\d+)\s*[)>⟩]$/;

/**
 * Converts the servers' zxids from bracket notation to plain zxids:
 * - `(1, 3)` normally means epoch 1, counter 3.
 * - If S1 has `(1, …)`, S2 has `(2, …)` and so on, the pairs mean (sid, zxid).
 * - Three numbers, such as `(1, 8, 3)`, are a vote with an epoch, a zxid and a sid.
 */
export function convertZxidPairs<Server extends Readonly<Record<string, unknown>>>(
  servers: readonly Server[],
): Server[] {
  const pairs = servers.map(({ zxid }) => (typeof zxid === "string" ? pair.exec(zxid) : null));
  const areVotes = servers.length > 1 && pairs.every((found, at) => Number(found?.[1]) === servers[at]?.["sid"]);
  const triples = servers.flatMap(({ zxid }) => {
    const numbers = typeof zxid === "string" ? parseVoteTuple(zxid) : undefined;
    return numbers?.length === 3 ? [numbers] : [];
  });
  const sids = servers.map(({ sid }) => String(sid));
  const order = triples.length > 0 && triples.length === servers.length ? detectTupleOrder(triples, sids) : undefined;
  if (order) {
    return servers.map((server, at) => {
      const numberOf = (field: "zxid" | "epoch") => parseCellValue(field, triples[at]?.[order.indexOf(field)] ?? "");
      return { epoch: numberOf("epoch"), ...server, zxid: numberOf("zxid") };
    });
  }
  return servers.map((server, at) => {
    const [, first, second = ""] = pairs[at] ?? [];
    if (first === undefined) return server;
    return { ...server, zxid: areVotes ? parseCellValue("zxid", second) : `${first}:${second}` };
  });
}

/** Zxids in brackets: `(1, 3)` is write 3 of epoch 1, but articles and this program also write votes so. */
import { parseCellValue } from "./field-names.ts";
import { detectTupleOrder, parseVoteTuple } from "./vote-tuples.ts";

const pair = /^[(<⟨]\s*(\d+)\s*[,:]\s*(\d+)\s*[)>⟩]$/;

/**
 * The servers with a zxid in place of each such pair, and with the epoch that a vote of three numbers has as well. Where each
 * pair begins with the sid of its server, they are votes: no ensemble comes to such epochs.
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

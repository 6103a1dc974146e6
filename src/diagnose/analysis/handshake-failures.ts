import { groupBy, sidsOf } from "../../trace/lists.ts";
import { type Facts, findingFromLogs } from "../facts/facts.ts";
import type { Finding } from "../model/finding.ts";
import { detectProtocol } from "../parse/foreign-traffic.ts";

export function isSaslError({ cause }: { readonly cause: string }): boolean {
  return /Sasl|GSS|authenticat|LoginException/i.test(cause);
}

export function kerberosReason(cause: string): string | null {
  return /Mechanism level: ([^()]+\b)/.exec(cause)?.[1] ?? null;
}

/** A packet is really too long, or ZooKeeper read four bytes of another protocol ("GET ") as a length. */
export function classifyPacketLengths({ tallies }: Facts): Finding[] {
  const all = tallies.of("too-long", "len-error").map((tally) => {
    const length = tally.args["length"] ?? "";
    return { tally, length: Number(length), speaks: detectProtocol(length, 4) };
  });
  const real = all.filter(({ length, speaks }) => length > 0 && speaks === undefined);
  const seen = real.map(({ tally }) => tally);
  const length = Math.max(...real.map((one) => one.length));
  const foreign = all.filter(({ speaks }) => speaks !== undefined);
  return [
    ...(real.length === 0 ? [] : [findingFromLogs("error", sidsOf(seen), seen, { kind: "too-long", length } as const)]),
    ...groupBy(foreign, ({ speaks, tally }) => `${speaks} ${tally.signature}`).map((group) => {
      const tallies = group.map(({ tally }) => tally);
      const clients = [...new Set(tallies.flatMap(({ args }) => args["client"] ?? []))];
      // After an interrupted request, the server may once read leftover text as the start of a packet.
      const isStray = group[0].speaks === "text" && tallies.every(({ count }) => count === 1) && tallies.length === 1;
      return findingFromLogs(isStray ? "note" : "warning", sidsOf(tallies), tallies, {
        kind: "other-protocol",
        speaks: group[0].speaks ?? "text",
        port: group[0].tally.signature === "len-error" ? "client" : "quorum",
        clients,
      } as const);
    }),
  ];
}

import { InputError } from "../../errors/input-error.ts";
import { summarizeSids } from "../../errors/quote.ts";
import { maxOf } from "../../trace/cluster/extremes.ts";

/** @throws InputError for servers that are not configured */
export function checkServers(asked: readonly number[], servers: readonly { readonly sid: number }[]): void {
  const known = servers.map(({ sid }) => sid);
  const unknown = asked.filter((sid) => !known.includes(sid));
  if (unknown.length === 0) return;
  throw new InputError(unknown.map((sid) => ({ path: "--server", fault: ["noServer", sid, summarizeSids(known)] })));
}

/**
 * Of several rounds, those that there are suffice.
 *
 * @param rounds that there are, in any order
 * @throws InputError where there is none of them
 */
export function checkRounds(
  asked: { readonly from: number; readonly to: number } | undefined,
  rounds: readonly number[],
  path: "--round" | "--rounds",
): void {
  if (!asked || rounds.some((round) => round >= asked.from && round <= asked.to)) return;
  throw new InputError([{ path, fault: ["noRound", asked.from, Math.max(0, maxOf(rounds))] }]);
}

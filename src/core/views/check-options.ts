import { InputError } from "../errors/input-error.ts";
import { summarizeSids } from "../errors/quote-value.ts";
import { maxOf } from "../lists.ts";

export function checkServers(
  asked: readonly number[],
  servers: readonly { readonly sid: number }[],
  path = "--server",
): void {
  const known = servers.map(({ sid }) => sid);
  const unknown = asked.filter((sid) => !known.includes(sid));
  if (unknown.length === 0) return;
  throw new InputError(unknown.map((sid) => ({ path, fault: ["noServer", sid, summarizeSids(known)] })));
}

export function checkRounds(
  asked: { readonly from: number; readonly to: number } | undefined,
  rounds: readonly number[],
  path: "--round" | "--rounds",
): void {
  if (!asked || rounds.some((round) => round >= asked.from && round <= asked.to)) return;
  throw new InputError([{ path, fault: ["noRound", asked.from, Math.max(0, maxOf(rounds))] }]);
}

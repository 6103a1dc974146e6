/** Random runs of a few steps, as a student would type them. */
import * as fc from "fast-check";
import { run } from "../../../cli/fake-io.ts";

export interface Story {
  readonly flags: readonly string[];
  readonly sids: readonly number[];
}

/** The last state of a run, from the `result` line of its trace. */
export interface Ending {
  readonly leader: number | null;
  readonly servers: readonly { readonly sid: number; readonly state: string }[];
}

export async function endingOf(flags: readonly string[]): Promise<Ending> {
  const { out, err } = await run(["simulate", ...flags, "--json"]);
  if (out === "") throw new Error(`${flags.join(" ")}: ${err}`);
  return JSON.parse(out.trimEnd().split("\n").at(-1) ?? "");
}

const moves = ["fail", "fail", "start", "start", "write", "split", "split", "pause"] as const;

export const seeds = fc.record({
  size: fc.constantFrom(3, 3, 4, 5),
  zxids: fc.option(fc.array(fc.integer({ min: 5, max: 9 }), { minLength: 5, maxLength: 5 }), { freq: 2 }),
  isCold: fc.constantFrom(false, false, false, true),
  order: fc.shuffledSubarray([1, 2, 3, 4, 5], { minLength: 5 }),
  steps: fc.array(fc.record({ move: fc.constantFrom(...moves), hitsLeader: fc.boolean(), pick: fc.nat(59) }), {
    minLength: 3,
    maxLength: 6,
    size: "max",
  }),
});

type Seed = typeof seeds extends fc.Arbitrary<infer Value> ? Value : never;

/** Skips a move that is impossible at its turn. "split" heals a split network, and "pause" resumes a paused server. */
export async function tellStory({ size, zxids, isCold, order, steps }: Seed): Promise<Story> {
  const sids = order.filter((sid) => sid <= size);
  const flags = ["--servers", String(size)];
  if (zxids) flags.push("--zxid", String(zxids.slice(0, size).with((sids[0] ?? 1) - 1, 9)));
  flags.push(...(isCold ? ["--start", String(sids.slice(0, -1))] : ["--leader", String(sids[0])]));
  let isSplit = false;
  let paused: number | undefined;
  for (const { move, hitsLeader, pick } of steps) {
    const { leader, servers } = await endingOf(flags);
    const down = servers.filter(({ state }) => state === "DOWN").map(({ sid }) => sid);
    const running = sids.filter((sid) => !down.includes(sid) && sid !== paused);
    const target = hitsLeader && leader !== null ? leader : running[pick % running.length];
    if (move === "fail" && running.length > 1) flags.push("--fail", String(target));
    if (move === "start" && down.length > 0) flags.push("--start", String(down[pick % down.length]));
    if (move === "write" && leader !== null) flags.push("--write", "2");
    if (move === "split" && target !== undefined) {
      flags.push(...(isSplit ? ["--heal"] : ["--partition", `${target}/${sids.filter((sid) => sid !== target)}`]));
      isSplit = !isSplit;
    }
    if (move === "pause" && target !== undefined) {
      flags.push(...(paused ? ["--resume", String(paused)] : ["--pause", String(target)]));
      paused = paused ? undefined : target;
    }
  }
  return { flags, sids };
}

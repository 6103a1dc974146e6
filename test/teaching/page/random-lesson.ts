import { createSeededRandom } from "../../../src/core/simulation/seeded-random.ts";

export interface Lesson {
  readonly servers: number;
  readonly leader?: number;
  readonly steps: readonly object[];
}

const mostSteps = 7;

/** The steps that a teacher might improvise: starts, crashes and writes, and with `splits` also a divided network. */
export function randomLesson(seed: number, { splits = false } = {}): Lesson {
  const random = createSeededRandom(seed);
  const below = (limit: number) => Math.floor(random() * limit);
  const servers = below(2) === 0 ? 3 : 5;
  const sids = Array.from({ length: servers }, (_, at) => at + 1);
  const leader = below(2) === 0 ? 1 + below(servers) : undefined;
  const steps: object[] = [];
  if (leader === undefined) {
    const off = [...sids];
    while (off.length > 0) steps.push({ start: off.splice(below(off.length), 1 + below(2)) });
  }

  const down = new Set<number>();
  for (let left = 1 + below(mostSteps); left > 0; left--) {
    const sid = 1 + below(servers);
    const kind = below(splits ? 7 : 4);
    if (kind === 0) steps.push({ write: 1 });
    else if (kind < 4) {
      const wasDown = down.delete(sid);
      if (!wasDown) down.add(sid);
      steps.push(wasDown ? { restart: [sid] } : { fail: [sid] });
    } else {
      const side = [...new Set([sid, 1 + below(servers)])];
      steps.push({ partition: [side, sids.filter((other) => !side.includes(other))] }, { heal: true });
    }
  }
  // Enough servers come back for the leader to fail once more.
  for (const sid of [...down].slice(servers === 5 ? 1 : 0)) steps.push({ restart: [sid] });
  return { servers, ...(leader !== undefined && { leader }), steps };
}

type Leaders = readonly (number | null)[];

export interface Verdict {
  /** `contradiction`: a real vote or decision breaks the algorithm. With `agreement`, the leaders may still differ. */
  readonly kind: "agreement" | "contradiction" | "unfinished";
  readonly real: Leaders;
  readonly simulated: Leaders;
}

/** `divergences` counts how often the real logs break the rules of the election. */
export function judgeRun(real: Leaders, simulated: Leaders, divergences: number): Verdict {
  const kind = divergences > 0 ? "contradiction" : real.length < simulated.length ? "unfinished" : "agreement";
  return { kind, real, simulated };
}

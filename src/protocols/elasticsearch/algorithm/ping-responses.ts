/** One node's answer to a ping. */
export interface PingAnswer {
  readonly sid: number;
  readonly master: number | null;
  readonly version: number;
}

/** The answers in a round of pings, newest first. A linked list lets a node add an answer without copying the others. */
export type Answers = { readonly newest: PingAnswer; readonly earlier: Answers } | null;

/** Returns each node's newest answer, by sid. */
export function answersBySid(answers: Answers): Map<number, PingAnswer> {
  const bySid = new Map<number, PingAnswer>();
  for (let rest = answers; rest; rest = rest.earlier) {
    if (!bySid.has(rest.newest.sid)) bySid.set(rest.newest.sid, rest.newest);
  }
  return bySid;
}

/** Removes all answers of one node. */
export function withoutAnswersOf(answers: Answers, sid: number): Answers {
  const others = [...answersBySid(answers).values()].filter((heard) => heard.sid !== sid);
  return others.reduceRight<Answers>((earlier, newest) => ({ newest, earlier }), null);
}

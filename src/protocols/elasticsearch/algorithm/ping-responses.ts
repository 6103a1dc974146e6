export interface PingAnswer {
  readonly sid: number;
  readonly master: number | null;
  readonly version: number;
}

/** Newest first. It is a linked list, so that adding an answer copies nothing. */
export type Answers = { readonly newest: PingAnswer; readonly earlier: Answers } | null;

/** The latest answer of each node. */
export function answersBySid(answers: Answers): Map<number, PingAnswer> {
  const bySid = new Map<number, PingAnswer>();
  for (let rest = answers; rest; rest = rest.earlier) {
    if (!bySid.has(rest.newest.sid)) bySid.set(rest.newest.sid, rest.newest);
  }
  return bySid;
}

export function withoutAnswersOf(answers: Answers, sid: number): Answers {
  const others = [...answersBySid(answers).values()].filter((heard) => heard.sid !== sid);
  return others.reduceRight<Answers>((earlier, newest) => ({ newest, earlier }), null);
}

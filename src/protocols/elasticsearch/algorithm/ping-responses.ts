export interface PingAnswer {
  readonly sid: number;
  readonly master: number | null;
  readonly version: number;
}

/** The answers to a node's pings, newest first. It is a linked list, so that adding an answer copies nothing. */
export type Answers = { readonly newest: PingAnswer; readonly earlier: Answers } | null;

/** Returns the latest ping reply from each Elasticsearch node, keyed by the sender's sid. */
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

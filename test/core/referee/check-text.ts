/** Checks where the English text prints an event: under which step, and with which time. */
import type { RawTrace } from "./raw-trace.ts";

export interface Printed {
  readonly text: string;
  readonly step: number;
  /** The earliest and the latest time since the step began, in ms. */
  readonly ms?: readonly [number, number];
}

const sidsIn = (text: string) =>
  [...text.matchAll(/S(\d+)(?:-S(\d+))?/g)].flatMap(([, from, to = from]) =>
    Array.from({ length: Number(to) - Number(from) + 1 }, (_, at) => Number(from) + at),
  );

/** Reads the labels of the list "What happened". */
export function readItems(entries: readonly { label: string; text: string }[], raw: RawTrace): Printed[] {
  let step: number | undefined = Math.min(1, raw.all("step").length);
  return entries.flatMap(({ label, text }) => {
    if (/not shown|left out/.test(text)) step = undefined;
    if (label.startsWith("step ")) step = Number(label.slice(5));
    if (step === undefined) return [];
    const [, from, fromUnit, to = from, unit] = /^\+?([\d.]+)(?: (m?s))?(?:-([\d.]+))? (m?s)$/.exec(label) ?? [];
    if (from === undefined) return [{ text, step }];
    // Seconds are rounded to one decimal.
    const toMs = (value: unknown, of: unknown, error: number) =>
      of === "s" ? Number(value) * 1000 + error : Number(value);
    return [{ text, step, ms: [toMs(from, fromUnit ?? unit, -51), toMs(to, unit, 51)] }];
  });
}

export function checkPrintedPlaces(items: readonly Printed[], raw: RawTrace): string[] {
  if (raw.isLog) return [];
  return items.flatMap(({ text, step, ms: [from, to] = [0, Number.POSITIVE_INFINITY] }) => {
    const start = raw.all("step")[step - 1]?.t ?? 0;
    const isHere = ({ line, t }: { line: number; t: number }) =>
      raw.stepAt(line) === step && from <= t - start && t - start <= to;
    const [, voters = "", candidate] = /^([^.:]*) change[sd]? (?:its vote|their votes) to S(\d+)/.exec(text) ?? [];
    const [, learners = "", leader] = /^([^.:]*) lacked the .* from S(\d+)\.$/.exec(text) ?? [];
    const hasVoted = (sid: number) =>
      raw.all("vote", sid).some((one) => one.vote.leader === Number(candidate) && isHere(one));
    const hasSynced = (sid: number) =>
      raw.all("phase", sid).some((one) => one.detail.leader === Number(leader) && one.detail.received && isHere(one));
    const [, seer, favourite] = /^S(\d+) sees a quorum of votes for S(\d+)/.exec(text) ?? [];
    const hasSeen = (sid: number) =>
      raw.all("tally", sid).some((one) => one.quorum && one.vote.leader === Number(favourite) && isHere(one));
    const [, deleters = ""] = /^([^.:]*) deletes? writes? /.exec(text) ?? [];
    // A sentence that names its step stands with a later election. `deciding-values.test.ts` checks that step.
    const [, restored = ""] = /^([^.:]*) got zxid \S+ from a snapshot(?![^.]* in step)/.exec(text) ?? [];
    const hasSyncedBy = (modes: string) => (sid: number) =>
      raw.all("phase", sid).some((one) => one.detail.mode && modes.includes(one.detail.mode) && isHere(one));
    const [, late = ""] = /^The votes? of (.*) change[sd]? nothing/.exec(text) ?? [];
    // One note covers the late votes of several steps. It comes with the last of them, or at the end, which is step 0.
    const isAtEnd = step === 0 || step === raw.all("step").length;
    const isWithLast = sidsIn(late).some((sid) => raw.all("vote", sid).some(isHere));
    const hasVotedLate = (sid: number) =>
      raw.all("vote", sid).some(({ line }) => isAtEnd || (isWithLast && raw.stepAt(line) <= step));
    const isTrue =
      sidsIn(voters).every(hasVoted) &&
      sidsIn(learners).every(hasSynced) &&
      (seer === undefined || hasSeen(Number(seer))) &&
      sidsIn(deleters).every(hasSyncedBy("TRUNC SNAP")) &&
      sidsIn(restored).every(hasSyncedBy("SNAP")) &&
      sidsIn(late).every(hasVotedLate);
    return isTrue ? [] : [`printed at the wrong step or time: ${text}`];
  });
}

/**
 * Extracts each server's elections and Zab phases from a trace, in order and without times, so that a recording can be
 * compared with a simulation.
 */
import type { PhaseEvent, TraceLine } from "../../../../src/core/trace/format/events.ts";
import { hexZxid } from "../../../../src/core/zxid.ts";

/** A Zab phase that a server entered. Fields that a log does not show are absent. */
export interface EnteredPhase {
  readonly phase: PhaseEvent["phase"];
  readonly leader: number;
  readonly mode?: string;
  readonly epoch?: number;
  readonly zxid?: string;
}

/** The period from when a server became LOOKING until it became LOOKING again or went down. */
export interface Period {
  /** The server's initial vote as `zxid@peerEpoch`, or undefined for an observer. */
  vote: string | undefined;
  readonly phases: EnteredPhase[];
  end: "DOWN" | "LOOKING" | undefined;
}

/**
 * Splits each server's history into periods that begin when it becomes LOOKING. A period in which it found no leader to
 * synchronize with is kept only if it is the server's last, and then only its vote counts. How often a server tries
 * without success depends on timing.
 */
export function splitIntoPeriods(lines: readonly TraceLine[]): Map<number, Period[]> {
  const stays = new Map<number, Period[]>();
  for (const line of lines) {
    if (line.type === "state") {
      const list = stays.get(line.sid) ?? [];
      stays.set(line.sid, list);
      const last = list.at(-1);
      if (last && (line.to === "DOWN" || line.to === "LOOKING")) last.end = line.to;
      if (line.to === "LOOKING") list.push({ vote: undefined, phases: [], end: undefined });
    } else if (line.type === "vote" && line.by === "initial") {
      const last = stays.get(line.sid)?.at(-1);
      if (last && line.vote.leader !== null) last.vote = `${hexZxid(line.vote.zxid)}@${line.vote.peerEpoch}`;
    } else if (line.type === "phase") stays.get(line.sid)?.at(-1)?.phases.push(toEnteredPhase(line));
  }
  for (const list of stays.values()) {
    const last = list.at(-1);
    list.splice(0, list.length, ...list.filter((stay) => stay === last || !neverSynchronized(stay)));
    if (last && neverSynchronized(last)) last.phases.length = 0;
  }
  return stays;
}

function neverSynchronized({ phases }: Period): boolean {
  return phases.every(({ phase }) => phase === "discovery");
}

function toEnteredPhase({ phase, detail: { leader, mode, epoch, zxid } }: PhaseEvent): EnteredPhase {
  return {
    phase,
    leader,
    ...(mode !== undefined && { mode }),
    ...(epoch !== undefined && { epoch }),
    ...(zxid !== undefined && { zxid: hexZxid(zxid) }),
  };
}

/** Reduces each simulated Zab phase to the fields that the corresponding phase in the recording has. */
export function keepRecordedFields(simulated: readonly Period[], recorded: readonly Period[]): Period[] {
  return simulated.map((stay, at) => ({
    ...stay,
    phases: stay.phases.map((phase, index) => pickFieldsOf(phase, recorded[at]?.phases[index])),
  }));
}

function pickFieldsOf(phase: EnteredPhase, like: EnteredPhase | undefined): EnteredPhase {
  if (!like) return phase;
  return Object.fromEntries(Object.entries(phase).filter(([key]) => key in like)) as unknown as EnteredPhase;
}

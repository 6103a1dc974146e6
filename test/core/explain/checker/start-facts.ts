/** Checks the explanation's entries about how an election begins against the trace. */
import type {
  CrashedFact,
  InitialVoteFact,
  LookingFact,
  StillLookingFact,
} from "../../../../src/core/explain/explanation.ts";
import { assertEqual, findLastCitedEvent } from "./assertions.ts";
import { checkRound, type SectionContext } from "./common-checks.ts";

export function checkLooking(fact: LookingFact, { reading }: SectionContext): void {
  const fits = (event: { sid: number; to: string }) => event.sid === fact.sid && event.to === "LOOKING";
  const { line, event } = findLastCitedEvent(fact.events, reading, "state", fits);
  const { t, from, reason, electionEpoch } = event;
  const claimed = { t: fact.t, from: fact.from, reason: fact.reason, electionEpoch: fact.electionEpoch };
  assertEqual(claimed, { t, from, reason, electionEpoch }, "looking");
  const followed = from === "FOLLOWING" || from === "OBSERVING";
  assertEqual(fact.lost, followed ? reading.server(fact.sid, line - 1).leader : null, "leader lost");
}

export function checkStillLooking(fact: StillLookingFact, { reading, begin }: SectionContext): void {
  const known = reading.server(fact.sid, begin - 1);
  assertEqual(known.state, "LOOKING", "state when the part begins");
  assertEqual(fact.electionEpoch, known.clock, "its election");
  assertEqual(fact.vote, known.vote, "its vote");
}

export function checkCrashed(fact: CrashedFact, { reading }: SectionContext): void {
  const { event } = findLastCitedEvent(
    fact.events,
    reading,
    "state",
    ({ sid, to }) => sid === fact.sid && to === "DOWN",
  );
  assertEqual({ t: fact.t, from: fact.from }, { t: event.t, from: event.from }, "crash");
}

export function checkInitialVote(fact: InitialVoteFact, place: SectionContext): void {
  const { reading } = place;
  const { event } = findLastCitedEvent(
    fact.events,
    reading,
    "vote",
    ({ sid, by }) => sid === fact.sid && by === "initial",
  );
  const { t, electionEpoch, vote } = event;
  const claimed = { t: fact.t, electionEpoch: fact.electionEpoch, vote: fact.vote };
  assertEqual(claimed, { t, electionEpoch, vote }, "initial vote");
  checkRound(fact.round, event, place);
}

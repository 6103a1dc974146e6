/**
 * Tests that the checker's reference model agrees with the trace. Otherwise it could not be used to check explanations.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { property, runs } from "../../support/property-runs.ts";
import { runOf } from "../simulation/arbitrary.ts";
import { linesOf } from "./build-trace.ts";
import { isQuorum } from "./checker/quorums.ts";
import { ReferenceModel, supportersOf } from "./checker/reference-model.ts";

test("the reference model's states, votes, tallies and decisions match the trace", property, async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(runOf(), ({ cluster }) => {
      const reading = new ReferenceModel(linesOf(cluster));
      for (const { line, event } of reading.events) {
        if (!("sid" in event)) continue;
        const before = reading.server(event.sid, line - 1);
        seen.add(event.type === "decide" ? `decide by ${event.via}` : event.type);
        if (event.type === "state") expect({ line, from: event.from }).toEqual({ line, from: before.state });
        // The reference model already has the new vote, from the notification on the previous line that caused it.
        if (event.type === "vote" && event.by !== "initial")
          expect({ line, vote: event.vote }).toEqual({ line, vote: before.vote });
        if (event.type === "tally") {
          const supporters = supportersOf(before);
          const quorum = isQuorum(reading.cluster, supporters);
          expect({ line, supporters: event.supporters, quorum: event.quorum }).toEqual({ line, supporters, quorum });
        }
        if (event.type === "decide" && event.via === "quorum") {
          expect({ line, finalizing: before.finalizing }).toEqual({ line, finalizing: true });
          expect({ line, supporters: event.supporters }).toEqual({ line, supporters: supportersOf(before) });
          expect(event.t - (before.waitsSince ?? event.t)).toBeGreaterThanOrEqual(reading.finalizeWait);
        }
        if (event.type === "timeout")
          expect({ line, finalizing: before.finalizing }).toEqual({ line, finalizing: false });
      }
      for (const { sid, state } of reading.result?.servers ?? []) {
        expect({ sid, state: reading.server(sid, reading.lastLine).state }).toEqual({ sid, state });
      }
    }),
    runs(150),
  );
  expect([...seen]).toEqual(expect.arrayContaining(["state", "vote", "tally", "decide by quorum", "timeout"]));
});

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { QuorumVerifier } from "../../../src/core/election/quorum.ts";
import { countFailuresToLoseQuorum } from "../../../src/core/trace/cluster/quorum.ts";
import { runs } from "../../support/property-runs.ts";

const server = fc.record({ group: fc.integer({ min: 1, max: 3 }), weight: fc.nat(3), isUp: fc.nat(4).map(Boolean) });

test("the number of failures that lose a hierarchical quorum is the smallest that any subset needs", async () => {
  const property = fc.property(fc.array(server, { minLength: 1, maxLength: 8, size: "max" }), (servers) => {
    const voters = servers.map((one, sid) => ({ ...one, sid, role: "participant" as const }));
    const up = voters.filter(({ isUp }) => isUp).map(({ sid }) => sid);
    const verifier = new QuorumVerifier(voters);
    const subsets = Array.from({ length: 2 ** up.length }, (_, bits) => up.filter((_, index) => (bits >> index) & 1));
    const failures = subsets.filter((left) => !verifier.containsQuorum(left)).map((left) => up.length - left.length);
    expect(countFailuresToLoseQuorum(voters, (sid) => up.includes(sid))).toBe(Math.min(...failures));
  });
  await fc.assert(property, runs(200));
});

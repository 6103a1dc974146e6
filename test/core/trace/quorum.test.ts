/** Tests how a candidate's supporters are counted towards a quorum, as the tables show it. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { groupSupportOf, listHeavyVoters, shownSupportOf, supportOf } from "../../../src/core/trace/cluster/quorum.ts";
import { property, runs } from "../../support/property-runs.ts";
import { servers, verifierOf } from "../simulation/arbitrary.ts";

const server = (sid: number, more: object = {}) => ({
  ...{ sid, zxid: 0n, epoch: 0, electionEpoch: 0, role: "participant" as const },
  ...more,
});

test("each voter counts once, and observers and unknown sids never count", () => {
  const cluster = { servers: [server(1), server(2), server(3), server(4), server(5, { role: "observer" })] };
  expect(supportOf(cluster, [1, 3, 5, 99, 1])).toEqual({ unit: "votes", have: 2, need: 3, of: 4 });
  expect(supportOf(cluster, [])).toEqual({ unit: "votes", have: 0, need: 3, of: 4 });
});

test("groups are counted if servers have them, except for groups of weight 0", () => {
  const groups = [1, 1, 2, 2, 3, 3].map((group, index) => server(index + 1, { group, weight: group === 3 ? 0 : 1 }));
  expect(supportOf({ servers: groups }, [1, 2, 3, 5, 6])).toEqual({ unit: "groups", have: 1, need: 2, of: 2 });
  const heavy = [server(1, { group: 1, weight: 3 }), server(2, { group: 1, weight: 2 })];
  expect(supportOf({ servers: heavy }, [1])).toEqual({ unit: "groups", have: 1, need: 1, of: 1 });
  expect(supportOf({ servers: heavy }, [2])).toMatchObject({ have: 0 });
});

test("exactly the sets that form a quorum reach the required support", property, async () => {
  await fc.assert(
    fc.property(servers, fc.array(fc.nat(11)), (list, supporters) => {
      const { have, need, of } = supportOf({ servers: list }, supporters);
      expect(have >= need).toBe(verifierOf(list).containsQuorum(supporters));
      expect(have).toBeLessThanOrEqual(of);
    }),
    runs(500),
  );
});

test.each([
  [{}, { of: 2 }],
  [{ weight: 0 }, { of: 1 }],
  [{ inferred: ["zxid"] }, { of: 2 }],
  [{ inferred: ["weight"] }, { of: 2, guessed: "weights" }],
  [{ inferred: ["weight", "role"] }, { of: 2, guessed: "members" }],
  [{ inferred: ["role"], role: "observer" }, { of: 1 }],
])("with a plain voter and a server with %j, the support has %j", (fields, expected) => {
  const { unit, have, need, ...others } = supportOf({ servers: [server(1), server(2, fields)] }, []);
  expect(others).toStrictEqual(expected);
});

test.each([
  [[{}], { unit: "votes", have: 1, need: 1, of: 1 }],
  [[{ group: 1 }, { group: 1 }], { unit: "votes", have: 1, need: 2, of: 2 }],
  [[{ group: 1, weight: 3 }, { group: 1 }], { unit: "weight", have: 3, need: 3, of: 4 }],
  [[{ group: 1 }, {}], { unit: "groups", have: 1, need: 2, of: 2 }],
  [[{}, { group: 1, weight: 0 }, {}], { unit: "votes", have: 1, need: 2, of: 2 }],
  [[{ group: 1 }, { group: 2 }], { unit: "groups", have: 1, need: 2, of: 2 }],
])("of the servers %j, the support of S1 is shown as %j", (fields, shown) => {
  expect(shownSupportOf({ servers: fields.map((own, at) => server(at + 1, own)) }, [1])).toEqual(shown);
});

test("groups are sorted, and hold only participants", () => {
  const servers = [server(1, { group: 2 }), server(2, { group: 1, weight: 2 }), server(3, { role: "observer" })];
  expect(groupSupportOf({ servers }, [1, 3])).toEqual([
    { group: 1, have: 0, need: 2, of: 2 },
    { group: 2, have: 1, need: 1, of: 1 },
  ]);
  expect(groupSupportOf({ servers: [server(1)] }, [1])).toBeUndefined();
});

test("only a participant in a group can be a heavy voter", () => {
  const heavy = { group: 1, weight: 2 };
  const fields = [heavy, { ...heavy, weight: 1 }, { weight: 2 }, { ...heavy, role: "observer" }, heavy];
  expect(listHeavyVoters(fields.map((own, at) => server(at + 1, own)))).toEqual([{ sids: [1, 5], weight: 2 }]);
});

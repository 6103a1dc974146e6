import * as fc from "fast-check";
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { property, runs } from "../../support/property-runs.ts";

const server = fc.record({
  sid: fc.integer({ min: 1, max: 12 }),
  zxid: fc.integer({ min: 0, max: 3 }),
  epoch: fc.integer({ min: 1, max: 2 }),
  fails: fc.boolean(),
  observes: fc.constantFrom(false, false, false, true),
});

/** `failedWord` heads the column of failures. The first server votes, so it can be the initial leader. */
const cluster = fc
  .record({
    servers: fc.uniqueArray(server, { minLength: 2, maxLength: 7, selector: ({ sid }) => sid }),
    hasLeader: fc.boolean(),
    failedWord: fc.constantFrom("failed", "down", "crashed", "是否宕机", "故障"),
    writeList: fc.constantFrom<(list: unknown[]) => string>(
      (list) => `[${list.join(", ")}]`,
      (list) => list.join(),
      (list) => list.join(", "),
      (list) => list.join(" "),
      (list) => list.map((item) => `\n- ${item}`).join(""),
    ),
    plural: fc.constantFrom("", "s"),
  })
  .filter(({ servers }) => !servers[0]?.observes && servers.some(({ fails }) => !fails))
  .map(({ servers, ...others }) => ({
    ...others,
    servers: servers.toSorted((a, b) => a.sid - b.sid),
    first: servers[0]?.sid,
  }));

async function traceOf(args: readonly string[], stdin?: string) {
  const { code, out, err } = await run(["simulate", ...args, "--json"], stdin === undefined ? {} : { stdin });
  expect(code, `${err}${stdin}`).toBe(0);
  return { out, err, leader: JSON.parse(out.trimEnd().split("\n").at(-1) ?? "").leader };
}

test("flags, a list of servers, lists of values and a table give the same trace", property, async () => {
  await fc.assert(
    fc.property(cluster, async ({ servers, first, hasLeader, failedWord, plural, writeList }) => {
      const all = (field: "sid" | "zxid" | "epoch") => servers.map((one) => one[field]);
      const sidsThat = (field: "fails" | "observes") => servers.filter((one) => one[field]).map(({ sid }) => sid);
      const failing = sidsThat("fails");
      const leader = hasLeader ? [first] : [];
      const given = (fields: Record<string, unknown[]>) => Object.entries(fields).filter(([, list]) => list.length > 0);
      const flagsWith = (failure: string) =>
        given({
          servers: all("sid"),
          zxid: all("zxid"),
          epoch: all("epoch"),
          observers: sidsThat("observes"),
          leader,
          [failure]: failing,
        }).flatMap(([name, list]) => [`--${name}`, list.join()]);
      // A bare number could be a count.
      const writeValue = (list: unknown[]) => (list.length > 1 ? writeList(list) : `[${list[0]}]`);
      const yaml = (fields: Record<string, unknown[]>) =>
        given(fields)
          .map(([name, list]) => `${name}: ${name === "leader" ? list[0] : writeValue(list)}\n`)
          .join("");
      const roleOf = ({ sid, observes }: (typeof servers)[number]) => {
        if (observes) return "observer";
        return leader.includes(sid) ? "leader" : "follower";
      };
      const listed = (isMarked: boolean) =>
        `servers:\n${servers
          .map(
            (one) =>
              `- { sid: ${one.sid}, zxid: ${one.zxid}, epoch: ${one.epoch}, role: ${roleOf(one)}${isMarked ? `, ${failedWord}: ${one.fails}` : ""} }\n`,
          )
          .join("")}`;
      const lists = yaml({
        [`sid${plural}`]: all("sid"),
        [`zxid${plural}`]: all("zxid"),
        [`epoch${plural}`]: all("epoch"),
        observers: sidsThat("observes"),
        leader,
      });
      const rows = servers.map((one) => [one.sid, one.zxid, one.epoch, roleOf(one), one.fails ? "yes" : "no"].join());
      const table = `sid,zxid,epoch,role,${failedWord}\n${rows.join("\n")}\n`;

      // A failure is an event, and a server that is marked as failed is down from the start.
      const failed = await traceOf(flagsWith("fail"));
      for (const text of [listed(false), lists])
        expect((await traceOf(["-"], text + yaml({ fail: failing }))).out).toBe(failed.out);
      const down = await traceOf(flagsWith("down"));
      for (const text of [listed(true), lists + yaml({ down: failing }), table])
        expect((await traceOf(["-"], text)).out).toBe(down.out);
      expect(down.leader).toBe(failed.leader);

      if (failing.length === 0) return;
      const inSteps = await traceOf(["-"], `${lists}steps: [fail: [${failing}]]\n`);
      if (hasLeader) expect(inSteps.out).toBe(failed.out);
      else if (inSteps.leader !== failed.leader) expect(inSteps.err).toContain("elect one before fail");
    }),
    runs(150),
  );
});

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { run } from "../../../src/index.ts";
import { run as runCommand } from "../../cli/fake-io.ts";
import { runs } from "../../support/property-runs.ts";

type Role = "leader" | "follower";
type Step = Readonly<Record<string, unknown>>;

/** Some servers leave, and may come back. */
interface Episode {
  readonly how: "fail" | "pause" | "partition";
  readonly who: readonly Role[];
  readonly writes: boolean;
  readonly returns: "never" | "by role" | "all";
}

const returnStep = { fail: "restart", pause: "resume" } as const;

const episode = fc.record<Episode>({
  how: fc.constantFrom("fail", "pause", "partition"),
  who: fc.constantFrom<Role[]>(["leader"], ["follower"], ["leader", "follower"], ["follower", "follower"]),
  writes: fc.boolean(),
  returns: fc.constantFrom("never", "by role", "all"),
});

const protocols = ["zookeeper", "raft", "elasticsearch", "curator", "znode-race", "kafka-controller"];

/** Finds the sids without the code under test, by running the earlier steps. Ends early if a role matches no server. */
async function writeBothWays(base: { servers: number; protocol: string }, episodes: readonly Episode[]) {
  const all = Array.from({ length: base.servers }, (_, at) => at + 1);
  const withSids: Step[] = all.map((sid) => ({ start: [sid] }));
  const withRoles = [...withSids];
  const add = (roleStep: Step, sidStep = roleStep) => {
    withRoles.push(roleStep);
    withSids.push(sidStep);
  };
  const away: Record<"fail" | "pause", number[]> = { fail: [], pause: [] };
  for (const { how, who, writes, returns } of episodes) {
    const { leader } = (await run({ ...base, steps: withSids })).result;
    const followers = all.filter((sid) => sid !== leader && !away.fail.includes(sid) && !away.pause.includes(sid));
    if (leader === null || followers.length < who.length) break;
    const sids = who.map((role) => (role === "leader" ? leader : Number(followers.shift())));
    if (how === "partition") add({ partition: [who] }, { partition: [sids] });
    else add({ [how]: who }, { [how]: sids });
    if (writes) add({ write: 1 });
    if (how === "partition") add({ heal: true });
    else if (returns === "never") away[how].push(...sids);
    else if (returns === "by role") add({ [returnStep[how]]: who }, { [returnStep[how]]: sids });
    else add({ [returnStep[how]]: ["all"] }, { [returnStep[how]]: [...away[how].splice(0), ...sids].sort() });
  }
  return { withRoles, withSids };
}

const inTutorialWords = ({ fail, restart, ...others }: Step): Step => ({
  ...others,
  ...(fail !== undefined && { stop: fail }),
  ...(restart !== undefined && { start: restart }),
});

function toFlags(step: Step): string[] {
  return Object.entries(step).flatMap(([name, value]) =>
    value === true ? [`--${name}`] : [`--${name}`, [value].flat(2).join("+")],
  );
}

test("steps that name roles, or say stop and start, give the trace of the same steps with sids", async () => {
  const bases = fc.record({ servers: fc.constantFrom(3, 5, 7), protocol: fc.constantFrom(...protocols) });
  await fc.assert(
    fc.property(bases, fc.array(episode, { minLength: 1, maxLength: 3 }), async (base, episodes) => {
      const { withRoles, withSids } = await writeBothWays(base, episodes);
      const simulate = (steps: readonly Step[]) =>
        runCommand(["simulate", "--json", ...[base, ...steps].flatMap(toFlags)]);
      const expected = await run({ ...base, steps: withSids });
      const { out } = await simulate(withSids);
      for (const steps of [withRoles, withRoles.map(inTutorialWords), withSids.map(inTutorialWords)]) {
        expect((await run({ ...base, steps })).header).toEqual(expected.header);
        expect(await simulate(steps)).toMatchObject({ code: 0, out });
      }
    }),
    { ...runs(60), seed: 1 },
  );
});

/** Compares what `diagnose` says about further failures with elections that `simulate` runs. */
import { describe, expect, test } from "vitest";
import { run as simulate } from "../../../../src/library/simulate.ts";
import { run } from "../../../cli/fake-io.ts";
import { sample } from "../../../support/tiers.ts";

interface Server {
  readonly sid: number;
  readonly role?: "observer";
  readonly group?: number;
  readonly weight?: number;
}

const sids = [1, 2, 3, 4, 5];

const ensembles: Readonly<Record<string, readonly Server[]>> = {
  "five voters": sids.map((sid) => ({ sid })),
  "two observers": sids.map((sid) => (sid > 3 ? { sid, role: "observer" } : { sid })),
  "one heavy voter": sids.map((sid) => ({ sid, group: 1, weight: sid === 3 ? 5 : 1 })),
  "two heavy voters": sids.map((sid) => ({ sid, group: 1, weight: sid < 3 ? 2 : 1 })),
  "three groups": sids.map((sid) => ({ sid, group: Math.min(sid, 3) })),
};

function configOf(servers: readonly Server[]): string {
  const groups = [...new Set(servers.flatMap(({ group }) => group ?? []))];
  const membersOf = (group: number) => servers.flatMap((server) => (server.group === group ? server.sid : []));
  return [
    "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181",
    ...servers.map(({ sid, role }) => `server.${sid}=zk-${sid - 1}.zk-hs:2888:3888${role ? `:${role}` : ""}`),
    ...groups.map((group) => `group.${group}=${membersOf(group).join(":")}`),
    ...servers.flatMap(({ sid, weight }) => (weight ? `weight.${sid}=${weight}` : [])),
  ].join("\n");
}

function subsetsOf(all: readonly number[], size: number): number[][] {
  if (size === 0) return [[]];
  return all.flatMap((sid, at) => subsetsOf(all.slice(at + 1), size - 1).map((rest) => [sid, ...rest]));
}

async function report(files: Record<string, string>): Promise<string> {
  return (await run(["diagnose", ...Object.keys(files)], { files })).out.replace(/\s+/g, " ");
}

describe.each(Object.entries(ensembles))("with %s", (_, servers) => {
  const voters = servers.flatMap(({ sid, role }) => (role ? [] : sid));
  const leaders = new Map<string, number | null>();
  const electWithout = async (down: readonly number[]) => {
    const key = down.toSorted().join();
    if (!leaders.has(key))
      leaders.set(key, down.length === sids.length ? null : (await simulate({ servers, down })).result.leader);
    return leaders.get(key) ?? null;
  };
  /** For each way in which `count` more voters can fail, whether a leader is still elected. */
  const survivals = async (down: readonly number[], count: number) => {
    const left = voters.filter((sid) => !down.includes(sid));
    const results = [];
    for (const more of subsetsOf(left, count)) results.push((await electWithout([...down, ...more])) !== null);
    return results;
  };

  test("the effect of killed pods agrees with the simulation", async () => {
    for (const down of sample(
      [2, 1, 3].flatMap((size) => subsetsOf(sids, size)),
      2,
    )) {
      const rows = sids.map(
        (sid) => `zk-${sid - 1}   ${down.includes(sid) ? "0/1   OOMKilled   4" : "1/1   Running   0"}   2d`,
      );
      const pods = ["$ kubectl get pods", "NAME   READY   STATUS   RESTARTS   AGE", ...rows].join("\n");
      const text = await report({ "zoo.cfg": configOf(servers), "pods.txt": pods });
      const next = await survivals(down, 1);
      let truth = /The next failure may stop the ensemble/;
      if ((await electWithout(down)) === null) truth = /No client is served/;
      else if (!next.includes(false)) truth = /The ensemble keeps serving/;
      else if (servers.every(({ group }) => group === undefined))
        truth = /The next failure (?:of a voting server )?stops/;
      expect(text, `without ${down}`).toMatch(truth);
    }
  });

  test("a leader's count of its followers promises only what holds whichever are missing", async () => {
    for (const missing of sample([1, 2], 1)) {
      const possible = [];
      for (const down of subsetsOf(
        voters.filter((sid) => sid !== 3),
        missing,
      ))
        if ((await electWithout(down)) !== null) possible.push(down);
      const mntr = `$ echo mntr | nc zk-2 2181\nzk_server_state\tleader\nzk_synced_followers\t${voters.length - 1 - missing}\n`;
      const text = await report({ "zoo.cfg": configOf(servers), "mntr.txt": mntr });
      const promised = Number(/can tolerate (\d)/.exec(text)?.[1] ?? 0);
      expect(text).toMatch(/can tolerate|next failure may stop|If one more voting server fails/);
      for (const down of possible) {
        expect(await survivals(down, promised), `without ${down}`).not.toContain(false);
        if (text.includes("If one more")) expect(await survivals(down, 1), `without ${down}`).not.toContain(true);
      }
    }
  });
});

test("pods that the server list does not name are not counted as votes beside observers", async () => {
  const config = configOf(ensembles["two observers"] ?? []).replace(/zk-(\d)\.zk-hs/g, "10.0.0.1$1");
  const pods =
    "NAME   READY   STATUS   RESTARTS   AGE\nzk-0   0/1   OOMKilled   4   2d\nzk-1   1/1   Running   0   2d\n";
  expect(await report({ "zoo.cfg": config, "pods.txt": pods })).toContain("does not show whether they are a quorum");
});

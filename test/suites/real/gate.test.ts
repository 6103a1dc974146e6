import { expect, onTestFinished, test } from "vitest";
import { Ensemble } from "../../../src/real-ensembles/lab/node/ensemble.ts";
import { runProgram } from "../../cli/run-program.ts";

test("with one follower paused and not asked, the gate refuses to stop the other", async () => {
  // The leader keeps counting a paused follower for syncLimit ticks, which is longer than this test.
  const ensemble = await Ensemble.create({ members: 3, ticks: { tickTime: 500, initLimit: 40, syncLimit: 1200 } });
  onTestFinished(() => ensemble.dispose());
  await ensemble.start([1, 2, 3]);
  const leader = (await ensemble.settle()) ?? Number.NaN;
  const [paused = 0, other = 0] = [1, 2, 3].filter((sid) => sid !== leader);
  const ask = (sids: readonly number[], ...flags: string[]) => {
    const addresses = sids.map((sid) => ensemble.server(sid).address).join();
    return runProgram(["status", addresses, "--without", String(other), "--json", "--timeout", "60000", ...flags]);
  };
  expect((await ask([1, 2, 3], "--wait", "120")).code).toBe(0);

  ensemble.pause([paused]);
  const { code, out } = await ask([leader, other]);
  expect({ code, ...JSON.parse(out) }).toMatchObject({
    code: 4,
    quorum: { serving: 3 },
    without: { keepsServing: null, doubts: ["not-asked"], missing: [{ sid: paused }] },
  });
});

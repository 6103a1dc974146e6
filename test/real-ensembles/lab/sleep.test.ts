import { setTimeout as sleep } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { Ensemble } from "../../../src/real-ensembles/lab/node/ensemble.ts";

vi.mock("node:timers/promises", () => ({ setTimeout: vi.fn() }));
vi.mock("../../../src/real-ensembles/lab/node/installation.ts", () => ({
  findInstallation: () => ({ java: "java", classPath: [] }),
}));
vi.mock("../../../src/real-ensembles/lab/node/ports.ts", () => ({ reservePorts: () => ({ release: () => {} }) }));

test("no delay is negative if the time runs out while the progress is shown", async () => {
  let nowMs = 0;
  const onWait = () => {
    nowMs += 300;
  };
  const ensemble = await Ensemble.create({ members: 0, onWait });
  onTestFinished(() => ensemble.dispose());
  const clock = vi.spyOn(performance, "now").mockImplementation(() => nowMs);
  await ensemble.sleep(700).finally(() => clock.mockRestore());
  expect(vi.mocked(sleep).mock.calls).toEqual([[200], [100], [0]]);
});

import { existsSync, readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { Ensemble } from "../../../src/real-ensembles/lab/node/ensemble.ts";

test("a standalone server keeps its data when it is reconfigured as a member of an ensemble", async () => {
  const ensemble = await Ensemble.create({ members: 2, settings: ({ sid }) => [`maxClientCnxns=${sid}0`] });
  onTestFinished(() => ensemble.dispose());
  const first = ensemble.server(1);
  first.writeDisk({ currentEpoch: 0, acceptedEpoch: 0, snapshot: 0n, log: [1n, 2n, 3n] });
  ensemble.configure(1, []);
  await ensemble.launch([1]);
  const answer = await ensemble.waitFor("S1 to serve", async () =>
    /Zxid: .*\nMode: .*/.exec(await first.sendCommand("srvr")),
  );
  expect(answer[0]).toBe("Zxid: 0x3\nMode: standalone");
  expect(await first.sendCommand("conf")).toContain("maxClientCnxns=10\n");

  await ensemble.kill([1]);
  ensemble.configure(1);
  await ensemble.start([1, 2]);
  expect(await ensemble.settle()).toBe(1);
  await ensemble.write(2);
  expect(ensemble.server(2).readLastLoggedZxid()).toBe(0x1_0000_0002n);
  const memberLines = ensemble.servers.map(({ configFile }) => readFileSync(configFile, "utf8").match(/^server\..*/gm));
  expect(memberLines[0]).toEqual(memberLines[1]);

  await ensemble.dispose();
  expect(existsSync(ensemble.folder)).toBe(false);
});

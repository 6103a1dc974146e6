import { expect, test } from "vitest";
import { environmentWithOnlyJava, LabProcess } from "./lab-process.ts";

const nothing = { processes: [], files: [] };
const hasStartedServers = (lab: LabProcess) => lab.servers().length > 1;
const isStaying = (lab: LabProcess) => lab.err.includes("press Ctrl-C");

/** Sends SIGINT to the lab and its servers, as a terminal does. */
function pressCtrlC({ child: { pid } }: LabProcess): void {
  if (pid === undefined) throw new Error("the lab did not start");
  process.kill(-pid, "SIGINT");
}

test.each<[string, string, (lab: LabProcess) => boolean]>([
  ["the servers are starting", "--servers 3 --stay", hasStartedServers],
  ["the leader is paused", "--servers 3 --leader 3 --pause 3 --stay", (lab) => lab.hasPausedServer()],
  ["--stay keeps the servers running", "--servers 3 --stay", isStaying],
])("Ctrl-C leaves nothing behind while %s", async (_, line, hasReachedMoment) => {
  const lab = new LabProcess(line, environmentWithOnlyJava());
  await lab.waitFor(() => hasReachedMoment(lab));
  expect(lab.leftovers().files).toHaveLength(1);
  pressCtrlC(lab);
  expect(await lab.ended).toBe("SIGINT");
  expect(lab.leftovers()).toEqual(nothing);
  expect(lab.err).not.toMatch(/exited|error/i);
});

test("a lab listens only on loopback, and stops its servers if only the lab process gets SIGTERM", async () => {
  const lab = new LabProcess("--servers 2 --stay", environmentWithOnlyJava());
  await lab.waitFor(() => isStaying(lab));
  const addresses = lab.listeningAddresses().map((address) => address.split(":"));
  expect(new Set(addresses.map(([host]) => host))).toEqual(new Set(["0100007F"]));
  const clientPorts = Array.from(lab.err.matchAll(/127\.0\.0\.1:(\d+)/g), ([, port]) => Number(port));
  expect(clientPorts).toHaveLength(2);
  expect(addresses.map(([, port = ""]) => Number.parseInt(port, 16))).toEqual(expect.arrayContaining(clientPorts));
  lab.child.kill("SIGTERM");
  expect(await lab.ended).toBe("SIGTERM");
  expect(lab.leftovers()).toEqual(nothing);
});

test("a closed pipe ends the lab quietly and leaves nothing behind, even with --stay", async () => {
  const lab = new LabProcess("--servers 1 --stay --quiet", environmentWithOnlyJava());
  lab.child.stdout?.destroy();
  expect(await lab.ended).toBe(0);
  expect(lab.err).toBe("");
  expect(lab.leftovers()).toEqual(nothing);
});

test("the servers die with a lab that is killed with SIGKILL, even a paused one", async () => {
  const lab = new LabProcess("--servers 2 --observers 2 --leader 1 --pause 2 --stay", environmentWithOnlyJava());
  await lab.waitFor(() => lab.hasPausedServer());
  lab.child.kill("SIGKILL");
  await expect.poll(() => lab.processes(), { timeout: 60_000 }).toEqual([]);
});

test("a server that exits by itself ends the lab with code 2, and leaves nothing behind", async () => {
  const lab = new LabProcess("--servers 3 --leader 3 --pause 3 --stay", environmentWithOnlyJava());
  await lab.waitFor(() => lab.servers().length === 3);
  const [server = Number.NaN] = lab.servers();
  process.kill(server, "SIGKILL");
  expect(await lab.ended).toBe(2);
  expect(lab.err).toMatch(/S\d exited unexpectedly/);
  expect(lab.leftovers()).toEqual(nothing);
});

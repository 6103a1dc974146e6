/** In each recipe, first the leader and then a follower is killed, fails to start, is repaired, and joins again. */
import * as fs from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { loopback } from "../../../../src/real-ensembles/lab/server-config.ts";
import type { Recipe, Recorder } from "../recorder.ts";

/** Prevents the next start of a server, and returns the repair. */
type Mistake = (r: Recorder, sid: number) => () => void;

/** `change` returns undefined to remove the file. */
function changeFile(path: string, change: (text: string) => string | undefined): () => void {
  const original = fs.readFileSync(path, "utf8");
  const changed = change(original);
  if (changed === undefined) fs.rmSync(path);
  else fs.writeFileSync(path, changed);
  return () => fs.writeFileSync(path, original);
}

function takePort(port: number): () => void {
  const otherProgram = createServer((socket) => socket.on("error", () => {}).destroy());
  otherProgram.listen(port, loopback).unref();
  return () => otherProgram.close();
}

function truncateSnapshots(r: Recorder, sid: number): () => void {
  const folder = r.dataPath(sid, "version-2");
  const paths = fs.readdirSync(folder).flatMap((name) => (name.startsWith("snapshot.") ? [join(folder, name)] : []));
  const originals = new Map(paths.map((path) => [path, fs.readFileSync(path)]));
  for (const path of paths) fs.truncateSync(path, 20);
  return () => {
    for (const [path, bytes] of originals) fs.writeFileSync(path, bytes);
  };
}

const configOf = (r: Recorder, sid: number) => r.ensemble.server(sid).configFile;

const mistakes: Record<string, Mistake> = {
  "invalid-config": (r, sid) => changeFile(configOf(r, sid), (text) => text.replace("syncLimit=4", "syncLimit=4s")),
  "missing-myid": (r, sid) => changeFile(r.dataPath(sid, "myid"), () => undefined),
  "unlisted-myid": (r, sid) => changeFile(r.dataPath(sid, "myid"), () => "7\n"),
  "client-port-taken": (r, sid) => takePort(r.ensemble.server(sid).ports.client),
  "election-port-taken": (r, sid) => takePort(r.ensemble.server(sid).ports.election),
  "truncated-snapshot": truncateSnapshots,
  "file-as-log-folder": (r, sid) =>
    changeFile(configOf(r, sid), (text) => `${text}dataLogDir=${r.dataPath(sid, "myid")}\n`),
};

async function killAndFailToStart(r: Recorder, sid: number, mistake: Mistake, downMs: number): Promise<void> {
  const note = (action: string) => r.note(`${new Date().toISOString()} ${action} S${sid}`);
  note("kill");
  await r.crash(sid);
  await r.sleep(downMs);
  const repair = mistake(r, sid);
  note("failing start");
  await r.start(sid);
  await r.ensemble.waitFor(`S${sid} to exit`, () => r.ensemble.server(sid).condition === "exited");
  note("exited");
  await r.sleep(3000);
  repair();
  note("start");
  await r.serve(sid);
  note("serving");
  await r.write(sid, 2);
  await r.observe();
}

function buildRecipe(mistake: Mistake): Recipe {
  return {
    async run(r) {
      await r.serve(1, 2, 3);
      await r.write(1, 2);
      await r.observe();
      await killAndFailToStart(r, await r.findLeader(), mistake, 20_000);
      await r.sleep(5000);
      await killAndFailToStart(r, Math.min(...r.others(await r.findLeader())), mistake, 35_000);
    },
  };
}

export const recipes = Object.fromEntries(
  Object.entries(mistakes).map(([name, mistake]) => [name, buildRecipe(mistake)]),
);

// Compares the time of a five-server lab with the time that one standalone ZooKeeper server needs to start.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { inTemporaryFolder, median, print, program, timeProcess } from "../measure.mjs";

const jars = ["zookeeper", "slf4j-simple"].map((name) => `/usr/share/java/${name}.jar`);
const runs = 3;

export async function bench() {
  if (!jars.every((jar) => existsSync(jar)) || spawnSync("java", ["-version"]).status !== 0) {
    print("lab", "skipped: it needs Java and libzookeeper-java");
    return;
  }
  for (const scenario of ["five-server-restart", "partition"]) {
    const standalone = [];
    const lab = [];
    for (let run = 0; run < runs; run++) {
      standalone.push(await inTemporaryFolder(timeStandaloneServer));
      lab.push(timeProcess(process.execPath, [program, "lab", scenario]).ms);
    }
    const [ms, baseMs] = [median(lab), median(standalone)];
    const ratio = (ms / baseMs).toFixed(1);
    print(`lab ${scenario}`, `${ms.toFixed(0)} ms, one standalone server ${baseMs.toFixed(0)} ms: ratio ${ratio}`);
  }
}

/** Returns the ms from starting a server with the JVM's default options until it logs that it has started. */
async function timeStandaloneServer(folder) {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const settings = [`clientPort=${probe.address().port}`, "clientPortAddress=127.0.0.1", "admin.enableServer=false"];
  await once(probe.close(), "close");
  writeFileSync(join(folder, "zoo.cfg"), [...settings, `dataDir=${folder}`].join("\n"));
  const begin = performance.now();
  const args = ["-cp", jars.join(":"), "org.apache.zookeeper.server.ZooKeeperServerMain", join(folder, "zoo.cfg")];
  const server = spawn("java", args, { stdio: ["ignore", "ignore", "pipe"] });
  const exited = once(server, "exit");
  let log = "";
  try {
    for await (const text of server.stderr) {
      log += text;
      if (log.includes("ContainerManager")) return performance.now() - begin;
    }
    throw new Error(`the standalone server exited:\n${log}`);
  } finally {
    server.kill();
    await exited;
  }
}

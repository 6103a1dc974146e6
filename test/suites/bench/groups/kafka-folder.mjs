// Compares the `logs` folder of a Kafka installation with its server.log files, which alone have ZooKeeper's lines.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { writeKafkaFolder } from "../inputs/kafka-logs.mjs";
import { cpuTimeFlags, inTemporaryFolder, median, print, program, timeProcess } from "../measure.mjs";

const hours = 300;
const turns = 3;

export function bench() {
  return inTemporaryFolder((folder) => {
    const [logs, out] = [join(folder, "logs"), join(folder, "out")];
    writeKafkaFolder(logs, hours);
    const flags = cpuTimeFlags(folder);
    const diagnose = (input) => {
      const { cpuMs } = timeProcess(
        process.execPath,
        [...flags, program, "diagnose", input, "--json", "-o", out],
        [0, 1],
      );
      return { cpuMs, findings: JSON.stringify(JSON.parse(readFileSync(out, "utf8")).findings) };
    };
    const pairs = Array.from({ length: turns }, () => [diagnose(logs), diagnose(join(logs, "server.log*"))]);
    if (pairs.some(([all, own]) => all.findings !== own.findings)) throw new Error("Kafka's logs change the findings.");
    const [all, own] = [0, 1].map((at) => median(pairs.map((pair) => pair[at].cpuMs)));
    print(
      `${readdirSync(logs).length} files of Kafka: diagnose`,
      `${all.toFixed(0)} ms of CPU, server.log* alone ${own.toFixed(0)} ms: ratio ${(all / own).toFixed(2)}`,
    );
  });
}

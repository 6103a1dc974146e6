// Times commands that simulate many runs or large ensembles.
import {
  compareCommands,
  compareWithNode,
  cpuTimeFlags,
  inTemporaryFolder,
  median,
  peakMemoryFlags,
  print,
  program,
  timeProcess,
} from "../measure.mjs";

export async function bench() {
  compareWithNode("compare five-server-restart --runs 1000", ["compare", "five-server-restart", "--runs", "1000"], 3);
  compareWithNode("simulate --servers 101, tables", ["simulate", "--servers", "101"], 7);
  compareWithNode("simulate --servers 1001, tables", ["simulate", "--servers", "1001"], 3);
  compareCommands("explain --servers 1001", ["explain", "--servers", "1001"], ["simulate", "--servers", "1001"], 3);
  await compareDocumentWithTable("1001 servers", ["simulate", "--servers", "1001"]);
  // These steps cost little to simulate, so the rows make the difference.
  const heals = Array(200).fill("--heal");
  await compareDocumentWithTable("1001 servers, 200 steps", [
    "simulate",
    "--servers",
    "1001",
    "--leader",
    "1",
    ...heals,
  ]);
}

function compareDocumentWithTable(label, args) {
  return inTemporaryFolder((folder) => {
    const start = [...cpuTimeFlags(folder), ...peakMemoryFlags(folder), program, ...args];
    const measure = (format) => timeProcess(process.execPath, [...start, "--format", format]);
    const pairs = Array.from({ length: 3 }, () => [measure("document"), measure("table")]);
    const compare = (field, unit) => {
      const [document, table] = [0, 1].map((at) => median(pairs.map((pair) => pair[at][field])));
      return `${document.toFixed(0)} ${unit}, table ${table.toFixed(0)} ${unit}: ratio ${(document / table).toFixed(2)}`;
    };
    print(`document, ${label}: CPU`, compare("cpuMs", "ms"));
    print(`document, ${label}: peak memory`, compare("mebibytes", "MiB"));
  });
}

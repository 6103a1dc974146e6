// Times simulations through the library, without the start of the process.
import { evaluateWithLibrary, print } from "../measure.mjs";

export function bench() {
  print("five-server elections, no trace", electionsPerSecond("cluster"));
  print("five-server elections, from a plain object", electionsPerSecond("{ servers: 5 }"));
  print("five-server elections, with events", electionsPerSecond("cluster, () => {}"));
  print("101 servers at once, no trace", largeEnsemble(101));
  print("1001 servers at once, no trace", largeEnsemble(1001));
  print("10,000 writes at once, with events", writes("[{ write: 10000 }]"));
  print("10,000 writes one after another, with events", writes("Array(10000).fill({ write: 1 })"));
}

function electionsPerSecond(args) {
  const { best, middle } = evaluateWithLibrary(`
    const cluster = await zk.readScenario("servers: 5", "bench");
    const rates = [];
    for (let batch = 0; batch < 60; batch++) {
      const begin = process.hrtime.bigint();
      for (let run = 0; run < 500; run++) zk.simulate(${args});
      rates.push(500 / (Number(process.hrtime.bigint() - begin) / 1e9));
    }
    rates.sort((a, b) => a - b);
    console.log(JSON.stringify({ best: rates.at(-1), middle: rates[30] }));`);
  return `${Math.round(middle)} a second (best batch ${Math.round(best)})`;
}

function largeEnsemble(servers) {
  const { ms, mebibytes } = evaluateWithLibrary(`
    const cluster = await zk.readScenario("servers: ${servers}", "bench");
    const begin = process.hrtime.bigint();
    zk.simulate(cluster);
    const ms = Number(process.hrtime.bigint() - begin) / 1e6;
    console.log(JSON.stringify({ ms, mebibytes: process.resourceUsage().maxRSS / 1024 }));`);
  return `${ms.toFixed(0)} ms, peak ${mebibytes.toFixed(0)} MiB`;
}

/** Times 10,000 transactions through five servers, and returns the median of five runs as text. */
function writes(steps) {
  const ms = evaluateWithLibrary(`
    const cluster = await zk.readScenario(JSON.stringify({ servers: 5, leader: 3, steps: ${steps} }), "bench");
    const runs = [];
    for (let run = 0; run < 5; run++) {
      const begin = process.hrtime.bigint();
      zk.simulate(cluster, () => {});
      runs.push(Number(process.hrtime.bigint() - begin) / 1e6);
    }
    console.log(JSON.stringify(runs.sort((a, b) => a - b)[2]));`);
  return `${ms.toFixed(0)} ms`;
}

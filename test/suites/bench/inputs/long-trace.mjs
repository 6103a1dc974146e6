// Writes traces of a million lines for the reading benchmarks, by repeating the events of a simulation.
import { closeSync, openSync, writeSync } from "node:fs";

const lines = 1_000_000;

/** A scenario in which five servers repeatedly fail and restart. */
export const frequentFailures = {
  servers: 5,
  leader: 5,
  steps: Array.from({ length: 1000 }, (_, at) => [
    { fail: [(at % 5) + 1] },
    { restart: [(at % 5) + 1] },
    { write: 1 },
  ]).flat(),
};

/** A large ensemble that loses its leader. */
export const large = { servers: 101, leader: 101, steps: [{ fail: [101] }] };

/** Writes the trace of a scenario to a file, and repeats its events until there are a million lines. */
export async function writeLongTrace(zk, description, file) {
  const cluster = await zk.readScenario(JSON.stringify(description), "bench.json");
  const events = [];
  const result = zk.simulate(cluster, (event) => events.push(event));
  const fd = openSync(file, "w");
  writeSync(fd, zk.encodeLine(zk.traceHeader(cluster)));
  // The reader refuses a trace whose time goes back, or that has more events than its result counts.
  let startMs = 0;
  for (let left = lines - 2; left > 0; left -= events.length) {
    const repeated = events.slice(0, left).map((event) => zk.encodeLine({ ...event, t: startMs + event.t }));
    writeSync(fd, repeated.join(""));
    startMs += result.t;
  }
  writeSync(fd, zk.encodeLine({ ...result, t: startMs, events: lines - 2 }));
  closeSync(fd);
}

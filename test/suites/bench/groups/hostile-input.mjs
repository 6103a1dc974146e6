// Times input that makes a careless parser take quadratic time, against plain input of the same size. A ratio in the
// hundreds means such a parser.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { inTemporaryFolder, median, print, program, timeProcess } from "../measure.mjs";

const runCount = 3;
const looking = "2026-11-22 09:42:08,070 [myid:1] - INFO  [main:QuorumPeer@1] - LOOKING\n";
const repeat = (part, length) => part.repeat(length / part.length);

const kinds = [
  {
    label: "log lines",
    command: "trace",
    parts: ["A", " [", ": ", " (A) [", "a.", "[", "] ", ":a", " | "],
    textOf: (part) => looking + `2026-11-22 09:42:08,070 INFO ${repeat(part, 65_000)} LOOKING\n`.repeat(20),
  },
  {
    label: "a 30 MB log line",
    command: "trace",
    parts: ["LOOKING LEADING Notification "],
    textOf: (part) => `${looking}${repeat(part, 30_000_000)}\n${looking}`,
  },
  {
    label: "a client log",
    command: "diagnose",
    parts: ["\n"],
    textOf: (part) => `kazoo.client WARNING socket connection broken\n${repeat(part, 120_000)}\n`,
  },
  {
    label: "20 MB of blank lines",
    command: "diagnose",
    parts: ["\n", "\r\n", " \n"],
    textOf: (part) => repeat(part, 20_000_000),
  },
  {
    label: "a scenario",
    command: "simulate",
    parts: ["server ", "a;", "x\n\n\n", "服务器", "Who leads? "],
    textOf: (part) => repeat(part, 30_000),
  },
  {
    label: "a list of votes with a run",
    command: "simulate",
    parts: [",", "、", ":", "\n", "-"],
    textOf: (part) => `(}${repeat(part, 9000)}1,8) (2,9) (3,7)`,
  },
];

export function bench() {
  return inTemporaryFolder((folder) => {
    const file = join(folder, "input.txt");
    const time = (command, text) => {
      writeFileSync(file, text);
      const timeOnce = () => timeProcess(process.execPath, [program, command, file], [0, 1, 2, 4]).ms;
      return median(Array.from({ length: runCount }, timeOnce));
    };
    for (const { label, command, parts, textOf } of kinds) {
      const plainMs = time(command, textOf("x"));
      for (const part of parts) {
        const ms = time(command, textOf(part));
        print(`${label} of ${JSON.stringify(part)}`, `${ms.toFixed(0)} ms, ratio ${(ms / plainMs).toFixed(2)}`);
      }
    }
  });
}

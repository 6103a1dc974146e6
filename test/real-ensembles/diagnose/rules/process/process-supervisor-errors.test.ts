/** Tests the logs of process supervisors, such as Exhibitor, supervisord and Monit. */
import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";

async function summariseDiagnosis(text: string): Promise<[number, string[]]> {
  const { code, out } = await run(["diagnose", "a.txt", "--json"], { files: { "a.txt": text } });
  const { findings, verdict } = JSON.parse(out) as {
    findings: { kind: string; problem: string; from: string; to: string }[];
    verdict: { doubt?: { why: string } };
  };
  const summaries = findings.map(({ kind, problem, from, to }) => `${kind} ${problem} ${from} ${to}`.trim());
  return [code, verdict.doubt ? [verdict.doubt.why] : summaries];
}

const line = (time: string, message: string) => `Mon May 06 ${time} UTC 2019 INFO ${message}\n`;
/** Returns Exhibitor's log of a restart, with the newest line first. */
const restart = (stop: string, serves: string) =>
  `${line(serves, "State: serving")}${line(stop, "Attempting to stop instance")}${line(stop, "State: not serving")}`;
const fenced = (...logs: string[]) => logs.map((log) => `\`\`\`\n${log}\`\`\`\n`).join("\n");

test("a supervisor's log of a serving server asks for the server's own log", async () => {
  expect(await summariseDiagnosis(restart("07:00:00", "07:00:30"))).toEqual([4, ["supervisor"]]);
  expect(await summariseDiagnosis("2024-05-06 07:08:10,126 INFO spawned: 'zookeeper' with pid 12\n")).toEqual([
    4,
    ["supervisor"],
  ]);
});

test("a supervisor's log of a server that does not serve is reported", async () => {
  expect(await summariseDiagnosis(line("07:00:09", "State: down") + line("07:00:00", "State: serving"))).toEqual([
    1,
    ["supervised down"],
  ]);
  expect(await summariseDiagnosis("[UTC May  6 07:08:09] error    : 'zookeeper' process is not running\n")).toEqual([
    1,
    ["supervised down"],
  ]);
});

test("servers that are stopped together are reported, but not those stopped in turn", async () => {
  const atOnce = fenced(
    restart("07:00:00", "07:00:30"),
    restart("07:00:10", "07:00:32"),
    restart("07:00:05", "07:00:40"),
  );
  expect(await summariseDiagnosis(atOnce)).toEqual([1, ["supervised together 07:00:05 07:00:32"]]);
  const inTurn = fenced(
    restart("07:00:00", "07:00:30"),
    restart("07:01:00", "07:01:30"),
    restart("07:02:00", "07:02:30"),
  );
  expect(await summariseDiagnosis(inTurn)).toEqual([4, ["supervisor"]]);
});

test("a supervisor that does not know its host name is reported", async () => {
  const list = "Automatic Instance Management will change the server list:  ==> 1:unavailable";
  expect(await summariseDiagnosis(line("07:00:09", "State: serving") + line("07:00:00", list))).toEqual([
    1,
    ["supervised nameless"],
  ]);
});

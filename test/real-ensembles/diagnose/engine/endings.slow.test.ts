/** Every ending that a rule declares ends its problem. history.test.ts has the nearest cases in which one does not. */
import { expect, test, vi } from "vitest";
import type { Ending } from "../../../../src/real-ensembles/diagnose/engine/rule.ts";
import type { Finding, Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { rules } from "../../../../src/real-ensembles/diagnose/rules/index.ts";
import { threeServers } from "../support/case-inputs.ts";
import { type Problem, problems } from "../support/ending-cases.ts";
import { follows, leads, looks, starts, startsWith } from "../support/ensemble-logs.ts";
import { type LogEntry, logOf, notificationEntry } from "../support/log-builder.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

/** In seconds. Every problem's lines are earlier. */
const later = 1000;

const serves = (sid: number) => (sid === 3 ? leads(later, 3) : follows(later, sid, 3));
const routine = (seconds: number): LogEntry => [seconds, "Processing ruok command from /10.9.0.5:40000"];
const status = (host: string, mode: string) => `[root@${host} ~]# zkServer.sh status\nMode: ${mode}\n`;

/** What each server logs next, or what is pasted below the problem. */
const events: Record<Ending, string | ((sid: number) => LogEntry[])> = {
  service: serves,
  rejoin: serves,
  restart: (sid) => [starts(later, sid), ...serves(sid)],
  "next-start": (sid) => [starts(later, sid), ...serves(sid)],
  "fresh-data": (sid) => [
    starts(later, sid),
    ...serves(sid),
    [later + 1, "Getting a snapshot from leader 0x200000009"],
  ],
  recovery: (sid) => startsWith(later, sid, { zxid: "0x5", epoch: 7, leader: 3 }),
  election: (sid) => [starts(later, sid), ...looks(later, sid)],
  "later-failure": (sid) => [
    starts(later, sid),
    [later, "Unexpected exception, exiting abnormally", "java.net.BindException: Address already in use"],
  ],
  calm: (sid) => [...serves(sid), routine(2 * later)],
  "late-service": (sid) => [...serves(sid), routine(5 * later)],
  contact: () => [1, 2, 3].map((from) => notificationEntry(later, from)),
  "no-repeat": () => [routine(later)],
  silence: () => [[later, "Too busy to snap, skipping"]],
  running: "$ kubectl get pods\nzk-0  1/1  Running  1 (2m ago)  1d\n",
  "later-status": status("zk1", "follower"),
  "closing-status": status("zk1", "follower") + status("zk2", "follower") + status("zk3", "leader"),
};

async function find(kind: Kind, problem: Problem, event: (typeof events)[Ending] = ""): Promise<Finding | undefined> {
  const { logs = {}, text = "", files = { "zoo.cfg": threeServers } } = problem;
  const next = (sid: number) => (typeof event === "string" ? [] : event(sid));
  const written: string[] = [];
  const newLogs: Record<string, string> = {};
  for (const [id, entries] of Object.entries(logs)) {
    const sid = Number(id);
    const isSplit = problem.hasNewLog && next(sid).length > 0;
    if (isSplit) newLogs[`zk${sid}.log`] = logOf(sid, starts(later, sid), ...next(sid));
    written.push(logOf(sid, ...entries, ...(isSplit ? [] : next(sid))));
  }
  const paste = ["[root@zk1 ~]# cat zookeeper.out\n", ...written, text, typeof event === "string" ? event : ""].join(
    "",
  );
  const { findings, explained } = await diagnoseFiles({ ...files, ...newLogs, "paste.txt": paste });
  return [...findings, ...explained].find((one) => one.kind === kind);
}

function stateOf(finding: Finding | undefined): string {
  if (!finding) return "nothing";
  return finding.past ? "past" : finding.severity;
}

/** A rule may also stop seeing its problem for other reasons. */
function withoutEndings<T>(kind: Kind, run: () => Promise<T>): Promise<T> {
  const declared = rules.endings.bind(rules);
  const spy = vi.spyOn(rules, "endings").mockImplementation((one) => (one.kind === kind ? [] : declared(one)));
  return run().finally(() => spy.mockRestore());
}

test("the rules that declare an ending are those that have a case", () => {
  const declaring = rules.all
    .filter(({ endsBy = [] }) => typeof endsBy === "function" || endsBy.length > 0)
    .map(({ kind }) => kind);
  expect(Object.keys(problems).sort()).toEqual(declaring.sort());
});

test.each(Object.entries(problems) as [Kind, Problem][])(
  "%s is current until one of its endings",
  async (kind, problem) => {
    const current = await find(kind, problem);
    expect(stateOf(current)).toBe(problem.severity ?? "error");
    const endings = current ? rules.endings(current) : [];
    expect(endings).not.toEqual([]);
    expect(endings).toEqual(expect.arrayContaining(Object.keys(problem.left ?? {})));

    for (const ending of endings) {
      const ended = async () => stateOf(await find(kind, problem, problem.event ?? events[ending]));
      const left = problem.left?.[ending] ?? "past";
      expect(await ended(), `after ${ending}`).toBe(left);
      expect(await withoutEndings(kind, ended), `after ${ending}, if that is not declared`).toBe(stateOf(current));
    }
  },
);

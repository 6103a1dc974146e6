/** The steps that start or stop servers. A fix that words such a step by itself gets no warning about the quorum. */

import { capitalize, pluralForm } from "../../../core/messages/grammar.en.ts";
import { includesAny } from "../model/finding.ts";
import type { QuorumState } from "../model/finding-types/connection-problems.ts";
import type { Advice, Step } from "./advice.ts";
import { advice, command } from "./advice.ts";
import type { Names } from "./names.ts";
import type { Restart } from "./restart-fix.ts";

/** Ends a sentence such as "Restart S1 and S2". */
export const oneAtATime =
  "one at a time. If the ensemble has a leader, wait for each server to rejoin before you restart the next";

export function start(names: Names, sids: readonly number[], text = `start ${names.affected(sids)}`): Step {
  const ifRunning = (up: readonly number[], down: readonly number[]) =>
    down.length === 0 ? `restart ${names.of(up)}` : `restart ${names.of(up)}, and start ${names.of(down)}`;
  return { action: "start", target: sids, text, ifRunning };
}

export function startAgain(names: Names, sids: readonly number[]): Step {
  return start(names, sids, `start ${names.affected(sids)} again`);
}

export function startOrCheckLog(names: Names, sids: readonly number[], { mayBeRemoved = [] }: QuorumState): Advice {
  const check = `or check ${pluralForm(sids, "its log", "their logs")} to see why the process exited`;
  if (!includesAny(sids, mayBeRemoved)) return advice`${initial(start(names, sids))}, ${check}.`;
  return advice`Do not start a server that was removed. If the leader's server list still has ${names.of(sids)}, ${start(names, sids)}, ${check}.`;
}

export function stop(target: Step["target"], text: string): Step {
  return { action: "stop", target, text };
}

/** The caller must add the final ".". */
export function restart(names: Names, sids: readonly number[], text?: string): Step {
  const usual = sids.length > 1 ? `restart ${names.affected(sids)} ${oneAtATime}` : `restart ${names.affected(sids)}`;
  return { action: "restart", target: sids, text: text ?? usual };
}

export function restartEach(text = `restart the servers ${oneAtATime}`): Step {
  return { action: "restart", target: "each", text };
}

export const afterChange: Readonly<Record<Restart, (names: Names, sids: readonly number[]) => Advice>> = {
  start: (names, sids) => advice`After the change, ${startAgain(names, sids)}.`,
  restart: () => advice`After a change, ${restartEach(`restart the changed servers ${oneAtATime}`)}.`,
  recreate: () =>
    advice`After a change, ${restartEach("recreate the changed containers")} one at a time, keeping their data volumes (${command("docker compose up -d SERVICE")}, ${command("kubectl apply")}).`,
  "restart-alone": () =>
    advice`After a change on the server, ${restartEach("restart the server")}. Clients get no service until it is back.`,
  "recreate-alone": () =>
    advice`After a change to the container, ${restartEach("recreate the container")}, keeping its data volumes (${command("docker compose up -d SERVICE")}, ${command("kubectl apply")}). Clients get no service until it is back.`,
};

/** For a step that begins a sentence. */
export function initial(step: Step): Step {
  const text = capitalize(step.text);
  if (step.action !== "start") return { ...step, text };
  return { ...step, text, ifRunning: (up, down) => capitalize(step.ifRunning(up, down)) };
}

/** The caller must limit the copies, because an emptied server can have the highest zxid of all. */
export function findNewestData(copies: string): Advice {
  return advice`To find the newest data among ${copies}, run ${command("zk-elect diagnose DIR1 DIR2")} on only those. Each DIR has the dataDir and dataLogDir of one server.`;
}

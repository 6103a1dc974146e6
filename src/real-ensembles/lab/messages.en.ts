import { plural, pluralForm, servers } from "../../core/messages/grammar.en.ts";
import type { DataField, LabProblem } from "./errors.ts";
import type { WriteRow } from "./writes.ts";

const zxidsDiffer =
  "on real servers this step would have a different result, because their zxids would differ from the scenario's";
const dataFixes: Partial<Record<DataField, string>> = {
  epoch: "use the leader's epoch",
  zxid: "use a zxid that the server could have received from the leader",
};

function describeProblem(problem: LabProblem, program: string): string {
  switch (problem.kind) {
    case "other-protocol":
      return `the lab runs only ZooKeeper's own election, not ${problem.protocol}; use ${program} simulate`;
    case "too-many":
      return `the lab supports at most ${problem.max} ${problem.of}${problem.of === "writes" ? " at once" : ""}`;
    case "too-many-tracked":
      return `if the member lists differ, the lab supports at most ${problem.max} writes in all steps together`;
    case "fixed-setting":
      return `the lab supports only the default value (${problem.value}) for this field; remove the field`;
    case "network":
      return `the lab cannot delay or drop messages, or cut a link in one direction only; remove these settings, or use ${program} simulate`;
    case "crash-point":
      return 'the lab cannot crash a real server at an exact moment; remove the field "at"';
    case "other-step":
      return "the lab supports only these steps: start, fail, restart, pause, resume, partition, heal, write, wipe and wait";
    case "election-epoch":
      return `a real server does not store its electionEpoch, so the lab cannot set it; remove that field from S${problem.sid}`;
    case "large-epoch":
      return `the lab supports epochs up to 2^30; give S${problem.sid} a smaller epoch`;
    case "large-counter":
      return `the initial leader's zxid is too high. The lab reaches that zxid by making real writes, and it makes at most ${problem.max} writes. Use smaller zxids, or remove the initial leader`;
    case "exact-time":
      return `this step must end after exactly ${problem.ms} ms, but the lab always waits until the servers have settled; remove the field "for"`;
    case "never-settles":
      return `the lab cannot run this step. In the simulation, a server exits or fails to join a leader, so the lab would not know when the step has ended; use ${program} simulate`;
    case "not-a-follower":
      return `the lab cannot give S${problem.sid} this ${problem.field} while S${problem.leader} is the initial leader; ${dataFixes[problem.field] ?? `remove that field from S${problem.sid}`}`;
    case "leader-without-quorum":
      return "too few servers are running before the first step, so there is no quorum to elect the initial leader";
    case "zxids-change-result":
      return problem.followerCatchesUp
        ? `${zxidsDiffer}. Real followers copy the leader's writes. Remove the initial leader, or make it fail in the first step`
        : `${zxidsDiffer}. The lab sets up the initial leader with real writes, which get that leader's epoch. Remove the initial leader`;
    case "other-initial-leader":
      return `the lab could not make S${problem.leader} the initial leader. S${problem.winner} is a quorum by itself, and in every attempt it won before the vote of S${problem.leader} arrived. Run again when the machine is less busy, or make S${problem.winner} the initial leader`;
    case "old-release":
      return `${problem.folder} has ZooKeeper ${problem.release}, but the lab needs 3.5 or later; unpack a newer binary release, and pass its folder with --zookeeper DIR`;
    case "no-java":
      return `Java was not found in JAVA_HOME or PATH; ${problem.installCommand ? `to install it, run: ${problem.installCommand}` : "install a Java runtime with your package manager"}`;
    case "no-zookeeper":
      return `ZooKeeper was not found; pass the folder of an unpacked release (3.5 or later) with --zookeeper DIR${problem.installCommand ? `. To install ZooKeeper, run: ${problem.installCommand}` : ""}`;
    case "no-jars":
      return `${problem.folder} has no ZooKeeper jar; expected an unpacked binary release, with lib/zookeeper-VERSION.jar`;
    case "windows":
      return "the lab needs Unix signals; on Windows, run it in WSL";
    case "no-ports":
      return "the lab found no free ports on 127.0.0.1";
    case "folder-not-empty":
      return `${problem.folder} is not empty; choose a new or empty folder`;
    case "server-exited": {
      const lastWords = problem.logLine ? ` (${problem.logLine})` : "";
      const whereIsLog = problem.logFile
        ? `its log is ${problem.logFile}`
        : "to keep its log, run again with --keep DIR";
      return `S${problem.sid} exited unexpectedly${lastWords}; ${whereIsLog}`;
    }
  }
}

type Sids = readonly number[];

const leads = (sids: Sids) =>
  sids.length === 0 ? "no server leads" : `${servers(sids)} ${pluralForm(sids, "leads", "lead")}`;
const simulated = (sids: Sids) =>
  sids.length === 0 ? "no server does" : `${servers(sids)} ${pluralForm(sids, "does", "do")}`;

function describeHolders(holders: Sids, serving: Sids, areAllServing: boolean): string {
  if (serving.length === 0) return "unknown";
  if (holders.length === 0) return areAllServing ? "lost" : `missing on ${servers(serving)}`;
  const others = serving.filter((sid) => !holders.includes(sid));
  return `on ${servers(holders)}${others.length > 0 ? `, but missing on ${servers(others)}` : ""}`;
}

export const messages = (program: string) => ({
  problem: (problem: LabProblem) => describeProblem(problem, program),
  step: (number: number) => `step ${number}`,
  /** `zxids` lists the real ones, such as `S1 1:8, S2 1:7`. */
  changedZxids: (zxids: string) =>
    `note: the zxids differ from the scenario, because a real leader puts its own epoch into the zxid of each write. The real zxids are: ${zxids}`,
  zxidsChangeResult:
    "note: with these zxids, the result differs from that of zk-elect simulate, because a server with data beats an empty one. The lab compares the real servers with a simulation that has these zxids",
  prelude: (count: number, leader: number) => `Starting ${plural(count, "server")} with S${leader} as the leader`,
  waiting: (seconds: number) => `waiting for the servers: ${seconds} s`,
  onlyPrelude: "The steps caused no election. The logs show only the election of the initial leader.",
  ownLists: `The member lists differ, but a trace of real logs counts all servers as one ensemble. For the election table, use ${program} simulate.`,
  sameLeader: (leaders: Sids) =>
    leaders.length === 0
      ? "The real servers and the simulation agree: there is no leader."
      : `On the real servers ${leads(leaders)}, as in the simulation.`,
  otherLeader: (real: Sids, expected: Sids) =>
    `On the real servers ${leads(real)}, but in the simulation ${simulated(expected)}.`,
  firstDifference: (step: number, real: Sids, expected: Sids) =>
    `After step ${step}, ${leads(real)} on the real servers, but in the simulation ${simulated(expected)}.`,
  sameSplit: (step: number, leaders: Sids) =>
    `After step ${step}, ${leads(leaders)} at the same time on the real servers, as in the simulation.`,
  realWrites: "Acknowledged writes, read from the real servers at the end:",
  writeRow: ({ step, zxids, leader, holders }: WriteRow, serving: Sids, areAllServing: boolean) =>
    `${step === 0 ? "before step 1" : `step ${step}`}, ${zxids} from leader S${leader}: ${describeHolders(holders, serving, areAllServing)}`,
  noWrites: "No write was acknowledged.",
  notRead: (sids: Sids) => `${servers(sids)} ${pluralForm(sids, "serves", "serve")} no clients, and cannot be read.`,
  sameWrites: "In the simulation, these servers have the same writes.",
  otherWrites: "The simulation has a different result:",
  timing:
    "The real servers voted as the election algorithm requires. Their result probably differs from the simulation because of timing. Another run may have a different result.",
  contradiction:
    "The real logs contradict zk-elect's model of the election. Please report this problem, and attach the files that --keep DIR saves.",
  /** Step 0 is the election of the initial leader. */
  unfinished: (step: number) =>
    `The servers did not reach a stable state ${step === 0 ? "during the election of the initial leader" : `after step ${step}`}, so the result is unknown. The machine may be too busy.`,
  kept: (folder: string) => `configurations, data and logs are in ${folder}`,
  staying: (connectString: string) => `the servers keep running until you press Ctrl-C; connect to ${connectString}`,
});

export type LabMessages = ReturnType<typeof messages>;

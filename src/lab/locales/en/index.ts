/** English messages of `lab`. */
import { plural } from "../../../locales/en/grammar.ts";
import type { LabProblem } from "../../lab-error.ts";

const install = "sudo apt-get install default-jre-headless libzookeeper-java";

function describeProblem(problem: LabProblem): string {
  switch (problem.kind) {
    case "other-protocol":
      return `the lab runs only ZooKeeper's own election, not ${problem.protocol}; use zk-elect simulate`;
    case "too-many":
      return `the lab supports at most ${problem.max} ${problem.of}${problem.of === "writes" ? " at once" : ""}`;
    case "fixed-setting":
      return `the lab supports only the default value, ${problem.value}; remove this field`;
    case "network":
      return "the lab cannot add latency, loss or one-way cuts; remove these settings, or use zk-elect simulate";
    case "crash-point":
      return 'the lab cannot crash a server at an exact point of its synchronization; remove the field "at"';
    case "other-step":
      return "the lab supports only start, fail, restart, pause, resume, partition, heal, write, wipe and wait";
    case "election-epoch":
      return `a real server does not store its electionEpoch, so the lab cannot set it; remove that field from S${problem.sid}`;
    case "large-epoch":
      return `the lab supports epochs up to 2^30; give S${problem.sid} a smaller epoch`;
    case "large-counter":
      return `the lab reaches the initial leader's zxid with real writes, and makes at most ${problem.max}; use smaller zxids, or remove the initial leader`;
    case "exact-time":
      return `the scenario depends on this step ending after exactly ${problem.ms} ms, but the lab runs each step until the servers have settled; remove the field "for"`;
    case "never-settles":
      return "in the simulation, a server exits or fails to join a leader after this step, so the lab cannot tell when the step is over; use zk-elect simulate";
    case "not-a-follower":
      return `the lab cannot give S${problem.sid} its data while S${problem.leader} leads; use the leader's epoch, a zxid that S${problem.sid} can have received in that epoch, and no log, snapshot or acceptedEpoch`;
    case "leader-without-quorum":
      return "the servers that run before the first step are not a quorum, so they cannot elect this leader";
    case "zxids-change-result":
      return "real followers catch up with their leader, and write in its epoch; that changes the result of this step, so remove the initial leader or let it fail first";
    case "no-java":
      return `Java was not found in JAVA_HOME or PATH; on Debian or Ubuntu, run: ${install}`;
    case "no-zookeeper":
      return `ZooKeeper was not found; name an unpacked release with --zookeeper DIR or, on Debian or Ubuntu, run: ${install}`;
    case "no-jars":
      return `${problem.folder} has no ZooKeeper jar; expected an unpacked binary release, with lib/zookeeper-VERSION.jar`;
    case "windows":
      return "the lab needs Unix signals; on Windows, run it in WSL";
    case "no-ports":
      return "the lab found no free ports on 127.0.0.1";
    case "folder-not-empty":
      return `${problem.folder} is not empty; name a new or empty folder`;
    case "server-exited":
      return `S${problem.sid} exited unexpectedly${problem.logLine && ` (${problem.logLine})`}; --keep DIR keeps its log`;
  }
}

const leads = (leader: number | null) => (leader === null ? "no server leads" : `S${leader} leads`);
const simulated = (leader: number | null) => (leader === null ? "no server does" : `S${leader} does`);

export const texts = {
  problem: describeProblem,
  /** The location of a problem in an error message, such as "step 2". */
  step: (number: number) => `step ${number}`,
  /**
   * A note that the real servers got other zxids than the scenario specifies. `zxids` is a list such as `S1 1:8, S2
   * 1:7`.
   */
  changedZxids: (zxids: string) => `note: a real leader writes in its own epoch, so the zxids are ${zxids}`,
  prelude: (servers: number, leader: number) => `Starting ${plural(servers, "server")} with S${leader} as the leader`,
  waiting: (seconds: number) => `waiting for the servers: ${seconds} s`,
  onlyPrelude: "The steps caused no election. The only election in the logs set up the initial leader.",
  sameLeader: (leader: number | null) => `On the real servers ${leads(leader)}, as in the simulation.`,
  otherLeader: (real: number | null, expected: number | null) =>
    `On the real servers ${leads(real)}, but in the simulation ${simulated(expected)}.`,
  firstDifference: (step: number, real: number | null, expected: number | null) =>
    `After step ${step}, ${leads(real)} on the real servers, but in the simulation ${simulated(expected)}.`,
  timing: "The votes follow the algorithm, so the likely cause is timing. Another run may differ.",
  contradiction: "The real logs contradict the model. Please report this, with the files that --keep DIR saves.",
  /**
   * The verdict if the servers did not settle in time. `step` starts at 1, and is 0 for the election of the initial
   * leader.
   */
  unfinished: (step: number) =>
    `The servers did not settle ${step === 0 ? "under the initial leader" : `after step ${step}`}, so the result is unknown. The machine may be too busy.`,
  kept: (folder: string) => `configurations, data and logs are in ${folder}`,
  staying: (connectString: string) => `the servers keep running until you press Ctrl-C: ${connectString}`,
};

/** The messages of `lab` that every language must define. */
export type LabMessages = typeof texts;

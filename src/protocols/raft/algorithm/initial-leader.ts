import { initialCommitIndex, initialTerm } from "./initial-state.ts";
import { commonPrefixLength, emptyLog, type Log, lengthOf } from "./log.ts";
import type { EffectCollector } from "./server-output-builder.ts";
import type { Config, Progress } from "./server-state.ts";

/** For a scenario that starts with a leader. A voter is recorded as having voted for it. */
export function startWithLeader(collector: EffectCollector, leader: number, up: readonly number[]): void {
  const { sid, config, log } = collector.server;
  const term = initialTerm(config, leader, up);
  const leaderLog = logOf(config, leader);
  const commitIndex = Math.min(initialCommitIndex(config, leader), commonPrefixLength(log, leaderLog));
  const votedFor = config.voters.includes(sid) ? leader : null;
  collector.set({ currentTerm: term, votedFor, leader, commitIndex, role: sid === leader ? "leader" : "follower" });
  if (sid !== leader) {
    collector.set({ leaderAlive: true });
    collector.resetElectionTimer();
    if (config.options.preVote) collector.setTimer("lease", config.options.electionTimeout[0]);
    return;
  }
  const others = [...config.voters, ...config.learners].filter((other) => other !== sid);
  const progress = others.map((other): [number, Progress] => {
    if (!up.includes(other)) return [other, { match: 0, next: lengthOf(leaderLog) + 1, probing: true }];
    const match = commonPrefixLength(logOf(config, other), leaderLog);
    return [other, { match, next: match + 1, probing: false }];
  });
  collector.set({ progress: new Map(progress) });
  collector.setTimer("heartbeat", config.options.heartbeat);
}

function logOf({ disks }: Config, sid: number): Log {
  return disks.get(sid)?.log ?? emptyLog;
}

import { type ConfigFile, membersOf } from "./evidence/config/zoo-cfg.ts";
import type { StatusResponse } from "./evidence/status/status-response.ts";

/**
 * With leaderServes=no a leader answers as if it had none itself: the one server that does, while all others say that they
 * follow, is theirs.
 */
export function withMuteLeader(
  answers: readonly StatusResponse[],
  configs: readonly ConfigFile[],
): readonly StatusResponse[] {
  const config = configs.find(({ settings }) => settings.get("leaderServes")?.value === "no");
  const [mute, ...others] = answers.filter(({ mode }) => mode === "not-serving");
  if (!config || !mute || others.length > 0) return answers;
  const following = new Set(
    answers.flatMap(({ sid, mode }) => (mode === "follower" && sid !== undefined ? [sid] : [])),
  );
  const voters = membersOf(config).filter(({ role }) => role === "participant");
  const left = voters.filter(({ sid }) => !following.has(sid));
  const isLeft = following.size > 0 && left.length === 1 && left[0]?.sid === mute.sid;
  // Where nothing says whose they are, there is one for each.
  const isNameless = answers.every(({ sid, host }) => sid === undefined && host === "");
  const isRest = isNameless && answers.filter(({ mode }) => mode === "follower").length === voters.length - 1;
  if (!isLeft && !(isRest && voters.length > 1)) return answers;
  return answers.map((one) => (one === mute ? { ...one, mode: "leader", isMute: true } : one));
}

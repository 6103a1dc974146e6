import { lookingDurationMs } from "../evidence/server-log/looking-time.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import type { StatusResponse } from "../evidence/status/status-response-type.ts";
import { mayBeRefused } from "../parse/java-errors.ts";
import { type Facts, graceMs } from "./facts.ts";
import { lastLogs } from "./last-logs.ts";

/** Returns the status output that is pasted below the logs, if it shows a healthy ensemble. */
export function closingResponses({ logs, answers }: Pick<Facts, "logs" | "answers">): readonly StatusResponse[] {
  const [first] = logs;
  if (!first || logs.some(({ last }) => last.file !== first.last.file)) return [];
  const line = Math.max(...logs.map(({ last }) => last.line));
  const below = answers.filter(({ evidence }) => evidence.file === first.last.file && evidence.line > line);
  const areFromSameServer = logs.every((log) =>
    below.some(({ since }) => since !== undefined && log.first.line >= since),
  );
  return showOneLeader(below) && (areFromSameServer || below.some(({ mode }) => mode === "follower")) ? below : [];
}

function showOneLeader(answers: readonly StatusResponse[]): boolean {
  const leading = answers.filter(({ mode }) => mode === "leader");
  return leading.length === 1 && answers.every(({ mode }) => /^(?:leader|follower|observer|alive|running)$/.test(mode));
}

/** Responses may predate a failure, so they are doubted if any log shows an exit, a lost peer or a stuck election. */
export function currentResponses(facts: Pick<Facts, "logs" | "answers" | "members">): readonly StatusResponse[] {
  const { logs, answers } = facts;
  if (logs.length === 0) return answers;
  const logsLookHealthy = logs.every(
    (log) => !log.exit && !isStuckLooking(log, answers) && !hasLostPeers(log, answers),
  );
  if (logsLookHealthy && showOneLeader(answers)) return answers;
  const closing = closingResponses(facts);
  return closing.length > 0 ? closing : responsesOfServingPeers(facts);
}

/** Returns the responses of the working servers, if all logs are from servers that are stuck in LOOKING. */
export function responsesOfServingPeers(facts: Pick<Facts, "logs" | "answers" | "members">): readonly StatusResponse[] {
  const { logs, answers, members } = facts;
  const serving = answers.filter(({ mode }) => mode === "leader" || mode === "follower" || mode === "observer");
  const isLooking = logs.length > 0 && lastLogs(logs).every(({ looking, exit }) => looking && !exit);
  const leaders = new Set(serving.flatMap(({ mode, sid, host }) => (mode === "leader" ? [sid ?? host] : [])));
  if (!isLooking || serving.length === 0 || leaders.size > 1 || closingResponses(facts).length > 0) return [];
  // A response may be outdated if the logs show its server as LOOKING, or as refusing connections.
  const isOld = ({ sid, host, evidence }: StatusResponse) =>
    logs.some((log) => {
      if (log.sid === sid || (host === "" && log.last.file === evidence.file)) return true;
      return [...log.unreachable].some(
        ([peer, { cause, address }]) =>
          mayBeRefused(cause) && (sid === undefined ? host !== "" && address.includes(host) : peer === sid),
      );
    });
  const others = members.participants.filter((sid) => !logs.some((log) => log.sid === sid));
  const { have, need, guessed } = members.supportOf(others);
  return serving.some(isOld) || (have < need && !guessed) ? [] : serving;
}

/** A LOOKING server counts as stuck after `graceMs`, or at once if there is no status response from it. */
function isStuckLooking({ sid, looking }: ServerLog, answers: readonly StatusResponse[]): boolean {
  return looking !== undefined && (lookingDurationMs(looking) >= graceMs || !areAnswering([sid], answers));
}

/** A peer is lost if it seems to be down, rather than slow to start. */
function hasLostPeers({ unreachable, heard }: ServerLog, answers: readonly StatusResponse[]): boolean {
  const gone = [...unreachable.keys()];
  return gone.some((peer) => heard.has(peer)) || !areAnswering(gone, answers);
}

function areAnswering(sids: readonly number[], answers: readonly StatusResponse[]): boolean {
  const silent = sids.filter((sid) => !answers.some((answer) => answer.sid === sid));
  return silent.length <= answers.filter(({ sid }) => sid === undefined).length;
}

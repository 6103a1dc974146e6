/** Which process gave an answer, and which of its answers holds: a terminal shows servers before a restart and after it. */
import { sidFromName } from "../../../logs/identity/id-from-name.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { StatusMode, StatusResponse } from "./status-response.ts";

/** These tell of a command, and not what a server is. */
const stateless: ReadonlySet<StatusMode> = new Set(["alive", "refused"]);

/** The answers that hold, each with the server that gave it where several run on one host. */
export function selectLatestResponses(answers: readonly StatusResponse[]): StatusResponse[] {
  const given = answers.filter(({ mode }) => mode !== "unreachable");
  const held = new Map(
    groupBy(given, ({ host }) => host)
      .flatMap((group) => toldApart(group))
      .map((answer) => [answer.evidence, answer]),
  );
  return answers.flatMap((answer, at) => {
    if (answer.mode === "leader" && isDeposed(answer, at, answers)) return [];
    if (answer.mode !== "unreachable") return held.get(answer.evidence) ?? [];
    return answers.slice(at).some((later) => isBack(answer, later)) ? [] : [answer];
  });
}

/** Whether one that followed leads later on: then there was an election, and who led before was not asked again. */
function isDeposed(answer: StatusResponse, at: number, answers: readonly StatusResponse[]): boolean {
  return answers.slice(at).some((later, further) => {
    if (later.mode !== "leader" || isOfOne(later, answer) || !isKnown(later)) return false;
    const before = answers.slice(0, at + further);
    return before.some((one) => one.mode === "follower" && isOfOne(one, later));
  });
}

function isOfOne(one: StatusResponse, other: StatusResponse): boolean {
  return one.host === other.host && one.config === other.config;
}

/** Whether its host, or the folder of its configuration, tells it from others. */
function isKnown({ host, config }: StatusResponse): boolean {
  return host !== "" || sidFromName(config, false) !== undefined;
}

/** Whether a server answers where nobody did before; other ports of it may be closed all the same. */
function isBack({ host, port }: StatusResponse, later: StatusResponse): boolean {
  return host !== "" && later.host === host && later.port === port && later.mode !== "unreachable";
}

/** Those of one host. */
function toldApart(answers: readonly StatusResponse[]): StatusResponse[] {
  const [several] = [({ config }: StatusResponse) => config, ({ port }: StatusResponse) => String(port ?? "")].filter(
    (placeOf) => new Set(answers.map(placeOf).filter(Boolean)).size > 1,
  );
  if (!several) return lastOf(answers);
  return groupBy(answers, several).flatMap((group) =>
    lastOf(group).map((answer) => ofSeveral(answer, several(answer))),
  );
}

/** Without those that a later one has overtaken, unless they may be of several machines without a name. */
function lastOf(answers: readonly StatusResponse[]): StatusResponse[] {
  if (!answers.every(isKnown)) return [...answers];
  const last = answers.findLast(({ mode }) => !stateless.has(mode));
  return answers.filter(({ mode }) => stateless.has(mode) || mode === last?.mode);
}

/** One that runs beside others on its host: by the folder of its configuration, else by its port. */
function ofSeveral(answer: StatusResponse, place: string): StatusResponse {
  const sid = sidFromName(answer.config, false);
  const host = answer.host === "" || place === "" ? answer.host : `${answer.host}:${answer.port ?? place}`;
  return { ...answer, sid, host };
}

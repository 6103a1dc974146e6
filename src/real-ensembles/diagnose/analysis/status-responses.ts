import { sidsOf } from "../../../core/lists.ts";
import type { StatusMode, StatusResponse } from "../evidence/status-responses.ts";
import { type Facts, findingFromFiles } from "../facts/facts.ts";
import type { Common, Detail, Severity } from "../model/finding.ts";

export function responsesInMode(mode: StatusMode, { answers }: Facts): StatusResponse[] {
  return answers.filter((response) => response.mode === mode);
}

export function respondingSids(responses: readonly Pick<StatusResponse, "sid">[]): number[] {
  return sidsOf(responses.flatMap(({ sid }) => (sid === undefined ? [] : [{ sid }])));
}

export function findingFromResponses<D extends Detail>(
  severity: Severity,
  responses: readonly StatusResponse[],
  detail: D,
): Common & D {
  const lines = responses.map(({ evidence }) => evidence);
  return findingFromFiles(severity, respondingSids(responses), lines, detail);
}

export function unidentifiedResponders(answers: readonly Pick<StatusResponse, "sid" | "host">[]): string[] {
  return [...new Set(answers.flatMap(({ sid, host }) => (sid === undefined && host !== undefined ? [host] : [])))];
}

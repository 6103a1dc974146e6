/** Columns and fields that are not server fields. They are ignored only if that cannot change the leader. */

import type { ErrorCode, RemarkTopic } from "../../errors/error-codes.ts";
import { quote } from "../../errors/quote-value.ts";
import { findMentionedStates, mergeStatus, parseStatusWords, type ReportedStatus } from "../model/server-states.ts";
import type { ParsedServer } from "./server-fields.ts";
import { matchColumnName } from "./table-column-names.ts";

export interface Remark {
  /** The heading of the column, or the name of the field. */
  readonly name: string;
  readonly text: string;
}

const addressName = /^(?:(?:.*\W)?(?:name|host|hostname|ip|address|port)|名称|名稱|主机|主機|端口)$/i;
const notesName = /^(?:comments?|notes?|remarks?|description|备注|備註|说明|說明)$/i;
const outcomeName =
  /result|outcome|after|final|expect|winner|elected|becomes|answer|\bnew\b|结果|結果|最终|最終|[预預]期|答案|[当當][选選]|[新后後]/i;

export function isRemarkName(name: string): boolean {
  return addressName.test(name) || notesName.test(name);
}

/** Notes, and a second column of states next to `role`, are read if they have only status words. */
function parseRemark({ name, text }: Remark): ReportedStatus | undefined {
  const isStatusName = notesName.test(name) || (matchColumnName(name)?.column === "role" && !outcomeName.test(name));
  return isStatusName ? parseStatusWords(text) : undefined;
}

/** False for a note that has only a voter's role, which the ordinary election does not need. */
export function isRemarkUsed(remark: Remark): boolean {
  const status = parseRemark(remark);
  if (!status) return false;
  return !notesName.test(remark.name) || status.isDown !== undefined || status.role === "observer";
}

/**
 * Adds what the remarks say to the servers' states. Reports a remark that says something new, but cannot be read.
 * @param remarks those of each server
 */
export function applyRemarks<One extends Remark>(
  servers: readonly ParsedServer[],
  remarks: readonly (readonly One[])[],
  hasLeaderElsewhere: boolean,
  report: (remark: One, fault: ErrorCode) => void,
): ParsedServer[] {
  // Next to a known leader, "leader" in a remark names the winner of the next election.
  const hasLeader = hasLeaderElsewhere || servers.some(({ status }) => status.role === "leader");
  // So does "leader" in a note, unless the remarks also say who is down.
  const hasDownRemark = remarks.flat().some((remark) => parseRemark(remark)?.isDown);
  return servers.map(({ server, status: given }, at) => {
    let status = given;
    const own = remarks[at] ?? [];
    for (const remark of own) {
      const { role, ...others } = parseRemark(remark) ?? {};
      const namesWinner = hasLeader || (notesName.test(remark.name) && !hasDownRemark);
      const keepsRole = role === "observer" || (role === "leader" && !namesWinner);
      status = mergeStatus(status, { ...others, ...(keepsRole && { role }) });
    }
    const isKnown = { down: status.isDown, observer: status.role === "observer", leader: hasLeader };
    for (const remark of own) {
      for (const state of findUnreadStates(remark)) {
        if (!isKnown[state]) report(remark, ["unclearRemark", quote(remark.text), state, Number(server["sid"])]);
      }
    }
    return { server, status };
  });
}

function findUnreadStates(remark: Remark): readonly RemarkTopic[] {
  const { name, text } = remark;
  const isAddress = addressName.test(name) || matchColumnName(name)?.column === "sid";
  if (parseRemark(remark) || (isAddress && /^[\w.:-]+$/.test(text))) return [];
  const states = findMentionedStates(text);
  return outcomeName.test(name) ? states.filter((state) => state !== "leader") : states;
}

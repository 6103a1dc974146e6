/** Columns and fields that are no server fields. They are ignored only if that cannot change the leader. */

import { mergeStatus, parseStatusWords, type ReportedStatus } from "../model/server-states.ts";
import type { ParsedServer } from "./server-fields.ts";
import { matchColumnName } from "./table-column-names.ts";

export interface Remark {
  /** Of the column or field. */
  readonly name: string;
  readonly text: string;
}

const addressName = /^(?:(?:.*\W)?(?:name|host|hostname|ip|address|port)|名称|名稱|主机|主機|端口)$/i;
const notesName = /^(?:comments?|notes?|remarks?|description|备注|備註|说明|說明)$/i;
const outcomeName =
  /result|outcome|after|final|expect|winner|answer|\bnew\b|结果|結果|最终|最終|[预預]期|答案|[当當][选選]|[新后後]/i;

export function isRemarkName(name: string): boolean {
  return addressName.test(name) || notesName.test(name);
}

/** Notes, and a second column of states next to `role`, are read if they have only status words. */
export function parseRemark({ name, text }: Remark): ReportedStatus | undefined {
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
  reportUnclear: (remark: One) => void,
): ParsedServer[] {
  // Next to a known leader, "leader" in a remark names the winner of the next election.
  const hasLeader = hasLeaderElsewhere || servers.some(({ status }) => status.role === "leader");
  // So does "leader" in a note, unless a server is down.
  const hasFailure =
    servers.some(({ status }) => status.isDown) || remarks.flat().some((remark) => parseRemark(remark)?.isDown);
  return servers.map((server, at) => {
    let { status } = server;
    const own = remarks[at] ?? [];
    for (const remark of own) {
      const { role, ...others } = parseRemark(remark) ?? {};
      const namesWinner = hasLeader || (notesName.test(remark.name) && !hasFailure);
      const keepsRole = role === "observer" || (role === "leader" && !namesWinner);
      status = mergeStatus(status, { ...others, ...(keepsRole && { role }) });
    }
    for (const remark of own) if (!parseRemark(remark) && saysMore(remark, status, hasLeader)) reportUnclear(remark);
    return { ...server, status };
  });
}

export const mentionsFailure =
  /(?<![a-z])(?:(?:shut ?)?down|dead|die[sd]|killed|crash(?:e[sd])?|fail(?:s|ed|ure)?|stopped|offline|unreachable|isolated|partitioned|paused|not (?:running|started|up|alive))(?![a-z])|宕|[当當停关關][机機]|故障|崩[溃潰]|[挂掛][了掉]|[离離下掉][线線]|停止|失[联聯效]|隔[离離]|[断斷][网網开開]|未[启啟][动動]/i;
const mentionsObserver = /observ(?:er|ing)|non-?voting|[观觀]察者/i;
const mentionsCurrentLeader = /(?:\bcurrent|[当當]前|[现現]任)\s*(?:leader|[领領][导導])/i;

/** Phrases that have such a word, but do not say that the server is down or observes. */
const harmlessPhrases = [
  /\b(?:not|no|never)\s+(?:an?\s+|been\s+)?(?:down|dead|die[sd]|crash\w*|fail\w*|stopped|offline|observ\w+)/gi,
  /(?:未|[没沒]有?|[无無]|不是?|非)(?:宕[机機]|[当當][机機]|故障|崩[溃潰]|[观觀]察者)/g,
  /\bdown(?:\s+|-)the\b|\bfail(?:ure)?[ -](?:domain|zone|over)|\bafter (?:an? |the )?(?:crash|failure)/gi,
  /故障(?:域|[转轉]移)/g,
];

function withoutHarmlessPhrases(text: string): string {
  return harmlessPhrases.reduce((rest, phrase) => rest.replace(phrase, " "), text);
}

function saysMore({ name, text }: Remark, status: ReportedStatus, hasLeader: boolean): boolean {
  const isAddress = addressName.test(name) || matchColumnName(name)?.column === "sid";
  if (isAddress && /^[\w.:-]+$/.test(text)) return false;
  const words = withoutHarmlessPhrases(text);
  if (!status.isDown && mentionsFailure.test(words)) return true;
  if (status.role !== "observer" && mentionsObserver.test(words)) return true;
  if (hasLeader) return false;
  return mentionsCurrentLeader.test(text) || (parseStatusWords(text)?.role === "leader" && !outcomeName.test(name));
}

/** These end the heading, because "active connections" and "available memory" describe no event. */
const eventName =
  /(?:\b(?:order|reachable|connected|health|active|available|wiped?|members)|^(?:network )?partition|^restart(?:ed)?)\W*$|[顺順]序|分[区區]|健康|可用$|重[启啟]$|[连連]通|是否[启啟][动動]/i;
const epochName = /epoch|[纪紀]元|任期|[周週]期|^(?:[轮輪]次|round|era|generation)$/i;

/** Whether an unknown column's heading, such as "start order" or "failed at", says that its cells matter. */
export function mayChangeLeader(heading: string, hasEpochs: boolean): boolean {
  const words = withoutHarmlessPhrases(heading.replace(/(?<=[a-z])(?=[A-Z])|[_-]/g, " "));
  if (isRemarkName(heading)) return false;
  return eventName.test(words) || mentionsFailure.test(words) || (!hasEpochs && epochName.test(words));
}

import type { Io } from "../../app/files/io.ts";
import { findIgnoredFields, findProtocolSettings } from "../../app/protocols/scenarios.ts";
import { quote } from "../../errors/quote.ts";
import type { NoticeMessages } from "../../locales/en/notices.ts";
import { noticeMessagesOf } from "../../locales/index.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Description } from "../../scenario/model/description.ts";
import { findScenarioNotices, type ScenarioNotice } from "../../scenario/warnings/index.ts";
import { formatShellCommand } from "../../text/shell-quote.ts";
import type { Gap } from "../../trace/read/missing-lines.ts";
import { shortZxid } from "../../zxid.ts";
import { resolveLanguage } from "../options/language.ts";
import type { SetOptions } from "../options/protocol-options.ts";

function notesOf(lang: SetOptions["lang"], io: Io) {
  const words = noticeMessagesOf(resolveLanguage(lang, io.env));
  return { words, note: (text: string) => io.notes.write(`zk-elect: ${text}\n`) };
}

/**
 * Says on standard error what is taken for granted where a description leaves it open, or can be read in two ways.
 *
 * @param description what the cluster was made from
 */
export function printAssumptionNotices(description: Description, cluster: Cluster, { lang }: SetOptions, io: Io): void {
  const { words, note } = notesOf(lang, io);
  for (const notice of findScenarioNotices(description, cluster)) note(formatScenarioNotice(notice, words));
}

function formatScenarioNotice(notice: ScenarioNotice, messages: NoticeMessages): string {
  switch (notice.kind) {
    case "read-as":
      return messages.toldAs(notice.args[0] === "simulate" ? formatShellCommand(notice.args) : notice.args.join(" "));
    case "assumed-vote-order":
      return messages.votesAs(notice.vote, notice.order);
    case "unsimulated-settings":
      return messages.unsimulated(notice.names);
    case "unread-fields":
      return messages.unread(notice.names.map(quote));
    case "renamed-servers":
      return messages.lettered(
        notice.servers.map(({ name }) => name),
        notice.servers.map(({ sid }) => sid),
      );
    case "assumed-zxids":
      return messages.assumedZxid(notice.sids, shortZxid(notice.zxid));
    case "single-voter-with-observers":
      return messages.observersAlone(notice.sid);
    case "followers-ahead":
      return messages.aheadOfLeader(notice.sids, notice.leader, notice.by);
    case "missing-servers":
      return messages.leftOut(notice.sids, notice.of);
    case "missing-hex-prefix":
      return messages.bareHex(notice.zxid);
    case "redundant-start":
      return messages.startsTogether(notice.sids);
    case "pod-order":
      return messages.pods[notice.order](notice.sids);
    case "servers-not-started":
      return messages.off(notice.sids);
    case "external-servers":
      return messages.elsewhere(notice.sids, notice.local);
    case "sids-as-epochs":
      return messages.sidsAsEpochs(notice.first, notice.counters);
  }
}

/** Says on standard error that lines are missing between others of a trace. */
export function printMissingLinesNotice(gap: Gap, { lang }: Pick<SetOptions, "lang">, io: Io): void {
  const { words, note } = notesOf(lang, io);
  note("sid" in gap ? words.gap(gap.sid, gap.place) : words.votesMissing(gap.votes, gap.of));
}

/**
 * Says on standard error for what of a description, and of `--set`, the protocols that run it have no use: a line for
 * those to which the same is nothing.
 */
export function printIgnoredFieldNotices(
  { data, implied = [] }: Description,
  protocols: readonly string[],
  { set = [], lang }: SetOptions,
  io: Io,
): void {
  const { words, note } = notesOf(lang, io);
  const lines = new Map<string, { readonly names: string[]; readonly ignored: readonly string[] }>();
  for (const protocol of protocols) {
    const ignored = findIgnoredFields(data, protocol).filter((name) => !implied.includes(name));
    const key = [...ignored].sort().join();
    const line = lines.get(key) ?? { names: [], ignored };
    line.names.push(protocol);
    lines.set(key, line);
  }
  const others = findProtocolSettings(set).filter(({ protocol }) => !protocols.includes(protocol));
  const nobodys = { names: protocols, ignored: [...new Set(others.map(({ name }) => name))] };
  for (const { names, ignored } of [...lines.values(), nobodys]) {
    if (ignored.length > 0) note(words.ignored(names, ignored));
  }
}

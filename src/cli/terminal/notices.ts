import type { Io } from "../../app/files/io.ts";
import { findIgnoredFields, findProtocolSettings } from "../../app/protocols/scenarios.ts";
import { quote } from "../../errors/quote.ts";
import { noticeMessagesOf } from "../../locales/index.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Description } from "../../scenario/model/description.ts";
import { findAssumedZxids } from "../../scenario/normalize/default-zxids.ts";
import { findFollowersAhead } from "../../scenario/warnings/follower-ahead.ts";
import { findMissingHexPrefix } from "../../scenario/warnings/missing-hex-prefix.ts";
import { findMissingServers } from "../../scenario/warnings/missing-servers.ts";
import { findRedundantStart } from "../../scenario/warnings/redundant-start.ts";
import { detectSidsAsEpochs } from "../../scenario/warnings/sid-as-epoch.ts";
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
  const { data, unsimulated = [], unread = [], lettered = [], toldAs, votesAs } = description;
  const { words, note } = notesOf(lang, io);
  if (toldAs) note(words.toldAs(toldAs[0] === "simulate" ? formatShellCommand(toldAs) : toldAs.join(" ")));
  if (votesAs) note(words.votesAs(votesAs.vote, votesAs.order));
  if (unsimulated.length > 0) note(words.unsimulated(unsimulated));
  if (unread.length > 0) note(words.unread(unread.map(quote)));
  if (lettered.length > 0) {
    note(
      words.lettered(
        lettered.map(({ name }) => name),
        lettered.map(({ sid }) => sid),
      ),
    );
  }
  const assumed = findAssumedZxids(data, cluster);
  if (assumed) note(words.assumedZxid(assumed.sids, shortZxid(assumed.zxid)));
  const [first, second] = cluster.servers.filter(({ role }) => role === "participant");
  const isZooKeeper = cluster.protocol === undefined;
  if (isZooKeeper && first && !second && cluster.servers.length > 1) {
    note(words.observersAlone(first.sid));
  }
  const ahead = isZooKeeper ? findFollowersAhead(cluster) : undefined;
  if (ahead) note(words.aheadOfLeader(ahead.sids, ahead.leader, ahead.by));
  const table = findMissingServers(description, cluster);
  if (table) note(words.leftOut(table.sids, table.of));
  const bare = findMissingHexPrefix(data);
  if (bare !== undefined) note(words.bareHex(bare));
  const together = findRedundantStart(description, cluster);
  if (together) note(words.startsTogether(together));
  const { off = [], elsewhere = [] } = description;
  const sids = cluster.servers.map(({ sid }) => sid);
  if (description.pods) note(words.pods[description.pods](sids.filter((sid) => !off.includes(sid))));
  if (off.length > 0) note(words.off(off));
  if (elsewhere.length > 0) {
    const here = sids.filter((sid) => !elsewhere.includes(sid));
    note(words.elsewhere(elsewhere, here));
  }
  const pairs = detectSidsAsEpochs(data);
  if (pairs) note(words.sidsAsEpochs(pairs.first, pairs.counters));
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

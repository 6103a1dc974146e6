import { InputError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote-value.ts";
import { rowFromCells } from "../../formats/tables.ts";
import type { Description } from "../../scenario/model/description.ts";
import { findLetteredServers } from "../../scenario/model/server-names.ts";
import {
  detectTupleOrder,
  headingPattern,
  parseTupleHeading,
  parseVoteTuple,
  recordAssumedOrder,
  tupleOrderErrorCode,
  votePattern,
} from "../../scenario/parse-values/vote-tuples.ts";
import { positionAt } from "../../text/line-and-column.ts";
import { tableToDescription } from "./read-table.ts";
import { blank, findUnlistedMark, harmlessWords } from "./vote-marks.ts";

/** In characters. Real lists are much shorter. */
export const maxVoteListLength = 10_000;

/**
 * Reads votes such as `(1, 8) (2, 9)`, each as one server. Returns undefined if there are fewer than two, or if the
 * text says more, such as "S2 crashes". If only a mark is in the way, returns an error for the case that no other reader
 * takes the text.
 * @param isInStory sentences around the list tell facts, so an unknown word before the votes may be the next event
 */
export function readVoteList(text: string, file: string, isInStory = false): Description | InputError | undefined {
  if (text.length > maxVoteListLength) {
    const hasOnlyVotes = text.search(votePattern) !== -1 && !/[\p{L}\d]/u.test(text.replace(votePattern, ""));
    if (hasOnlyVotes) throw new InputError([{ file, fault: ["longVoteList", maxVoteListLength] }]);
    return undefined;
  }
  const plain = text.normalize("NFKC");
  const written = [...plain.matchAll(votePattern)].map(({ 0: vote, index }) => ({
    numbers: parseVoteTuple(vote) ?? [],
    at: index,
  }));
  // A pasted list may show the same vote in several rounds.
  const votes = written.filter(
    ({ numbers }, at) => written.findIndex((other) => other.numbers.join() === numbers.join()) === at,
  );
  const [first] = votes;
  if (!first || votes.length < 2) return undefined;
  const around = maskVotes(plain);
  const heading = parseTupleHeading(plain);
  const order = detectTupleOrder(
    votes.map(({ numbers }) => numbers),
    undefined,
    heading,
  );
  if (!order) {
    if (/[\p{L}\d]/u.test(around)) return undefined;
    const fault = tupleOrderErrorCode(`(${first.numbers.join(", ")})`);
    throw new InputError([{ file, ...positionAt(plain, first.at), fault }]);
  }
  const sids = votes.map(({ numbers }) => numbers[order.indexOf("sid")] ?? "");
  if (hasOtherInformation(around, sids, isInStory)) return undefined;
  const markAt = findUnlistedMark(around);
  if (markAt !== -1) {
    const [mark = ""] = /~~|<s>|./isu.exec(plain.slice(markAt)) ?? [];
    return new InputError([{ file, ...positionAt(plain, markAt), fault: ["markedVote", quote(mark)] }]);
  }
  const rows = votes.map(({ numbers, at }) => rowFromCells(plain, at, numbers));
  const description = tableToDescription({ header: rowFromCells(plain, first.at, order), rows }, file);
  return heading ? description : recordAssumedOrder(description, first.numbers, order);
}

/** Writes `\0` over the votes, and spaces over their headings and labels. */
function maskVotes(plain: string): string {
  const masked = plain.replace(votePattern, (vote) => "\0".repeat(vote.length));
  // In `(3, 9) (crashed, †)`, the second bracket only looks like a heading.
  const isRemark = (bracket: string, at: number) =>
    /\0 ?$/.test(masked.slice(at - 2, at)) && !parseTupleHeading(bracket);
  return masked
    .replace(headingPattern, (bracket, _, at: number) => (isRemark(bracket, at) ? bracket : blank(bracket)))
    .replace(outcome, blank);
}

/** Diagrams in articles put a label such as `(elected)` next to a vote. */
const outcome =
  /[[(]\s*(?:(?:not |un)?elected|(?:new |the )?leader|winner|wins|loses|lost|[未没]?(?:被?选中|当选)(?:为?新?的?\s*(?:leader|领导者))?|落选|胜出)\s*[\])]/giu;

const introduction =
  /\b(?:the|their|they|these|first|initial|remaining|votes|ballots?|cast|send|are|were|is|as|follows)\b|[它他]们|初始|分别|如下|[的为是]/gi;

const voter =
  /(?<![\p{L}\d])(?:server|node|s|服务器|节点)\s*(\d+)(?=\s*(?:votes?|voted|的?投票|投给?)(?![\p{L}\d]))/giu;

/** `around` is the input without the votes. */
function hasOtherInformation(around: string, sids: readonly string[], isInStory: boolean): boolean {
  const counted = /(\d+)(\s*(?:[台个個]|servers?\b|nodes?\b|votes?\b))?/gi;
  // "Server 1" in `Server 1 votes (1, 8)` only repeats a sid.
  const unnamed = around.replace(voter, (all, sid: string) => (sids.includes(sid) ? " " : all));
  const others = countWordsToDigits(unnamed).replace(counted, (all, number: string, of?: string) =>
    (of === undefined ? sids.includes(number) : Number(number) === sids.length) ? " " : all,
  );
  const judged = isInStory ? others.replace(introduction, " ") : others.slice(others.indexOf("\0"));
  // In `A (7, 1)`, the A identifies the server, so it would be wrong to assume that 7 is the sid.
  return (
    significantWords.some((pattern) => pattern.test(others)) ||
    /\p{L}{2}/u.test(judged.replace(harmlessWords, " ")) ||
    findLetteredServers(around.split(/[^\p{L}\d]+/u)).length > 0
  );
}

const counts = ["一二三四五六七八九", "one two three four five six seven eight nine ten".split(" ")] as const;

/** `三台` or `three servers` get digits. */
function countWordsToDigits(text: string): string {
  return text
    .replace(/[两兩](?=\s*[台个個])/g, " 2 ")
    .replace(/[二三四五六七八九](?=\s*[台个個])/g, (word) => ` ${counts[0].indexOf(word) + 1} `)
    .replace(/\b[a-z]+(?=[\s-](?:zookeeper |zk )?(?:servers?|nodes?|machines?|votes?)\b)/gi, (word) => {
      const at = counts[1].indexOf(word.toLowerCase());
      return at === -1 ? word : String(at + 1);
    });
}

/** Prefixes of English words that could affect an election. */
const prefixes =
  `lead follow observ learner non-?vot fail crash down dead dies? dying kill stop shut paus froz freez hang hung lost lose
  losing miss leav unreach isolat partition split link network connect cut switch restart recover return rejoin start boot join
  remov replac wip weight group epoch zxid transaction txn writ commit late behind ahead cent(?:er|re) region rack zone same equal
  except`.split(/\s+/);
const words =
  "term terms left back log logs new old other others rest all each every half but no not never none add site sites";
const significantEnglish = new RegExp(
  String.raw`\b(?:${prefixes.join("|")}|(?:${words.replaceAll(" ", "|")})\b)|n't`,
  "i",
);
const significantChinese =
  /[领領]导|[领領]導|主节点|主節點|leader|follower|observer|learner|epoch|zxid|[跟追][随隨]|[观觀]察|故障|宕|[当當]机|挂|掛|崩|死|停|[断斷]|失|[离離]|分[区區]|[网網]|机房|機房|重[启啟]|恢[复復]|[启啟][动動]|加入|新|旧|移除|[权權]重|分[组組]|[纪紀]元|任期|事[务務]|[写寫]|落后|落後|其[他它余餘]|[都均各每除不没沒未]/i;

/** An importer must not skip a text with these, or it could simulate the wrong scenario. */
const significantWords = [/\d/, significantEnglish, significantChinese];

import { InputError } from "../../../errors/input-error.ts";
import { rowFromCells } from "../../../formats/text-table-rows.ts";
import { positionAt } from "../../../text/line-and-column.ts";
import type { Description } from "../../model/description.ts";
import { findLetteredServers } from "../../model/server-names.ts";
import {
  detectTupleOrder,
  headingPattern,
  parseTupleHeading,
  parseVoteTuple,
  recordAssumedOrder,
  tupleOrderErrorCode,
  votePattern,
} from "../../parse-values/parse-vote-tuples.ts";
import { tableToDescription } from "../table/rows-to-servers.ts";
import { countWordsToDigits, hasSignificantWords } from "./keywords.ts";

/** In characters. Real lists are much shorter. */
export const maxLength = 10_000;

/**
 * Reads votes such as `(1, 8) (2, 9)`, each as one server. Returns undefined if there are fewer than two, or if the
 * text says more, such as "S2 crashes".
 */
export function readVoteList(text: string, file: string): Description | undefined {
  if (text.length > maxLength) {
    const hasOnlyVotes = text.search(votePattern) !== -1 && !/[\p{L}\d]/u.test(text.replace(votePattern, ""));
    if (hasOnlyVotes) throw new InputError([{ file, fault: ["longVoteList", maxLength] }]);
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
  const around = plain.replace(votePattern, "\0").replace(headingPattern, " ").replace(outcome, " ");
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
  if (hasOtherInformation(around, sids)) return undefined;
  const rows = votes.map(({ numbers, at }) => rowFromCells(plain, at, numbers));
  const description = tableToDescription({ header: rowFromCells(plain, first.at, order), rows }, file);
  return heading ? description : recordAssumedOrder(description, first.numbers, order);
}

/** Diagrams in articles put a label such as `(elected)` next to a vote. */
const outcome =
  /[[(]\s*(?:(?:not |un)?elected|(?:new |the )?leader|winner|wins|loses|lost|[未没]?(?:被?选中|当选)(?:为?新?的?\s*(?:leader|领导者))?|落选|胜出)\s*[\])]/giu;

const harmlessWords =
  /(?:server|node|zk|sid|myid|votes?|voted|for|and|or|round|服务器|伺服器|节点|節點|机器|機器|投票|投给|选票|選票|第?[一二三四]?[次轮輪]|还是|[和与或])/gi;

const voter =
  /(?<![\p{L}\d])(?:server|node|s|服务器|节点)\s*(\d+)(?=\s*(?:votes?|voted|的?投票|投给?)(?![\p{L}\d]))/giu;

/** `around` is the input without the votes. */
function hasOtherInformation(around: string, sids: readonly string[]): boolean {
  const counted = /(\d+)(\s*(?:[台个個]|servers?\b|nodes?\b|votes?\b))?/gi;
  // "Server 1" in `Server 1 votes (1, 8)` only repeats a sid.
  const unnamed = around.replace(voter, (all, sid: string) => (sids.includes(sid) ? " " : all));
  const others = countWordsToDigits(unnamed).replace(counted, (all, number: string, of?: string) =>
    (of === undefined ? sids.includes(number) : Number(number) === sids.length) ? " " : all,
  );
  const afterFirstVote = others.slice(others.indexOf("\0")).replace(harmlessWords, " ");
  // In `A (7, 1)`, the A identifies the server, so it would be wrong to assume that 7 is the sid.
  return (
    hasSignificantWords(others) ||
    /\p{L}{2}/u.test(afterFirstVote) ||
    findLetteredServers(around.split(/[^\p{L}\d]+/u)).length > 0
  );
}

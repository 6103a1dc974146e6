/** A what-if on the state in which the servers started: "4.zxid=8", or "What if S1 had a higher epoch?". */
import type { Language } from "../../core/messages/languages.ts";
import type { Server } from "../../core/scenario/model/cluster.ts";
import { parseTypedZxid } from "../../core/scenario/parse-values/cell-values.ts";
import { compareZxids, counterOf, parseZxid, shortZxid } from "../../core/zxid.ts";
import { splitIntoWords } from "../../teaching/rules-and-glossary/faq/vocabulary.ts";
import { findServers, hasCondition, isQuestion } from "./typed-questions.ts";

/** The syntax of `--what-if`: `4.zxid=8`, `5.up` or `start=1,2+3`. `parseChanges` judges the field and the value. */
const typedChange = /\bS?\d+ ?\.(?:[a-z]+ ?= ?(?:-?\w+(?:[:.]\w+)*)?|(?:up|down)\b(?! [a-z]))|\bstart ?= ?[\d+,]*\d/gi;

/** The meanings of the words that may stand around a change: "what would happen if …?". */
const framingMeanings = ["what", "handles", "filler", "and"];

export interface TypedChanges {
  /** For `--what-if`. */
  readonly text: string;
  /** False if the line says more, which the changes may not cover. */
  readonly isWholeLine: boolean;
}

export function findTypedChanges(labelled: string, language: Language): TypedChanges | undefined {
  const changes = labelled.match(typedChange);
  if (!changes) return undefined;
  const otherWords = splitIntoWords(labelled.replace(typedChange, " "), language);
  const isWholeLine = otherWords.every(({ meanings }) => framingMeanings.some((one) => meanings.has(one)));
  return { text: changes.map((change) => change.replace(/^S(?=\d)| /gi, "")).join(" "), isWholeLine };
}

export interface StartChange {
  readonly sid: number;
  readonly field: "zxid" | "epoch";
  /** As `--what-if` takes it. */
  readonly value: string;
}

/** Such as 9, 1:2 and 0x100000002, but not the 4 in S4. */
const numberInText = /\b(?:0x[\da-f]+|\d+(?::\d+)?)\b/gi;

const maxValues = 2;

/**
 * The changes that a question in words may mean. It must name a server, and its zxid or epoch. Without a number in the
 * question, the value is one above those of all servers, or one below.
 */
export function guessChanges(labelled: string, servers: readonly Server[], language: Language): StartChange[] {
  const [sid] = findServers(labelled);
  const server = servers.find((one) => one.sid === sid);
  const meanings = new Set(splitIntoWords(labelled, language).flatMap((word) => [...word.meanings]));
  const field = findField(meanings);
  if (!server || !field) return [];

  const numbers = labelled.match(numberInText) ?? [];
  const isStatement = numbers.length > 0 && !isQuestion(labelled);
  if (!hasCondition(labelled) && !isStatement) return [];

  const given = numbers.map((text) => parseZxid(parseTypedZxid(text))).filter((value) => typeof value === "bigint");
  const known = servers.map((one) => BigInt(one[field]));
  const values = numbers.length > 0 ? given : listValuesBeyond(known, meanings);
  // "Zxid 9 instead of 7" has the old value too.
  const changed = values.filter((value) => value !== BigInt(server[field]));
  return changed.slice(0, maxValues).map((value) => ({ sid: server.sid, field, value: shortZxid(value) }));
}

function findField(meanings: ReadonlySet<string>): StartChange["field"] | undefined {
  if (meanings.has("zxid")) return "zxid";
  if (["epoch", "peerEpoch", "currentEpoch"].some((name) => meanings.has(name))) return "epoch";
  // "Newer data" is a higher zxid.
  return meanings.has("data") && (meanings.has("most") || meanings.has("least")) ? "zxid" : undefined;
}

/** Both directions, unless the question gives one. */
function listValuesBeyond(known: readonly bigint[], meanings: ReadonlySet<string>): bigint[] {
  const sorted = known.toSorted(compareZxids);
  const lowest = sorted[0] ?? 0n;
  const above = (sorted.at(-1) ?? 0n) + 1n;
  // Nothing is just below 0 or 1:0.
  const below = counterOf(lowest) === 0 ? 0n : lowest - 1n;
  if (meanings.has("most") === meanings.has("least")) return [above, below];
  return [meanings.has("most") ? above : below];
}

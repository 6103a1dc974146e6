/** A what-if on the state in which the servers started: "4.zxid=8", or "What if S1 had a higher epoch?". */
import type { Language } from "../../core/messages/languages.ts";
import type { Server } from "../../core/scenario/model/cluster.ts";
import { parseTypedZxid } from "../../core/scenario/parse-values/cell-values.ts";
import { compareZxids, counterOf, parseZxid, shortZxid } from "../../core/zxid.ts";
import { splitIntoWords } from "../../teaching/rules-and-glossary/faq/vocabulary.ts";
import { findServers, hasCondition, isQuestion } from "./typed-questions.ts";

/** The syntax of `--what-if`: `4.zxid=8`, `5.up` or `start=1,2+3`. `parseChanges` judges the field and the value. */
const typedChange = /\bS?\d+ ?\.(?:[a-z]+ ?= ?(?:-?\w+(?:[:.]\w+)*)?|(?:up|down)\b(?! [a-z]))|\bstart ?= ?[\d+,]*\d/gi;

/** The meanings of the words that may precede or follow a change: "what would happen if …?". */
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

/** The change that a question in words means. It must name a server, its zxid or epoch, and one value or direction. */
export function guessChange(labelled: string, servers: readonly Server[], language: Language): StartChange | undefined {
  const [sid, otherSid] = findServers(labelled);
  const server = servers.find((one) => one.sid === sid);
  const meanings = new Set(splitIntoWords(labelled, language).flatMap((word) => [...word.meanings]));
  const field = findField(meanings);
  if (!server || !field) return undefined;

  const numbers = labelled.match(numberInText) ?? [];
  const isStatement = numbers.length > 0 && !isQuestion(labelled);
  if (!hasCondition(labelled) && !isStatement) return undefined;
  // A number may belong to the other server.
  if (numbers.length > 0 && otherSid !== undefined) return undefined;

  const given = numbers.map((text) => parseZxid(parseTypedZxid(text)));
  const known = servers.map((one) => BigInt(one[field]));
  const values = numbers.length > 0 ? given : [findValueBeyond(known, meanings)];
  // "Zxid 9 instead of 7" has the old value too.
  const value = values.find((one) => one !== BigInt(server[field]));
  return typeof value === "bigint" ? { sid: server.sid, field, value: shortZxid(value) } : undefined;
}

function findField(meanings: ReadonlySet<string>): StartChange["field"] | undefined {
  if (meanings.has("zxid")) return "zxid";
  if (["epoch", "peerEpoch", "currentEpoch"].some((name) => meanings.has(name))) return "epoch";
  // "Newer data" is a higher zxid.
  return meanings.has("data") && (meanings.has("most") || meanings.has("least")) ? "zxid" : undefined;
}

/** One above the values of all servers for "higher", and one below for "lower". */
function findValueBeyond(known: readonly bigint[], meanings: ReadonlySet<string>): bigint | undefined {
  if (meanings.has("most") === meanings.has("least")) return undefined;
  const sorted = known.toSorted(compareZxids);
  if (meanings.has("most")) return (sorted.at(-1) ?? 0n) + 1n;
  const lowest = sorted[0] ?? 0n;
  // Nothing is just below 0 or 1:0.
  return counterOf(lowest) === 0 ? 0n : lowest - 1n;
}

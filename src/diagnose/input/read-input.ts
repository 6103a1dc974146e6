/** What a file given to a diagnosis is: a log, or something that stands beside one. */

import { looksLikeCompose, readCompose } from "../../deployment/compose.ts";
import { parseDockerRunCommands } from "../../deployment/docker-run.ts";
import { parseEnvDumps } from "../../deployment/env-dump.ts";
import { findEnvFileNames } from "../../deployment/env-files.ts";
import { readManifest } from "../../deployment/kubernetes-servers.ts";
import { readWorkloads } from "../../deployment/kubernetes-workloads.ts";
import { shortenLongRuns } from "../../logs/model/long-runs.ts";
import { stripMarkupFromText } from "../../logs/repair/strip-markup.ts";
import { detectUtf16 } from "../../text/encoding.ts";
import { isMyidFile } from "../evidence/config/myid.ts";
import { findUnrenderedPlaceholder, type UnrenderedPlaceholder } from "../evidence/config/unrendered-templates.ts";
import { isConfigName, looksLikeConfig } from "../evidence/config/zoo-cfg.ts";
import { parseDataFileName } from "../evidence/data-dir/data-files.ts";
import { isEpochFile } from "../evidence/data-dir/epoch-files.ts";
import { findEmptyTransactionLogs } from "../evidence/data-dir/ls-listing.ts";
import { blankOutLogLines } from "../evidence/document/document.ts";
import { findEmbeddedFiles, hasMultipleConfigs, hasSurroundingText } from "../evidence/document/embedded-files.ts";
import { readHostObservations, readObservations } from "../evidence/readers.ts";
import { hasStatusResponses, looksLikeStatusOutput } from "../evidence/status/four-letter-words.ts";
import type { Collector } from "./collector.ts";

/** How a file that is no log, or a part of one, is added to what is known of an ensemble. */
export interface InputAdder {
  (diagnoser: Collector): void;
  /** A variable that nothing here sets, and without which there is nothing to add. */
  readonly unfilled?: string;
  /** Of a configuration that no server can read as it is: there is nothing to add either. */
  readonly template?: UnrenderedPlaceholder;
}

/** Gives the text of a file beside another one; undefined where there is none. */
export type SiblingFileReader = (name: string) => Promise<string | undefined>;

/** A file as it begins, and all of it. */
export interface FileHead {
  readonly head: string;
  readonly rest: AsyncIterable<Uint8Array>;
  /** Lets go of a file of which no more is wanted. */
  readonly close: () => Promise<unknown>;
}

/** What Confluent's chart is told of its servers. */
const isChart = /^cp-zookeeper *:\s*(?:#.*)?\n(?: .*\n|\s*\n)*? +servers *: *\d/m;

/** How to add a file that is no log; undefined where it is one. */
export async function createInputAdder(
  file: string,
  { head, rest }: FileHead,
  near: SiblingFileReader,
): Promise<InputAdder | undefined> {
  const adderWith = async (add: (diagnoser: Collector, text: string) => void) => {
    const text = await decodeAllText(rest);
    return (diagnoser: Collector) => add(diagnoser, text);
  };
  if (isMyidFile(file)) return adderWith((diagnoser, text) => diagnoser.given.addMyid(file, text));
  if (isEpochFile(file)) return adderWith((diagnoser, text) => diagnoser.given.addEpoch(file, text));
  const data = head === "" ? parseDataFileName(file, true) : undefined;
  if (data) return (diagnoser) => diagnoser.given.addDataFile(data);
  // A setting that a zoo.cfg has twice is a mistake in it.
  if (hasSurroundingText(head) || (!/\.(?:cfg|conf|properties)$/.test(file) && hasMultipleConfigs(head)))
    return undefined;
  if (looksLikeStatusOutput(head)) {
    // A terminal may have shown more than answers.
    const parts = await findEmbeddedInputs(file, await decodeAllText(rest));
    return (diagnoser) => {
      for (const add of parts) add(diagnoser);
    };
  }
  if (looksLikeCompose(head) && (await readCompose(head)).length > 0) {
    const text = await decodeAllText(rest);
    const files = new Map<string, string>();
    for (const name of findEnvFileNames(text).slice(0, mostNear)) {
      const found = await near(name);
      if (found !== undefined) files.set(name, found);
    }
    const servers = await readCompose(text, files);
    const add = (diagnoser: Collector) => diagnoser.given.addContainers(file, text, servers);
    const [, unfilled] = /SERVERS["']?\s*[=:]\s*["']?\$\{?(\w+)/.exec(text) ?? [];
    return unfilled === undefined ? add : Object.assign(add, { unfilled });
  }
  if (looksLikeConfig(head) || isChart.test(head) || (head.trim() === "" && isConfigName(file))) {
    const text = await decodeAllText(rest);
    const template = findUnrenderedPlaceholder(text);
    if (template) return Object.assign(() => {}, { template });
    const parts = [(diagnoser: Collector) => diagnoser.given.addConfig(file, text), ...(await objectsOf(file, text))];
    return (diagnoser) => {
      for (const add of parts) add(diagnoser);
    };
  }
  return undefined;
}

/** More files with variables no docker-compose file has. */
const mostNear = 20;

/** How to add the pods and Services of a Kubernetes manifest; what Helm makes of its values stands there, too. */
async function objectsOf(file: string, text: string): Promise<InputAdder[]> {
  const objects = await readWorkloads(text);
  if (objects.sets.length + objects.services.length > 0)
    return [(diagnoser) => diagnoser.given.addObjects(file, text, objects)];
  return /^replicaCount *:/m.test(text) ? [() => {}] : [];
}

/** How to add what a text has in it beside a log: answers, and configurations that were pasted into an issue. */
export async function findEmbeddedInputs(file: string, copied: string): Promise<InputAdder[]> {
  if (!/\S/.test(copied)) return [];
  const text = stripMarkupFromText(copied);
  const unloggedText = blankOutLogLines(text);
  // A plain log leaves only empty lines, which the readers below need not look at.
  const rest = /\S/.test(unloggedText) ? unloggedText : "";
  const parts: InputAdder[] = [];
  if (hasStatusResponses(rest)) parts.push((diagnoser) => diagnoser.addAnswers(file, text));
  const besides = readObservations(file, text, rest);
  if (besides) parts.push((diagnoser) => diagnoser.addBesides(besides));
  for (const data of findEmptyTransactionLogs(file, rest)) parts.push((diagnoser) => diagnoser.given.addDataFile(data));
  const machines = readHostObservations(file, rest);
  if (machines) parts.push((diagnoser) => diagnoser.addMachines(machines));
  const runs = parseDockerRunCommands(rest);
  if (runs.length > 0) parts.push((diagnoser) => diagnoser.given.addContainers(file, text, runs));
  const passages = findEmbeddedFiles(rest);
  const isAlone = runs.length === 0 && !passages.some(({ kind }) => kind === "compose" || kind === "manifest");
  const environments = isAlone && text.includes("ZOO") ? parseEnvDumps(rest) : [];
  if (environments.length > 0) parts.push((diagnoser) => diagnoser.given.addContainers(file, text, environments));
  for (const passage of passages) {
    if (passage.kind === "myid") parts.push((diagnoser) => diagnoser.given.addShownMyid(file, passage));
    else if (passage.kind === "config") {
      if (!findUnrenderedPlaceholder(passage.text))
        parts.push((diagnoser) => diagnoser.given.addShownConfig(file, passage));
    } else {
      const isManifest = passage.kind === "manifest" && /ZOO_MY_ID|\bimage:.*zookeeper/i.test(passage.text);
      const compose = looksLikeCompose(passage.text) ? await readCompose(passage.text) : [];
      const servers = isManifest ? await readManifest(passage.text) : compose;
      const isOne = passages.filter(({ kind }) => kind === passage.kind).length === 1;
      const origin = isOne ? file : `${file}:${passage.line}`;
      if (servers.length > 0)
        parts.push((diagnoser) => diagnoser.given.addContainers(file, passage.text, servers, origin));
    }
  }
  return [...parts, ...(await objectsOf(file, text))];
}

/** So many bytes of a file are looked at for what stands beside a log: what a file gives at once. A pipe may give a line. */
const headBytes = 1 << 16;

/** How a text begins, and all of it from the beginning. */
export async function readFileHead(chunks: AsyncIterable<Uint8Array>): Promise<FileHead> {
  const pieces = chunks[Symbol.asyncIterator]();
  const first: Uint8Array[] = [];
  for (let bytes = 0; bytes < headBytes; ) {
    const next = await pieces.next();
    if (next.done) break;
    bytes += next.value.length;
    // A piece is good only until the next is asked for.
    first.push(bytes < headBytes ? new Uint8Array(next.value) : next.value);
  }
  const [begin] = first;
  const close = async () => pieces.return?.();
  if (!begin) return { head: "", rest: joined([], pieces), close };
  const decoder = decoderOf(begin);
  const head = first.map((piece) => decoder.decode(piece, { stream: true })).join("");
  return { head: shortenLongRuns(firstLines(head.slice(0, maxConfig))), rest: joined(first, pieces), close };
}

/** Maximum number of lines in the head of a file. Dozens of readers look at each line, even if it is empty. */
export const maxHeadLines = 30_000;

function firstLines(text: string): string {
  const lineEnd = /\r\n?|\n/g;
  for (let count = 0; count < maxHeadLines; count++) if (!lineEnd.test(text)) return text;
  return text.slice(0, lineEnd.lastIndex);
}

async function* joined(first: readonly Uint8Array[], rest: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* first;
  for (let next = await rest.next(); !next.done; next = await rest.next()) yield next.value;
}

/** Longest text of a configuration, in bytes: more is something else. */
export const maxConfig = 1 << 20;

/** For the encoding that a file begins with. A byte-order mark stays: the server reads it, too. */
function decoderOf(head: Uint8Array) {
  return new TextDecoder(detectUtf16(head) ?? "utf-8", { ignoreBOM: true });
}

export async function decodeAllText(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  let decoder: ReturnType<typeof decoderOf> | undefined;
  let text = "";
  for await (const chunk of chunks) {
    decoder ??= decoderOf(chunk);
    text += decoder.decode(chunk, { stream: true });
    if (text.length > maxConfig) break;
  }
  return shortenLongRuns(text);
}

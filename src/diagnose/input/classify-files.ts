/** The files given to a diagnosis, told apart by what is in them. */

import type { ErrorCode } from "../../errors/error-codes.ts";
import { InputError, type LocatedError } from "../../errors/input-error.ts";
import type { LogSource } from "../../logs/read/read-log.ts";
import { detectKeeperConfig } from "../../scenario/importers/config/detect-kraft.ts";
import { hasServerLines } from "../evidence/clients/client-log.ts";
import { detectDataDump, parseDataFileName } from "../evidence/data-dir/data-files.ts";
import { readPodNames } from "../evidence/document/workload-names.ts";
import { TailBuffer } from "../evidence/server-log/tail-summary.ts";
import {
  createInputAdder,
  decodeAllText,
  findEmbeddedInputs,
  type InputAdder,
  readFileHead,
  type SiblingFileReader,
} from "./read-input.ts";

/** Files by what is in them. */
interface Inputs {
  readonly sources: readonly { readonly source: LogSource; readonly tail: TailBuffer }[];
  readonly besides: readonly Beside[];
  /** Names of pods that are told anywhere. */
  readonly pods: ReadonlySet<string>;
  /** Files that have something beside a log. */
  readonly ofUse: ReadonlySet<string>;
  /** Of those that cannot be read. */
  readonly faults: readonly LocatedError[];
  /** Of snapshots and transaction logs, which somebody may take for logs of servers. */
  readonly data: readonly LocatedError[];
  /** Of those among them that are called otherwise, and of templates. */
  readonly misnamed: readonly LocatedError[];
}

/** A file that is no log, and how it is added to what is known of an ensemble. */
interface Beside {
  readonly file: string;
  readonly add: InputAdder;
}

export async function classifyFiles(
  files: readonly string[],
  open: (file: string) => LogSource,
  guessed: ReadonlySet<string>,
): Promise<Inputs> {
  const sources: { readonly source: LogSource; readonly tail: TailBuffer }[] = [];
  const besides: Beside[] = [];
  const pods = new Set<string>();
  const ofUse = new Set<string>();
  const [faults, data, misnamed]: [LocatedError[], LocatedError[], LocatedError[]] = [[], [], []];
  const isOnlyGuessed = files.every((file) => guessed.has(file));
  for (const file of files) {
    const head = await readFileHead(open(file).chunks).catch(refusal);
    if ("faults" in head) {
      const isData = head.faults.some(({ fault: [kind] }) => kind === "isData");
      const named = isData ? parseDataFileName(file, false) : undefined;
      if (named) besides.push({ file, add: (diagnoser) => diagnoser.given.addDataFile(named) });
      (named ? data : isData ? misnamed : faults).push(...head.faults);
      continue;
    }
    for (const pod of readPodNames(head.head)) pods.add(pod);
    const add = await createInputAdder(file, head, nearTo(file, open));
    if (add?.template) {
      const { line, text } = add.template;
      misnamed.push({ file, line, fault: ["isTemplate", text] });
      await head.close();
    } else if (add) {
      besides.push({ file, add });
      await head.close();
    } else {
      // Of what was copied from a terminal, or into an issue, some may be a log, and some answers or configurations.
      const parts = await findEmbeddedInputs(file, head.head);
      if (parts.length === 0 && guessed.has(file) && !isOnlyGuessed && !hasServerLines(head.head)) {
        await head.close();
        continue;
      }
      besides.push(...parts.map((add) => ({ file, add })));
      if (parts.length > 0) ofUse.add(file);
      const tail = new TailBuffer();
      sources.push({ source: { file, chunks: tail.watch(head.rest) }, tail });
    }
  }
  return { sources, besides, pods, ofUse, faults, data, misnamed };
}

/** Texts of files in the folder of another one, as docker compose reads them. */
function nearTo(file: string, open: (file: string) => LogSource): SiblingFileReader {
  const folder = file.replace(/[^/\\]*$/, "");
  return async (name) => {
    if (file === "-") return undefined;
    try {
      return await decodeAllText(open(`${folder}${name}`).chunks);
    } catch {
      return undefined;
    }
  };
}

/** What is wrong with a file that cannot be read: the others are looked at all the same. */
function refusal(error: unknown): { readonly faults: readonly LocatedError[] } {
  if (error instanceof InputError) return error;
  throw error;
}

/**
 * Returns the reason why a file is of no use to a diagnosis.
 *
 * @param readScenario rejects unless the text is a scenario
 */
export async function unrelatedFileErrorCode(
  file: string,
  { text, isWhole }: TailBuffer,
  readScenario: (text: string, file: string) => Promise<unknown>,
): Promise<ErrorCode> {
  // The tail of a file that ends with a very long line is empty, too.
  if (text === "" && isWhole) return ["emptyFile"];
  const printed = detectDataDump(text);
  if (printed) return ["isData", printed];
  const ofKeeper = detectKeeperConfig(text);
  if (ofKeeper) return ofKeeper;
  if (!isWhole) return ["notLog"];
  return readScenario(text, file).then(
    () => ["isDescription"],
    (error: unknown) => {
      const [first] = error instanceof InputError ? error.faults : [];
      return first?.fault[0] === "isKraft" ? first.fault : ["notLog"];
    },
  );
}

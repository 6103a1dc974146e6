import { InputError } from "../core/errors/input-error.ts";
import { quote } from "../core/errors/quote-value.ts";
import { formatShellCommand } from "../core/text/shell-quote.ts";
import { findMatchingFiles, toForwardSlashes } from "../real-ensembles/files/find-log-files.ts";
import { identifyInput } from "./identify-input.ts";
import type { Io } from "./io.ts";

/**
 * For `explain cluster.yaml S2`. Several arguments are otherwise read as logs, and the error would blame the scenario.
 * @param scenarioArguments select the scenario again, with its flags
 */
export async function refuseStrayWords(
  name: string,
  others: readonly string[],
  scenarioArguments: readonly string[] | undefined,
  io: Io,
): Promise<void> {
  if (others.some((word) => namesFiles(word, io))) return;
  const [kind] = await identifyInput(name, io);
  if (kind !== "scenario" && kind !== "builtin") return;

  const text = others.join(" ");
  const [, sid] = /^(?:s|server ?)?(\d+)$/i.exec(text) ?? [];
  const asksAboutServer = sid !== undefined && scenarioArguments !== undefined;
  const command = asksAboutServer
    ? formatShellCommand(["explain", ...scenarioArguments, "--why-not", sid], io.isWindows, io.program)
    : undefined;
  throw new InputError([{ fault: ["afterScenario", quote(text), command] }]);
}

function namesFiles(word: string, io: Io): boolean {
  const path = toForwardSlashes(word, io);
  if (path === "-" || io.find(path) !== undefined) return true;
  // The shells of Windows do not expand a glob.
  return /[*?]/.test(path) && findMatchingFiles(path, io).length > 0;
}

import { InputError } from "../../core/errors/input-error.ts";
import { parseStepFlag } from "../../core/scenario/flags/parse-flags.ts";
import { leaderTarget, replaceLeader } from "../../core/scenario/model/leader-target.ts";
import { formatShellCommand } from "../../core/text/shell-quote.ts";
import type { Io } from "../../wiring/files/io.ts";

/** If `--fail leader` or `--pause leader` needs sids here, replaces the errors with the user's command, corrected. */
export function suggestLeaderSids(error: unknown, argv: readonly string[], io: Io): unknown {
  if (!(error instanceof InputError)) return error;
  const refusals = error.faults.flatMap(({ fault }) => (fault[0] === "leaderMayDiffer" ? [fault] : []));
  const [first] = refusals;
  if (!first) return error;

  const leaders = refusals.map(([, , leader]) => leader);
  const words = argv.flatMap((word) => /^(--fail|--pause)=(.*)$/s.exec(word)?.slice(1) ?? word);
  const corrected = words.map((word, at) => {
    const [targets] = /^--(?:fail|pause)$/.test(words[at - 1] ?? "") ? (parseStepFlag("fail", word) ?? []) : [];
    if (!Array.isArray(targets) || !targets.includes(leaderTarget)) return word;
    const leader = leaders.shift();
    return leader === undefined ? word : replaceLeader(targets, leader).join(",");
  });
  // The steps come from a file or a sentence.
  if (leaders.length > 0) return error;
  const command = formatShellCommand(corrected, io.isWindows, io.program);
  return new InputError([{ fault: ["leaderFlagMayDiffer", first[1], command] }]);
}

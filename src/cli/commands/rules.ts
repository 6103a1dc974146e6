import { Command } from "commander";
import type { Io } from "../../app/files/io.ts";
import { formatRules, type RulesSubject } from "../../app/teaching/rules.ts";
import { InputError } from "../../errors/input-error.ts";
import { resolveLanguage } from "../options/language.ts";
import { addTextOptions, resolveStyle, type TextOptions } from "../options/output-options.ts";
import { writeOutput } from "../terminal/write-output.ts";

const formats = ["text", "markdown", "json", "document"] as const;

interface Options extends TextOptions<(typeof formats)[number]> {
  myths?: true;
  source?: true;
}

/** `zk-elect rules [term]`: the rules of the election on a page, or what belongs to one term. */
export function rulesCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("rules").argument("[term]").option("--myths").option("--source");
  return addTextOptions(command, formats).action(async (term: string | undefined, options: Options) => {
    const text = formatRules(subjectOf(term, options), options.format, resolveLanguage(options.lang, io.env), () =>
      resolveStyle(options, io),
    );
    await writeOutput(io, options.output, (output) => output.write(text));
    done(0);
  });
}

/** @throws InputError where two things are asked for */
function subjectOf(term: string | undefined, { myths, source }: Options): RulesSubject {
  const given = [...(term === undefined ? [] : [term]), ...(myths ? ["--myths"] : []), ...(source ? ["--source"] : [])];
  const [first, second] = given;
  if (first !== undefined && second !== undefined) {
    throw new InputError([{ path: second, fault: ["goesNotWith", first] }]);
  }
  if (myths) return "myths";
  if (source) return "source";
  return term === undefined ? "page" : { term };
}

import { Command } from "commander";
import type { Io } from "../../app/files/io.ts";
import { type RulesSubject, rulesText } from "../../app/teaching/rules.ts";
import { InputError } from "../../errors/input-error.ts";
import { languageFor } from "../options/language.ts";
import { styleOf, type TextOptions, withTextOptions } from "../options/output-options.ts";
import { writing } from "../terminal/write-output.ts";

const formats = ["text", "markdown", "json", "document"] as const;

interface Options extends TextOptions<(typeof formats)[number]> {
  myths?: true;
  source?: true;
}

/** `zk-elect rules [term]`: the rules of the election on a page, or what belongs to one term. */
export function rulesCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("rules").argument("[term]").option("--myths").option("--source");
  return withTextOptions(command, formats).action(async (term: string | undefined, options: Options) => {
    const text = rulesText(subjectOf(term, options), options.format, languageFor(options.lang, io.env), () =>
      styleOf(options, io),
    );
    await writing(io, options.output, (output) => output.write(text));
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

import { Command } from "commander";
import { unknownNameErrorCode } from "../../core/errors/did-you-mean.ts";
import { InputError } from "../../core/errors/input-error.ts";
import { quote } from "../../core/errors/quote-value.ts";
import type { Language } from "../../core/messages/languages.ts";
import { formatShellCommand } from "../../core/text/shell-quote.ts";
import type { Io } from "../../wiring/io.ts";
import { langOption, resolveLanguage } from "../options/language-option.ts";
import { helpTopicsOf } from "../translations.ts";
import { formatTopic } from "../usage/help-format.ts";
import type { Topic } from "../usage/help-topics.en.ts";

/** Commander's own help command would answer a typo with the whole help text. */
export function helpCommand(program: Command, io: Io): Command {
  return new Command("help")
    .argument("[command]")
    .addOption(langOption())
    .action(async (asked: string | undefined, { lang }: { lang?: Language }) => {
      // `help cluster` means `help scenario`, because `zk-elect schema` calls the scenario format "cluster".
      const name = asked === "cluster" ? "scenario" : asked;
      const topics: Readonly<Record<string, Topic>> = helpTopicsOf(resolveLanguage(lang, io.env));
      const named = program.commands.find((command) => command.name() === name);
      const topic = name !== undefined && Object.hasOwn(topics, name) ? topics[name] : undefined;
      if (topic !== undefined) {
        io.stdout.write(formatTopic(topic, io.program));
        return;
      }
      if (name !== undefined && !named) {
        const { isTerm } = await import("../../wiring/input/glossary-term-names.ts");
        if (isTerm(name)) {
          throw new InputError([
            {
              fault: ["questionAsCommand", quote(name), formatShellCommand(["rules", name], io.isWindows, io.program)],
            },
          ]);
        }
        const names = program.commands.map((command) => command.name());
        throw new InputError([{ fault: unknownNameErrorCode("command", name, [...names, ...Object.keys(topics)]) }]);
      }
      (named ?? program).outputHelp();
    });
}

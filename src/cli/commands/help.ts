import { Command, Help, type HelpConfiguration, type Option } from "commander";
import type { Io } from "../../app/files/io.ts";
import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { InputError } from "../../errors/input-error.ts";
import type { CommandHelp, Example, HelpMessages } from "../../locales/en/help.ts";
import { helpMessagesOf, helpTopicsOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import { widthOf, wrap } from "../../render/width.ts";
import { langOption, resolveLanguage } from "../options/language.ts";

/**
 * `zk-elect help [command]`: what `--help` prints, too, or a topic. Commander's own would answer a mistyped name with a page.
 */
export function helpCommand(program: Command, io: Io): Command {
  return new Command("help")
    .argument("[command]")
    .addOption(langOption())
    .action((asked: string | undefined, { lang }: { lang?: Language }) => {
      // As `schema` calls the same.
      const name = asked === "cluster" ? "scenario" : asked;
      const topics: Readonly<Record<string, string>> = helpTopicsOf(resolveLanguage(lang, io.env));
      const named = program.commands.find((command) => command.name() === name);
      const topic = name !== undefined && Object.hasOwn(topics, name) ? topics[name] : undefined;
      if (topic !== undefined) {
        io.stdout.write(topic);
        return;
      }
      if (name !== undefined && !named) {
        const names = program.commands.map((command) => command.name());
        throw new InputError([{ fault: unknownNameErrorCode("command", name, [...names, ...Object.keys(topics)]) }]);
      }
      (named ?? program).outputHelp();
    });
}

/**
 * How a command prints its help: Commander lays it out, and every text comes from `locales/help`, where it is looked up
 * only when help is printed.
 */
export function createHelpConfiguration(command: Command, language: () => Language): HelpConfiguration {
  const texts = () => helpMessagesOf(language());
  const own = () => commandHelp(texts(), command.name());
  return {
    displayWidth: widthOf,
    boxWrap: (text, width) => wrap(text, width).join("\n"),
    styleTitle: (title) => (texts().titles as Readonly<Record<string, string>>)[title] ?? title,
    // Commander leaves out arguments that have no description of their own.
    visibleArguments: ({ registeredArguments }) => [...registeredArguments],
    commandDescription: () => own()?.description ?? texts().program.description,
    subcommandDescription: (sub) => commandHelp(texts(), sub.name())?.description ?? "",
    argumentDescription: (argument) => own()?.arguments[argument.name()] ?? "",
    optionDescription: (option) => optionText(option, own(), texts()),
    formatHelp: (_, helper) => {
      // A full-width colon needs no blank behind it.
      const text = Help.prototype.formatHelp.call(helper, command, helper).replace(/^(.*：) /, "$1");
      const { examples, program } = texts();
      const ours = own();
      if (!ours) {
        const topics = program.topics(Object.keys(helpTopicsOf(language())));
        return `${text}\n${program.start}\n${formatExamples(program.examples)}\n${topics}\n`;
      }
      return ours.examples.length > 0 ? `${text}\n${examples}\n${formatExamples(ours.examples)}` : text;
    },
  };
}

/** Undefined for the program itself. */
function commandHelp({ commands }: HelpMessages, name: string): CommandHelp | undefined {
  return Object.hasOwn(commands, name) ? commands[name as keyof typeof commands] : undefined;
}

function optionText(option: Option, own: CommandHelp | undefined, texts: HelpMessages): string {
  const name = option.name();
  const { argChoices, defaultValue } = option;
  const extra = [
    ...(argChoices ? [texts.choices(argChoices)] : []),
    ...(typeof defaultValue === "string" ? [texts.byDefault(defaultValue)] : []),
  ];
  const text = own?.options[name] ?? texts.options[name] ?? "";
  return extra.length > 0 ? text + texts.extra(extra) : text;
}

/** Columns of the help, and of the hints below an election. */
const columns = 80;

/** Commands, one a line, with what comes of each behind it, or below it where the line would be too long. */
export function formatExamples(examples: readonly Example[]): string {
  const fits = (width: number) => examples.every(([, note]) => width + 4 + widthOf(note) <= columns);
  const width = Math.max(0, ...examples.map(([command]) => command.length).filter(fits));
  const lines = examples.map(([command, note]) => {
    if (note === "") return `  ${command}\n`;
    const gap = command.length > width ? `\n${" ".repeat(width + 4)}` : " ".repeat(width + 2 - command.length);
    return `  ${command}${gap}${note}\n`;
  });
  return lines.join("");
}

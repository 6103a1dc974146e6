import { type Command, Help, type HelpConfiguration, type Option } from "commander";
import type { Language } from "../../messages/languages.ts";
import { widthOf, wrap } from "../../render/text-width.ts";
import { helpMessagesOf, helpTopicsOf } from "../translations.ts";
import type { CommandHelp, Example, HelpMessages } from "./help.en.ts";

/** The groups of commands in the help, by their key in `titles`. The other commands come last. */
const commandGroups = {
  learn: ["simulate", "explain", "playground", "learn", "quiz", "rules", "scenarios"],
  experiment: ["compare", "check", "lab"],
  operate: ["diagnose", "status", "trace"],
};

export function groupCommands(program: Command): void {
  for (const command of program.commands) {
    const group = Object.entries(commandGroups).find(([, names]) => names.includes(command.name()));
    command.helpGroup(group?.[0] ?? "other");
  }
}

/** The messages are looked up only when help is printed. */
export function createHelpConfiguration(command: Command, language: () => Language): HelpConfiguration {
  const messages = () => helpMessagesOf(language());
  const own = () => commandHelp(messages(), command.name());
  return {
    displayWidth: widthOf,
    boxWrap: (text, width) => wrap(text, width).join("\n"),
    styleTitle: (title) => (messages().titles as Readonly<Record<string, string>>)[title] ?? title,
    // List all arguments in the help. By default, Commander lists none unless one was declared with a description.
    visibleArguments: ({ registeredArguments }) => [...registeredArguments],
    commandDescription: () => own()?.description ?? messages().program.description,
    subcommandTerm: (sub) => sub.name(),
    subcommandDescription: (sub) => commandHelp(messages(), sub.name())?.description ?? "",
    argumentDescription: (argument) => {
      const text = own()?.arguments[argument.name()] ?? "";
      return typeof text === "string" ? text : text(argument.argChoices ?? []);
    },
    optionDescription: (option) => optionText(option, own(), messages()),
    formatHelp: (_, helper) => {
      // Remove the space that Commander puts after a full-width colon in a Chinese heading.
      const text = Help.prototype.formatHelp.call(helper, command, helper).replace(/^(.*：) /, "$1");
      const { examples, program } = messages();
      const commandMessages = own();
      if (!commandMessages) {
        const topics = program.topics(Object.keys(helpTopicsOf(language())));
        return `${text}\n${program.start}\n${formatExamples(program.examples)}\n${topics}\n`;
      }
      return commandMessages.examples.length > 0
        ? `${text}\n${examples}\n${formatExamples(commandMessages.examples)}`
        : text;
    },
  };
}

function commandHelp({ commands }: HelpMessages, name: string): CommandHelp | undefined {
  return Object.hasOwn(commands, name) ? commands[name as keyof typeof commands] : undefined;
}

function optionText(option: Option, own: CommandHelp | undefined, messages: HelpMessages): string {
  const name = option.name();
  const { argChoices, defaultValue } = option;
  const extra = [
    ...(argChoices ? [messages.choices(argChoices)] : []),
    ...(typeof defaultValue === "string" ? [messages.byDefault(defaultValue)] : []),
  ];
  const text = own?.options[name] ?? messages.options[name] ?? "";
  return extra.length > 0 ? text + messages.extra(extra) : text;
}

/** Line width of the example commands, both in the help and below an election table. */
const columns = 80;

/** Formats example commands, one per line. A command's note is on the same line, or below if it does not fit. */
export function formatExamples(examples: readonly Example[]): string {
  const fits = (width: number) => examples.every(([, note = ""]) => width + 4 + widthOf(note) <= columns);
  const width = Math.max(0, ...examples.map(([command]) => command.length).filter(fits));
  const lines = examples.map(([command, note]) => {
    if (note === undefined) return `  ${command}\n`;
    const gap = command.length > width ? `\n${" ".repeat(width + 4)}` : " ".repeat(width + 2 - command.length);
    return `  ${command}${gap}${note}\n`;
  });
  return lines.join("");
}

import { Command } from "commander";
import type { Io } from "../../app/files/io.ts";
import type { SchemaName } from "../../app/json-schemas.ts";
import { loadJsonSchema, schemaNames } from "../../app/json-schemas.ts";
import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { InputError } from "../../errors/input-error.ts";
import { helpMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import { langOption, resolveLanguage } from "../options/language.ts";
import { outputOption } from "../options/output-options.ts";
import { writeOutput } from "../terminal/write-output.ts";

interface Options {
  json?: true;
  output?: string;
  lang?: Language;
}

/** `zk-elect schema [name]`: JSON Schema of a format, made from what reads or writes it; without a name, which there are. */
export function schemaCommand(io: Io, done: (code: number) => void): Command {
  return new Command("schema")
    .argument("[name]")
    .option("--json")
    .addOption(outputOption())
    .addOption(langOption())
    .action(async (name: string | undefined, options: Options) => {
      const text = name === undefined ? await all(options, io) : json(await loadJsonSchema(named(name)));
      await writeOutput(io, options.output, (output) => output.write(text));
      done(0);
    });
}

/** The names, with what each is of; as JSON all schemas by their names. */
async function all({ json: isJson, lang }: Options, io: Io): Promise<string> {
  if (isJson) {
    const schemas = schemaNames.map(async (name) => [name, await loadJsonSchema(name)] as const);
    return json(Object.fromEntries(await Promise.all(schemas)));
  }
  const { schemas } = helpMessagesOf(resolveLanguage(lang, io.env));
  const width = Math.max(...schemaNames.map((name) => name.length));
  return schemaNames.map((name) => `${name.padEnd(width)}  ${schemas[name]}\n`).join("");
}

function named(name: string): SchemaName {
  const found = schemaNames.find((known) => known === name);
  if (!found) throw new InputError([{ fault: unknownNameErrorCode("format", name, schemaNames) }]);
  return found;
}

function json(value: object): string {
  return `${JSON.stringify(value, undefined, 2)}\n`;
}

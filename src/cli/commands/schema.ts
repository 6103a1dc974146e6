import { Command } from "commander";
import { unknownNameErrorCode } from "../../core/errors/did-you-mean.ts";
import { InputError } from "../../core/errors/input-error.ts";
import { quote } from "../../core/errors/quote-value.ts";
import type { Language } from "../../core/messages/languages.ts";
import type { SchemaName } from "../../wiring/json-schemas.ts";
import { loadJsonSchema, schemaNames } from "../../wiring/json-schemas.ts";
import type { CommandContext, CommandDefinition } from "../context.ts";
import { langOption } from "../options/language-option.ts";
import { outputOption } from "../options/output-options.ts";
import { exitCode } from "../terminal/report-error.ts";
import { writeOutput } from "../terminal/write-output.ts";
import { helpMessagesOf } from "../translations.ts";

interface Options {
  json?: true;
  output?: string;
}

export const schemaCommand: CommandDefinition<string | undefined, Options> = {
  define: () =>
    new Command("schema").argument("[name]").option("--json").addOption(outputOption()).addOption(langOption()),
  run,
};

async function run(name: string | undefined, options: Options, { io, language }: CommandContext): Promise<number> {
  const text =
    name === undefined ? await listSchemas(options, language) : json(await loadJsonSchema(parseSchemaName(name)));
  const format = name === undefined && !options.json ? "text" : "json";
  await writeOutput(io, { ...options, format }, (output) => output.write(text));
  return exitCode.done;
}

async function listSchemas({ json: isJson }: Options, language: Language): Promise<string> {
  if (isJson) {
    const schemas = schemaNames.map(async (name) => [name, await loadJsonSchema(name)] as const);
    return json(Object.fromEntries(await Promise.all(schemas)));
  }
  const { schemas } = helpMessagesOf(language);
  const width = Math.max(...schemaNames.map((name) => name.length));
  return schemaNames.map((name) => `${name.padEnd(width)}  ${schemas[name]}\n`).join("");
}

function parseSchemaName(name: string): SchemaName {
  // The closest name is `scenarios`, but that is the list of the built-in scenarios.
  if (name === "scenario") throw new InputError([{ fault: ["unknownNear", "format", quote(name), ["cluster"]] }]);
  const found = schemaNames.find((known) => known === name);
  if (!found) throw new InputError([{ fault: unknownNameErrorCode("format", name, schemaNames) }]);
  return found;
}

function json(value: object): string {
  return `${JSON.stringify(value, undefined, 2)}\n`;
}

import { Command } from "commander";
import type { Io } from "../../app/files/io.ts";
import { protocolExtensions, protocols } from "../../app/protocols/registry.ts";
import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { InputError } from "../../errors/input-error.ts";
import { helpMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import { langOption, resolveLanguage } from "../options/language.ts";
import { outputOption } from "../options/output-options.ts";
import { writeOutput } from "../terminal/write-output.ts";
import { type SchemaName, schemaNames } from "./schema-names.ts";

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
      const text = name === undefined ? await all(options, io) : json(await schemaOf(named(name)));
      await writeOutput(io, options.output, (output) => output.write(text));
      done(0);
    });
}

/** The names, with what each is of; as JSON all schemas by their names. */
async function all({ json: isJson, lang }: Options, io: Io): Promise<string> {
  if (isJson) {
    const schemas = schemaNames.map(async (name) => [name, await schemaOf(name)] as const);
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

/** Made, or loaded, only when asked for: every other command would pay for it. */
async function schemaOf(name: SchemaName): Promise<object> {
  if (name === "cluster")
    return (await import("../../scenario/schema/json-schema.ts")).clusterJsonSchema(protocolExtensions);
  if (name === "trace") return traceSchema();
  const { default: schemas } = await import("virtual:document-schemas");
  const schema = schemas[name];
  if (!schema) throw new Error(`the build made no schema of ${name}`);
  return schema;
}

/** With the events of every protocol. */
async function traceSchema(): Promise<object> {
  const { traceJsonSchema } = await import("../../trace/format/json-schema.ts");
  const { zookeeperSchemas } = await import("../../trace/format/zookeeper-schemas.ts");
  const all = await Promise.all(Object.values(protocols).map(({ load }) => load()));
  return traceJsonSchema([...zookeeperSchemas, ...all.flatMap(({ presenter }) => presenter.schemas)]);
}

function json(value: object): string {
  return `${JSON.stringify(value, undefined, 2)}\n`;
}

import { Chalk } from "chalk";
import { builtin, readScenario } from "../../src/app/protocols/parse-scenario.ts";
import type { Language } from "../../src/messages/languages.ts";
import { tableMessagesOf } from "../../src/messages/translations.ts";
import { type Style, symbolsFor } from "../../src/render/style.ts";
import { blocksToText } from "../../src/render/terminal-text.ts";
import type { Cluster } from "../../src/scenario/model/cluster.ts";
import { traceHeader } from "../../src/simulation/trace-header.ts";
import { RoundLogBuilder } from "../../src/zookeeper/rounds/history.ts";
import type { RoundLog } from "../../src/zookeeper/rounds/round-log.ts";
import { simulate } from "../../src/zookeeper/simulation/simulate.ts";
import { type RoundSelection, renderMessageTables } from "../../src/zookeeper/views/message-tables/render.ts";
import { zookeeperScenarios } from "../scenario/zookeeper-scenarios.ts";

export function buildRoundLog(cluster: Cluster, condenses = true): RoundLog {
  const builder = new RoundLogBuilder(traceHeader(cluster), condenses);
  return builder.finish(simulate(cluster, (event) => builder.add(event)));
}

export async function roundLogFromYaml(yaml: string): Promise<RoundLog> {
  return buildRoundLog(await readScenario(yaml, "test.yaml"));
}

export function builtinRoundLogs(): [string, RoundLog][] {
  return zookeeperScenarios.map(({ name }) => {
    const cluster = builtin(name);
    if (!cluster) throw new Error(`no scenario ${name}`);
    return [name, buildRoundLog(cluster)];
  });
}

interface Options {
  width?: number;
  ascii?: boolean;
  color?: 0 | 1;
  language?: Language;
  selection?: RoundSelection;
}

export function textOf(roundLog: RoundLog, options: Options = {}): string {
  const { width = 80, ascii = false, color = 0, language = "en", selection = {} } = options;
  const style: Style = { messages: tableMessagesOf(language), width, ascii, chalk: new Chalk({ level: color }) };
  return blocksToText(renderMessageTables(roundLog, selection, style.messages, symbolsFor(ascii)), style);
}

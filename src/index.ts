/**
 * zk-elect as a library: what the commands do, for programs.
 */
import { worded } from "./locales/worded.ts";
import { setWording } from "./problems/wording.ts";

// What is wrong is found without words; the messages of this library's errors are English.
setWording(worded);

export { builtin, readScenario } from "./app/descriptions.ts";
export type { RunEvent } from "./app/run-event.ts";
export { type CompareOptions, compare } from "./library/compare.ts";
export { type DiagnoseOptions, diagnose, type TraceLogsOptions, traceLogs } from "./library/logs.ts";
export type { Settings, TextOptions } from "./library/options.ts";
export type {
  ClusterDescription,
  LinkDescription,
  Scenario,
  ScenarioOptions,
  ServerDescription,
  StepDescription,
  ZxidText,
} from "./library/scenario.ts";
export { type Run, run, simulate, simulateProtocol } from "./library/simulate.ts";
export type { Files } from "./library/sources.ts";
export {
  type ExplainOptions,
  explain,
  type Subject,
  type TableOptions,
  table,
} from "./library/tell.ts";
export { readTrace, traceText } from "./library/trace.ts";
export type { Language } from "./locales/languages.ts";
export { InputError, type Problem } from "./problems/input-error.ts";
export { TraceError } from "./problems/trace-error.ts";
export { Explainer } from "./protocols/zookeeper/explain/explainer.ts";
export type * from "./protocols/zookeeper/explain/facts.ts";
export { builtinScenarios } from "./scenario/builtins.ts";
export type { Action, Cluster, LocalizedText, Network, Server, Step, Timing } from "./scenario/cluster.ts";
export { traceHeader } from "./simulation/header.ts";
export { encodeLine, encodeLine as encodeProtocolLine } from "./trace/encode.ts";
export type * from "./trace/events.ts";
export type { AnyEvent, AnyResult, ProtocolEvent, ProtocolResult } from "./trace/protocol-events.ts";

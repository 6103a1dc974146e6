/** The public API of the zk-elect library, which offers the main commands as functions. */

import { setErrorFormatter } from "./errors/input-error.ts";
import { formatErrorCode } from "./messages/format-error.ts";

// Make the library's errors show English messages instead of raw error codes.
setErrorFormatter(formatErrorCode);

export type { RunEvent } from "./app/protocols/events.ts";
export { builtin, readScenario } from "./app/protocols/parse-scenario.ts";
export { InputError, type Problem, TraceError } from "./errors/input-error.ts";
export { type CheckOptions, check } from "./library/check.ts";
export { type CompareOptions, compare } from "./library/compare.ts";
export {
  type ExplainOptions,
  explain,
  type Subject,
  type TableOptions,
  table,
} from "./library/explain.ts";
export type { Files } from "./library/in-memory-files.ts";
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
export { readTrace, traceText } from "./library/traces.ts";
export type { Language } from "./messages/languages.ts";
export { builtinScenarios } from "./scenario/importers/builtin-scenarios.ts";
export type { Action, Cluster, LocalizedText, Network, Server, Step, Timing } from "./scenario/model/cluster.ts";
export { traceHeader } from "./simulation/trace-header.ts";
export { encodeLine, encodeLine as encodeProtocolLine } from "./trace/format/encode-as-ndjson.ts";
export type * from "./trace/format/events.ts";
export type { AnyEvent, AnyResult, ProtocolEvent, ProtocolResult } from "./trace/format/protocol-events.ts";
export type { CheckResult } from "./zookeeper/check/check-election.ts";
export { Explainer } from "./zookeeper/explain/explainer.ts";
export type * from "./zookeeper/explain/explanation.ts";

/** The public API of the zk-elect library, which offers the main commands as functions. */

import { setErrorFormatter } from "./core/errors/input-error.ts";
import { formatErrorCode } from "./core/messages/format-error.ts";

// Make the library's errors show English messages instead of raw error codes.
setErrorFormatter(formatErrorCode);

export { InputError, type Problem, TraceError } from "./core/errors/input-error.ts";
export { Explainer } from "./core/explain/explainer.ts";
export type * from "./core/explain/explanation.ts";
export { builtinScenarios } from "./core/importers/builtin-scenarios.ts";
export type { Language } from "./core/messages/languages.ts";
export type { Action, Cluster, LocalizedText, Network, Server, Step, Timing } from "./core/scenario/model/cluster.ts";
export { traceHeader } from "./core/simulation/trace-header.ts";
export { encodeLine, encodeLine as encodeProtocolLine } from "./core/trace/format/encode-as-ndjson.ts";
export type * from "./core/trace/format/events.ts";
export type { AnyEvent, AnyResult, ProtocolEvent, ProtocolResult } from "./core/trace/format/protocol-events.ts";
export type * from "./core/views/election-table/outputs/document-types.ts";
export { type CheckOptions, check } from "./library/check.ts";
export { type CompareOptions, compare } from "./library/compare.ts";
export {
  type ExplainOptions,
  explain,
  type Subject,
  type TableOptions,
  table,
} from "./library/explain.ts";
export { grade } from "./library/grade.ts";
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
export { type ReadOptions, readScenario } from "./library/scenario.ts";
export { type Run, run, simulate, simulateProtocol } from "./library/simulate.ts";
export { readTrace, traceText } from "./library/traces.ts";
export type { CheckResult } from "./teaching/check/check-election.ts";
export type { GradeDocument, GradedAnswer, GradedMistake, RefusedFile } from "./teaching/grade/document.ts";
export type { RunEvent } from "./wiring/protocols/events.ts";
export { builtin } from "./wiring/protocols/parse-scenario.ts";

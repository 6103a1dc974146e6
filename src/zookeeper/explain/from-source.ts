import { type Path, pathToLocation } from "../../errors/field-path.ts";
import { InputError } from "../../errors/input-error.ts";
import type { ExplainTools, Source } from "../../protocols/service.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import { consumeTrace } from "../../trace/consume-trace.ts";
import { toJson } from "../../trace/format/encode-as-ndjson.ts";
import type { Header, ResultEvent, TraceEvent, TraceLine } from "../../trace/format/events.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { TraceView } from "../../trace/trace-view.ts";
import { simulate } from "../simulation/simulate.ts";
import type { ExplainedRun } from "../what-if/results.ts";
import { type Conclusion, ConclusionTracker } from "./conclusion.ts";
import { BriefExplainer, Explainer } from "./explainer.ts";
import type { Explanation } from "./explanation.ts";

export async function buildExplanation(source: Source, options: { readonly condenses: boolean }): Promise<Explanation> {
  let explainer: Explainer | undefined;
  const end = await feed(source, (header) => {
    explainer = new Explainer(header, options);
    return explainer;
  });
  if (!explainer) throw new Error("a trace was read to its end without a header");
  return explainer.finish(end.result, end.line);
}

/** The view omits `send`, `receive` and `timeout` events. */
export async function buildConclusionWithView(
  source: Source,
): Promise<{ conclusion: Conclusion; view: ZooKeeperView }> {
  const events: TraceEvent[] = [];
  const lines: number[] = [];
  let started: { readonly header: Header; readonly tracker: ConclusionTracker } | undefined;
  const { result, line } = await feed(source, (header) => {
    const tracker = new ConclusionTracker(header);
    started = { header, tracker };
    return {
      add: (event, at) => {
        tracker.add(event, at);
        const { type } = event;
        if (type === "send" || type === "receive" || type === "timeout") return;
        events.push(event);
        lines.push(at);
      },
    };
  });
  if (!started) throw new Error("a trace was read to its end without a header");
  const { header, tracker } = started;
  return { conclusion: tracker.finish(result, line), view: new TraceView({ header, events, result }, lines) };
}

export function simulateAndExplain(cluster: Cluster, givesUp = false): ExplainedRun {
  // `--what-if` and `--why-not` need no individual notifications.
  const explainer = new Explainer(traceHeader(cluster), { condenses: true });
  const { result, line } = feedCluster(cluster, explainer, givesUp);
  return { explanation: explainer.finish(result, line), result };
}

/** Returns the scenario, to rerun it with changes. Real logs have none, so for them it returns their explanation. */
export async function clusterOf(
  source: Source,
  { normalize, reportTruncatedTrace }: Pick<ExplainTools, "normalize" | "reportTruncatedTrace">,
): Promise<Cluster | Explanation> {
  if (source.kind === "cluster") return source.cluster;
  let header: Header | undefined;
  let explainer: Explainer | undefined;
  const end = await feed(source, (first) => {
    header = first;
    explainer = new Explainer(first, { condenses: true });
    return explainer;
  });
  if (!header || !explainer) throw new Error("a trace was read to its end without a header");
  if (header.check) throw new InputError([{ file: source.name, fault: ["counterexampleRerun"] }]);
  if (header.source === "log") return explainer.finish(end.result, end.line);
  if (!end.result) reportTruncatedTrace(end.line);
  const { cluster } = toJson(header) as { cluster: unknown };
  const place = (path: Path) => ({ file: source.name, line: 1, ...pathToLocation(["cluster", ...path]) });
  return normalize({ data: cluster, faults: [], place });
}

export type BriefExplanation = Pick<Explanation, "answer" | "unknown"> & { readonly expect: ResultEvent["expect"] };

export async function buildBriefExplanation(source: Source): Promise<BriefExplanation> {
  let explainer: BriefExplainer | undefined;
  const start = (header: Header) => {
    explainer = new BriefExplainer(header);
    return explainer;
  };
  const end = await feed(source, start);
  if (!explainer) throw new Error("a trace was read to its end without a header");
  return { ...explainer.finish(end.result, end.line), expect: end.result?.expect };
}

interface EventSink {
  add(event: TraceEvent, line: number): void;
}

interface TraceEnd {
  /** Undefined if the trace is truncated. */
  readonly result: ResultEvent | undefined;
  /** The line of the result, or the last line that could be read. */
  readonly line: number;
}

/** Simulates a scenario or reads a trace, and passes every event to the sink that `start` returns. */
async function feed(source: Source, start: (header: Header) => EventSink): Promise<TraceEnd> {
  if (source.kind === "trace") return feedTrace(source, start);
  return feedCluster(source.cluster, start(traceHeader(source.cluster)));
}

function feedCluster(cluster: Cluster, sink: EventSink, givesUp = false): { result: ResultEvent; line: number } {
  let line = 1;
  const emit = (event: TraceEvent) => sink.add(event, ++line);
  const result = simulate(cluster, emit, givesUp);
  return { result, line: line + 1 };
}

async function feedTrace(
  source: Extract<Source, { kind: "trace" }>,
  start: (header: Header) => EventSink,
): Promise<TraceEnd> {
  let sink: EventSink | undefined;
  let result: ResultEvent | undefined;
  const { last } = await consumeTrace(source.name, source.lines, (any, place) => {
    const line = any as TraceLine;
    if (line.type === "trace") sink = start(line);
    else if (line.type === "result") result = line;
    else sink?.add(line, place);
  });
  return { result, line: last };
}

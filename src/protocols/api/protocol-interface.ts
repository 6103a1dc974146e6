/** The interface that the application uses for every protocol, including ZooKeeper's own. */
import type { Run } from "../../compare/results-per-protocol.ts";
import type { Language } from "../../messages/languages.ts";
import type { PictureFormat } from "../../render/picture/picture-formats.ts";
import type { Style } from "../../render/style.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Description } from "../../scenario/model/unvalidated-scenario.ts";
import type { Change } from "../../scenario/model/what-if-change.ts";
import type { AnyEvent, AnyLine, AnyResult } from "../../trace/format/protocol-events.ts";
import type { NumberedTraceLine } from "../../trace/read/read-trace.ts";

/** Command-line options (without the dashes) that only some protocols support. */
export type ProtocolQueryOption = "rounds" | "phases" | "server" | "round" | "why-not" | "what-if";

/** The input to explain: either a cluster, which is simulated first, or an existing trace. */
export type Source =
  | { readonly kind: "cluster"; readonly cluster: Cluster }
  | {
      readonly kind: "trace";
      /** Name of the file or stream that the trace is read from, for error messages. */
      readonly name: string;
      readonly protocol: string;
      /**
       * The trace's lines in batches, starting with the header. If the trace is cut off, iteration throws after the
       * last usable line.
       */
      readonly lines: AsyncIterable<readonly NumberedTraceLine<AnyLine>[]>;
    };

/** Options for printing a trace. The `animation` format produces the JSON data for the web page. */
export interface TableOptions {
  readonly format: "table" | "markdown" | "csv" | "animation" | PictureFormat;
  readonly rounds?: { readonly from: number; readonly to: number } | undefined;
  readonly server?: readonly number[] | undefined;
  readonly phases?: true | undefined;
  /** Print tables that list every message, instead of the one-screen election table. */
  readonly messages?: true | undefined;
  /** Show every scenario step in full, instead of shortening a long run to fit the screen. */
  readonly full?: true | undefined;
  /** Show only this scenario step (numbered from 1). CSV and the animation always have every step. */
  readonly step?: number | undefined;
  /** The command line that produced the output. The SVG format shows it at the bottom of the image, if it fits. */
  readonly command?: string | undefined;
}

export interface ExplainOptions {
  /**
   * The output format of `explain`. There are two JSON formats: `document` has the same shape for all protocols, and
   * `json` is the older shape from zk-elect 0.1.
   */
  readonly format: "text" | "markdown" | "json" | "document";
  readonly whyNot?: number | undefined;
  readonly whatIf?: string | undefined;
  readonly server?: readonly number[] | undefined;
  readonly round?: { readonly from: number; readonly to: number } | undefined;
  /** Print only the main answer (who leads and why), on one line. */
  readonly brief?: true | undefined;
  /** Print the full explanation, including every vote comparison. */
  readonly full?: true | undefined;
  readonly step?: number | undefined;
  /** Show the evidence for each sentence: the trace lines, and the methods in the real software's source code. */
  readonly source?: true | undefined;
}

export interface ExplainTools {
  /**
   * Loads and returns the style for text output, including its translations. JSON output never calls this function, and
   * so avoids that loading time.
   */
  readonly style: () => Style;
  readonly normalize: (description: Description) => Cluster;
  readonly applyChanges: (cluster: Cluster, changes: readonly Change[]) => Cluster;
  /**
   * Returns the zk-elect arguments that recreate this cluster, or a scenario file's text if flags cannot express the
   * cluster.
   */
  readonly argumentsFor: (cluster: Cluster) => readonly string[] | string;
  /** Tells the user that the trace is cut off after `line`, and that its scenario will be simulated again. */
  readonly reportTruncatedTrace: (line: number) => void;
}

export interface ExplainResult {
  readonly text: string;
  /** False if the scenario has an expectation that was not met. */
  readonly met: boolean;
  /**
   * The leader and the server states at the end of the run. It is set only when `explain` simulated a ZooKeeper
   * scenario and printed its short format.
   */
  readonly outcome?: Pick<AnyResult, "leader" | "servers">;
}

/** Collects a trace line by line and renders it once it is complete. */
export interface TracePrinter {
  /**
   * Adds one line of a trace. The call for the trace's last line returns the rendered output. All earlier calls return
   * undefined.
   */
  add(line: AnyLine): string | undefined;
}

/**
 * Measures a protocol for the `zk-elect compare` command, by simulating the same cluster with different random seeds.
 */
export interface MeasuredRuns {
  /**
   * Simulates the cluster once and returns the measurements. The result's `drawn` field is true if the simulation used
   * any random numbers.
   *
   * @param seed the random seed for the network and the timers
   * @param isRepeatRun true for every run except the first. Such runs only feed the statistics, so they may record less
   *   detail.
   */
  run(seed: number, isRepeatRun?: true): { readonly run: Run; readonly drawn: boolean };
}

export interface ProtocolService {
  readonly name: string;
  readonly questions: readonly ProtocolQueryOption[];
  /**
   * Simulates the cluster's scenario. The same cluster always gives the same events and result.
   *
   * @param emit called with each event as it happens
   * @param options set `keepsEvents` if the caller keeps all events in memory. The number of events in a scenario's
   *   `wait` step is then limited.
   * @throws InputError if the run has, or would have, too many events
   */
  simulate(cluster: Cluster, emit?: (event: AnyEvent) => void, options?: { readonly keepsEvents: boolean }): AnyResult;
  /**
   * Creates a printer for this protocol's traces. The printer may throw an InputError if the options name a step or
   * server that is not in the trace.
   */
  tables(options: TableOptions, style: () => Style): Promise<TracePrinter>;
  /**
   * Explains a cluster or a trace.
   *
   * @throws InputError if the options name something that is not in the trace
   */
  explain(source: Source, options: ExplainOptions, tools: ExplainTools): Promise<ExplainResult>;
  /** Describes the protocol's election rule in a few words, for `compare`. */
  decides(language: Language): string;
  measured(cluster: Cluster): MeasuredRuns;
}

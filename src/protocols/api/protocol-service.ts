/** The interface that the application uses for every protocol, including ZooKeeper's own. */
import type { Run } from "../../compare/protocol-results.ts";
import type { Language } from "../../locales/languages.ts";
import type { PictureFormat } from "../../render/picture/picture.ts";
import type { Style } from "../../render/style.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Description } from "../../scenario/model/description.ts";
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
      /** Name of the input, for error messages. */
      readonly name: string;
      readonly protocol: string;
      /** Batches of trace lines, header first. A truncated trace yields its usable lines and then throws. */
      readonly lines: AsyncIterable<readonly NumberedTraceLine<AnyLine>[]>;
    };

/** Options for printing a trace. The `animation` format is JSON for the web page, with one animation per language. */
export interface TableOptions {
  readonly format: "table" | "markdown" | "csv" | "animation" | PictureFormat;
  readonly rounds?: { readonly from: number; readonly to: number } | undefined;
  readonly server?: readonly number[] | undefined;
  readonly phases?: true | undefined;
  /** Print tables that list every message instead of the board. */
  readonly messages?: true | undefined;
  /** Show every step instead of collapsing a long run. */
  readonly full?: true | undefined;
  /** Show only this step (numbered from 1). */
  readonly step?: number | undefined;
  /** The command that produced the output. Pictures show it at the bottom. */
  readonly command?: string | undefined;
}

/** Options of the `explain` command. */
export interface ExplainOptions {
  /** `document` is the JSON shape shared by all protocols; `json` is the older shape from version 0.1. */
  readonly format: "text" | "markdown" | "json" | "document";
  readonly whyNot?: number | undefined;
  readonly whatIf?: string | undefined;
  readonly server?: readonly number[] | undefined;
  readonly round?: { readonly from: number; readonly to: number } | undefined;
  /** Print only the answer, on one line. */
  readonly brief?: true | undefined;
  /** Print the full explanation, including every vote comparison. */
  readonly full?: true | undefined;
  readonly step?: number | undefined;
  /** Append the trace lines and the source methods to each sentence. */
  readonly source?: true | undefined;
}

/** Callbacks that `explain` needs from the application, for handling scenarios and reporting to the user. */
export interface ExplainTools {
  /** Returns the output style. It is a function so that messages are loaded only for text output. */
  readonly style: () => Style;
  readonly normalize: (description: Description) => Cluster;
  readonly applyChanges: (cluster: Cluster, changes: readonly Change[]) => Cluster;
  /** Returns the command-line arguments that describe the cluster, or else the text of a scenario file. */
  readonly argumentsFor: (cluster: Cluster) => readonly string[] | string;
  /** Reports that the trace is truncated after `line`, so the scenario in its header is simulated instead. */
  readonly runsAgain: (line: number) => void;
}

export interface ExplainResult {
  readonly text: string;
  /** False if the scenario has an expectation that was not met. */
  readonly met: boolean;
  /** The simulation result. Present only for the short explanation of a cluster. */
  readonly outcome?: Pick<AnyResult, "leader" | "servers">;
}

/** Collects a trace line by line and renders it once it is complete. */
export interface TracePrinter {
  /** Adds a line. Returns the rendered output after the last line, and undefined before that. */
  add(line: AnyLine): string | undefined;
}

/** Simulates one cluster repeatedly with different seeds, for `compare`. */
export interface MeasuredRuns {
  /**
   * Simulates and measures one run.
   *
   * @param seed the random seed for the network and the timers
   * @param again true for a repeated run, of which only the numbers are needed
   * @returns the measurements; `drawn` is true if randomness was used, so another seed may give another result
   */
  run(seed: number, again?: true): { readonly run: Run; readonly drawn: boolean };
}

export interface ProtocolService {
  readonly name: string;
  readonly questions: readonly ProtocolQueryOption[];
  /**
   * Runs the cluster's steps. The same cluster always gives the same events and result.
   *
   * @param emit called with each event as it happens
   * @param options `keepsEvents`: the caller keeps the events in memory, so a wait may add only a limited number
   * @throws InputError if the run exceeds the event limit, or a wait would exceed it
   */
  simulate(cluster: Cluster, emit?: (event: AnyEvent) => void, options?: { readonly keepsEvents: boolean }): AnyResult;
  /**
   * Creates a printer for this protocol's traces.
   *
   * @throws InputError if the options name a step or server that is not in the trace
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

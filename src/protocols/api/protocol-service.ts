/** A protocol as the program uses it, ZooKeeper's own and every other one alike. */
import type { Run } from "../../compare/row.ts";
import type { Language } from "../../locales/languages.ts";
import type { PictureFormat } from "../../render/picture/picture.ts";
import type { Style } from "../../render/style.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Description } from "../../scenario/model/description.ts";
import type { Change } from "../../scenario/model/what-if-change.ts";
import type { AnyEvent, AnyLine, AnyResult } from "../../trace/format/protocol-events.ts";
import type { NumberedTraceLine } from "../../trace/read/read-trace.ts";

/** What only some protocols can be asked; each is an option of the command line, without its dashes. */
export type ProtocolQueryOption = "rounds" | "phases" | "server" | "round" | "why-not" | "what-if";

/** What is explained: a cluster, which is simulated first, or a trace that comes in. */
export type Source =
  | { readonly kind: "cluster"; readonly cluster: Cluster }
  | {
      readonly kind: "trace";
      /** For messages. */
      readonly name: string;
      readonly protocol: string;
      /** All of them, the header first; of a trace that is cut short the error comes after what can be told. */
      readonly lines: AsyncIterable<readonly NumberedTraceLine<AnyLine>[]>;
    };

/** How a trace is shown; `film`: as JSON for the page that plays, a film a language. */
export interface TableOptions {
  readonly format: "table" | "markdown" | "csv" | "film" | PictureFormat;
  readonly rounds?: { readonly from: number; readonly to: number } | undefined;
  readonly server?: readonly number[] | undefined;
  readonly phases?: true | undefined;
  /** Tables with every message, in place of the board. */
  readonly messages?: true | undefined;
  /** Every step of a long story. */
  readonly full?: true | undefined;
  /** Only this step; the first is 1. */
  readonly step?: number | undefined;
  /** For pictures: the command that prints this, to stand below. */
  readonly command?: string | undefined;
}

/** What is asked of an election. */
export interface ExplainOptions {
  /** `document`: JSON in the shape that all protocols have; `json` in that of 0.1. */
  readonly format: "text" | "markdown" | "json" | "document";
  readonly whyNot?: number | undefined;
  readonly whatIf?: string | undefined;
  readonly server?: readonly number[] | undefined;
  readonly round?: { readonly from: number; readonly to: number } | undefined;
  /** The answer alone, in one line. */
  readonly brief?: true | undefined;
  /** Every comparison. */
  readonly full?: true | undefined;
  readonly step?: number | undefined;
  /** With the lines of the trace, and the methods of the source, behind each sentence. */
  readonly source?: true | undefined;
}

/** What a protocol is handed for its explanations, because it concerns descriptions, or whoever asks. */
export interface ExplainTools {
  /** Asked for only when there are words to write. */
  readonly style: () => Style;
  readonly normalize: (description: Description) => Cluster;
  readonly applyChanges: (cluster: Cluster, changes: readonly Change[]) => Cluster;
  /** The arguments of a command line that name the cluster, or the text of its description. */
  readonly argumentsFor: (cluster: Cluster) => readonly string[] | string;
  /** A trace is cut short after this line, and the scenario in its header is run again instead. */
  readonly runsAgain: (line: number) => void;
}

export interface ExplainResult {
  readonly text: string;
  /** Whether the scenario's expectation held, where it has one. */
  readonly met: boolean;
  /** Of a cluster that was explained in short: what it came to. */
  readonly outcome?: Pick<AnyResult, "leader" | "servers">;
}

/** Takes a trace line by line. */
export interface TracePrinter {
  /** @returns the tables, when the last line has come; undefined before */
  add(line: AnyLine): string | undefined;
}

/** Runs one cluster again and again, for comparisons. */
export interface MeasuredRuns {
  /**
   * @param seed of the network and the timers
   * @param again it has been run before, and only its numbers are wanted
   * @returns `drawn`: chance had a say, so that another seed may come to something else
   */
  run(seed: number, again?: true): { readonly run: Run; readonly drawn: boolean };
}

export interface ProtocolService {
  readonly name: string;
  readonly questions: readonly ProtocolQueryOption[];
  /**
   * Runs the steps of the cluster. The same cluster gives the same events and the same result.
   *
   * @param emit given each event as it happens
   * @param options `keepsEvents`: the caller keeps the events in memory, so a wait may add only a limited number
   * @throws InputError if the run exceeds the limit on events, or a wait is going to
   */
  simulate(cluster: Cluster, emit?: (event: AnyEvent) => void, options?: { readonly keepsEvents: boolean }): AnyResult;
  /** @throws InputError for a step or a server that the trace does not have */
  tables(options: TableOptions, style: () => Style): Promise<TracePrinter>;
  /** @throws InputError for what the trace does not have */
  explain(source: Source, options: ExplainOptions, tools: ExplainTools): Promise<ExplainResult>;
  /** For comparisons: by which rule it decides, in a few words. */
  decides(language: Language): string;
  measured(cluster: Cluster): MeasuredRuns;
}

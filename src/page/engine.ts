/** The in-browser simulator: a small bundle of ZooKeeper's election and the animation builder. */

import { setErrorFormatter } from "../errors/default-messages.ts";
import { pathToLocation } from "../errors/field-path.ts";
import { en as board } from "../locales/en/board.ts";
import { formatErrorCode } from "../locales/format-error.ts";
import { zhCN as traditionalBoard } from "../locales/zh-CN/board.ts" with { script: "traditional" };
import { zhCN as simplifiedBoard } from "../locales/zh-CN/board.ts";
import type { Engine } from "../render/animation/page-data.ts";
import { titleOf } from "../render/headings.ts";
import { symbolsFor } from "../render/style.ts";
import { normalize } from "../scenario/normalize/normalize.ts";
import { traceHeader } from "../simulation/trace-header.ts";
import { encodeLine } from "../trace/format/encode.ts";
import type { TraceEvent } from "../trace/format/events.ts";
import { TraceView } from "../trace/view/trace-view.ts";
import { en as animation } from "../zookeeper/locales/en/animation.ts";
import { zhCN as traditionalAnimation } from "../zookeeper/locales/zh-CN/animation.ts" with { script: "traditional" };
import { zhCN as simplifiedAnimation } from "../zookeeper/locales/zh-CN/animation.ts";
import { simulate } from "../zookeeper/simulation/simulate.ts";
import { buildElectionAnimation } from "../zookeeper/views/animation/election-animation.ts";

setErrorFormatter(formatErrorCode);

const words = {
  en: { words: board, animation },
  "zh-CN": { words: simplifiedBoard, animation: simplifiedAnimation },
  "zh-TW": { words: traditionalBoard, animation: traditionalAnimation },
};

const engine: Engine = {
  animations: (description) => {
    const events: TraceEvent[] = [];
    const lines: number[] = [];
    let line = 1;
    const { header, result } = run(description, (event) => {
      line++;
      if (event.type === "send" || event.type === "timeout") return;
      events.push(event);
      lines.push(line);
    });
    const view = new TraceView({ header, events, result }, lines);
    return Object.fromEntries(
      Object.entries(words).map(([language, own]) => [
        language,
        buildElectionAnimation(view, { ...own, signs: symbolsFor(false), title: titleOf(header, language) }),
      ]),
    );
  },
  trace: (description) => {
    const lines: string[] = [];
    const { header, result } = run(description, (event) => lines.push(encodeLine(event)));
    return [encodeLine(header), ...lines, encodeLine(result)].join("");
  },
};

function run(description: unknown, emit: (event: TraceEvent) => void) {
  const cluster = normalize({ data: description, faults: [], place: pathToLocation }, {});
  const result = simulate(cluster, emit);
  return { header: traceHeader(cluster), result };
}

Object.assign(globalThis, { zkElectEngine: engine });

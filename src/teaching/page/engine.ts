/** The simulator that runs in the browser. `entry.tsx` loads it. */

import { messages as electionTable } from "../../core/messages/election-table.en.ts";
import { messages as traditionalElectionTable } from "../../core/messages/election-table.zh-CN.ts" with {
  script: "traditional",
};
import { messages as simplifiedElectionTable } from "../../core/messages/election-table.zh-CN.ts";
import type { Animation } from "../../core/render/animation.ts";
import { titleOf } from "../../core/render/headings.ts";
import { symbolsFor } from "../../core/render/style.ts";
import { hasOwnLists } from "../../core/trace/cluster/member-lists.ts";
import { encodeLine } from "../../core/trace/format/encode-as-ndjson.ts";
import { TraceView } from "../../core/trace/trace-view.ts";
import { buildElectionAnimation } from "../../core/views/animation/animation.ts";
import { messages as animation } from "../../core/views/animation/messages.en.ts";
import { messages as traditionalAnimation } from "../../core/views/animation/messages.zh-CN.ts" with {
  script: "traditional",
};
import { messages as simplifiedAnimation } from "../../core/views/animation/messages.zh-CN.ts";
import { buildResizeAnimation } from "../../core/views/resize/animation.ts";
import { messages as resize } from "../../core/views/resize/messages.en.ts";
import { messages as traditionalResize } from "../../core/views/resize/messages.zh-CN.ts" with {
  script: "traditional",
};
import { messages as simplifiedResize } from "../../core/views/resize/messages.zh-CN.ts";
import type { Change } from "./changes.ts";
import { clusterToYaml, runScenario } from "./edit-scenario.ts";

export interface Run {
  /** Without those that could not be applied. */
  readonly changes: readonly Change[];
  animation(language: string): Animation;
  yaml(): string;
  trace(): string;
}

/** Returns undefined if the scenario is invalid. */
export type Engine = (description: unknown, changes: readonly Change[]) => Run | undefined;

const english = { messages: electionTable, animationMessages: animation, resizeMessages: resize };
const catalogues: Readonly<Record<string, typeof english>> = {
  "zh-CN": {
    messages: simplifiedElectionTable,
    animationMessages: simplifiedAnimation,
    resizeMessages: simplifiedResize,
  },
  "zh-TW": {
    messages: traditionalElectionTable,
    animationMessages: traditionalAnimation,
    resizeMessages: traditionalResize,
  },
};

const engine: Engine = (description, requested) => {
  const run = runScenario(description, requested);
  if (!run) return undefined;
  const { cluster, changes, trace } = run;
  const animate = (language: string) => {
    const { messages, animationMessages, resizeMessages } = catalogues[language] ?? english;
    const view = new TraceView(trace());
    const title = changes.length > 0 ? animationMessages.changedRun : titleOf(view.trace.header, language);
    const wording = { messages, signs: symbolsFor(false), title };
    if (hasOwnLists(cluster)) return buildResizeAnimation(view, { ...wording, resizeMessages, animationMessages });
    return buildElectionAnimation(view, { ...wording, animationMessages });
  };
  const animations: Record<string, Animation> = {};
  return {
    changes,
    animation: (language) => {
      animations[language] ??= animate(language);
      return animations[language];
    },
    yaml: () => clusterToYaml(cluster),
    trace: () => {
      const { header, events, result } = trace();
      return [header, ...events, result].map((line) => encodeLine(line)).join("");
    },
  };
};

Object.assign(globalThis, { zkElectEngine: engine });

import { expect, test } from "vitest";
import { renderVoteDiagram } from "../../../../../src/core/views/election-table/outputs/mermaid.ts";
import { allStart, logs, traceOf } from "../../scripted-trace.ts";
import { options } from "../note-scripts.ts";

test("a diagram of logs draws each received vote from its sender", () => {
  const receives = (state: string) => `S1 abstains {"type":"receive","from":3,"state":"${state}"}`;
  const view = traceOf(
    `${allStart}; ${receives("LOOKING")}; S1 votes 3 {"type":"receive","from":2,"state":"FOLLOWING"}`,
    logs,
  );
  const diagram = renderVoteDiagram(view, { ...options, full: true });
  expect(diagram.match(/s\d-+>>.*/g)).toEqual(["s2->>s0: LOOKING", "s1-->>s0: (3, 0) FOLLOWING"]);
});

test("a diagram of a simulation crosses out only a lost vote", () => {
  const sends = (to: number, lost = "") => `S1 votes 1 {"type":"send","to":${to},"state":"LOOKING"${lost}}`;
  const view = traceOf(`${allStart}; ${sends(2)}; ${sends(3, ',"lost":true')}`);
  expect(renderVoteDiagram(view, { ...options, full: true }).match(/s0-+(>>|x)s\d/g)).toEqual(["s0->>s1", "s0-xs2"]);
});

/** Parts of scripted traces, and the rows that a script leads to. */
import { findRowsOfAllSteps } from "../../../../../src/core/views/election-table/rows/build-rows.ts";
import type { Row } from "../../../../../src/core/views/election-table/rows/row.ts";
import { type Ensemble, traceOf } from "../../scripted-trace.ts";

export type Case<Expected> = [when: string, script: string, ensemble: Ensemble, expected: Expected];

export const stepsOf = (script: string, ensemble: Ensemble = {}) => findRowsOfAllSteps(traceOf(script, ensemble));
export const rowsOf = (script: string, ensemble: Ensemble = {}) =>
  stepsOf(script, ensemble).flatMap(({ rows }) => rows);
export const kindsOf = (rows: readonly Row[]) => rows.map(({ cause }) => cause.kind).join(" ");

export const led: Ensemble = { leader: 3 };
export const five: Ensemble = { servers: 5 };
export const wait = 'step {"wait":1}';
export const write = 'step {"write":1}';
export const split = 'step {"partition":[[1],[2,3]]}';
export const twoVote = "S1 starts; S2 starts; S1 votes 2";
export const wins = "S3 elects 3 2,3";
export const allDecide = `${wins}; S1 elects 3 1,3; S2 elects 3 2,3`;
export const rejoins = "S1 starts left; S1 joins 3";

export const leaves = "S3 DOWN crash; S1 starts left; S2 starts left";

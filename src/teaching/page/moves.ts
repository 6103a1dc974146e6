/** The moves of an exercise. Each adds to the end of a run, or shortens it, and returns the new run. */
import type { PageExercise } from "../html-export/page-data.ts";
import { countSetupSteps } from "../learn/exercises/exercises.ts";
import { actionsFor, type InsertedStep } from "./changes.ts";
import type { Run, Runner } from "./engine.ts";

export function createMoves(exercise: PageExercise, run: Run, runWith: Runner, language: string) {
  const keepSteps = (count: number) => runWith(run.changes.slice(0, count)) ?? run;
  const addStep = (before: Run, kind: InsertedStep["kind"], sids: readonly number[]) => {
    const steps = countSetupSteps(exercise) + before.changes.length;
    return runWith([...before.changes, { kind, sids, at: { steps } }]) ?? before;
  };
  /** Crashes a running server, and starts any other. */
  const switchServer = (before: Run, sids: readonly number[]) => {
    const animation = before.animation(language);
    const presence = animation.scenes.at(-1)?.presence?.[animation.sids.indexOf(sids[0] ?? null)];
    const [kind] = presence ? actionsFor[presence] : [];
    return kind ? addStep(before, kind, sids) : before;
  };
  const solve = () =>
    exercise.solution.reduce((before, { flag, text }) => {
      if (flag === "write") return addStep(before, "write", []);
      const sids = text.replace(/\/.*/, "").split(",").map(Number);
      return flag === "partition" ? addStep(before, "split", sids) : switchServer(before, sids);
    }, keepSteps(0));
  return { keepSteps, addStep, switchServer, solve };
}

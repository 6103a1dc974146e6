// Measures the size of the playground, and how long Chromium takes for a step and for a change, including layout.
import { statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { load, withSession } from "../../page/session.mjs";
import { median, print } from "../measure.mjs";

export function bench() {
  return withSession(async (session) => {
    print("playground.html", `${(statSync(fileURLToPath(session.playground)).size / 1000).toFixed(0)} kB`);
    const page = await session.newPage({ reducedMotion: "no-preference" });
    for (const name of ["five-server-restart", "repeated-failures", "hierarchical-groups"]) {
      await load(page, `${session.playground}#show=${name}&scene=1`);
      const { steps, changeMs, baselineMs } = await page.evaluate(timeSteps);
      const step = `${median(steps).toFixed(0)} ms (slowest ${Math.max(...steps).toFixed(0)})`;
      const ratio = (median(steps) / baselineMs).toFixed(1);
      print(`page, ${name}`, `step ${step}, ${ratio} times a bare layout; change ${changeMs.toFixed(0)} ms`);
    }
  });
}

/** Runs in the browser. The baseline is the time to lay out the last scene again without running the page's code. */
async function timeSteps() {
  const time = async (act) => {
    await new Promise(requestAnimationFrame);
    const begin = performance.now();
    act();
    await new Promise((resolve) => setTimeout(resolve));
    document.body.getBoundingClientRect();
    return performance.now() - begin;
  };
  const click = (selector) =>
    document.querySelector(selector).dispatchEvent(new MouseEvent("click", { bubbles: true }));
  const steps = [];
  while (!document.querySelector("footer .next").disabled) steps.push(await time(() => click("footer .next")));
  const baselineMs = await time(() => document.body.append(document.getElementById("page")));
  await time(() => click('.server[data-shape="leads"]'));
  return { steps, baselineMs, changeMs: await time(() => click('[data-action="fail"]')) };
}

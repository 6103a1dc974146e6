// Checks that both drawings fit their panels in the first frame after the width or the height has changed.
import { load, nextPaint } from "../session.mjs";

export async function run(session) {
  const page = await session.newPage();
  await page.addInitScript(`globalThis.nextPaint = ${nextPaint}`);
  await load(page, `${session.playground}#show=deposed-leader&scene=9999`);
  // Each side shrinks twice, because a late measurement from loading the page can hide a fault in the first round.
  for (const side of ["width", "height", "width", "height"]) {
    session.checkEqual(await page.evaluate(shrinkPanels, side), [], `the first frame with a smaller ${side}`);
  }
  return "both drawings adapt to their panels before the next paint";
}

/** Changes and measures in one call to the browser, so that a slow machine gives a late drawing no time to catch up. */
async function shrinkPanels(side) {
  const cluster = document.querySelector(".cluster");
  const scroller = document.querySelector(".election-table-scroller");
  for (const panel of [cluster, scroller]) {
    panel.style.setProperty(`max-${side}`, `${panel.getBoundingClientRect()[side] - 40}px`);
  }
  await globalThis.nextPaint();
  const drawn = cluster.querySelector("svg").viewBox.baseVal;
  const checks = {
    "the cluster keeps its old size": drawn.width !== cluster.clientWidth || drawn.height !== cluster.clientHeight,
    "the table is too wide": scroller.scrollWidth > scroller.clientWidth,
    "the table is not scrolled to its end": scroller.scrollHeight - scroller.scrollTop - scroller.clientHeight > 1,
  };
  return Object.keys(checks).filter((problem) => checks[problem]);
}

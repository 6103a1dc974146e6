// Checks that the table's current row is on the screen of a phone in every scene, without scrolling.
import { phone, readScene } from "../session.mjs";

export async function run(session) {
  let count = 0;
  for (const viewport of [phone, { width: 375, height: 667 }]) {
    const page = await session.open(`${session.playground}#show=partition&scene=1`, { viewport });
    const scenes = Number((await readScene(page)).position.split("/")[1]);
    for (let scene = 1; scene <= scenes; scene++, count++) {
      session.check(await page.evaluate(isCurrentRowVisible), `scene ${scene} at ${viewport.height} px hides its row`);
      await page.keyboard.press("ArrowRight");
    }
  }
  return `the current row is in view in ${count} scenes`;
}

function isCurrentRowVisible() {
  const boxOf = (selector) => document.querySelector(selector).getBoundingClientRect();
  const { bottom } = boxOf(".election-table-rows > :last-child");
  const rowHeight = 33;
  return bottom <= boxOf("footer").top && bottom - rowHeight >= boxOf(".election-table-headings").bottom;
}

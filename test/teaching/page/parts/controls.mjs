// Checks a presenter's controls, the quiz, and that the page moves only if the user allows motion.
import { clickAction, clickServer, load, readFocus, readMarks, readScene } from "../session.mjs";

export async function run(session) {
  const page = await session.open(session.playground);
  const sceneNumber = async () => Number.parseInt((await readScene(page)).position, 10);
  session.check(
    !(await readScene(page)).heading.includes("S2") && !(await page.title()).includes("S2"),
    "the heading names the winner at once",
  );
  session.check(/^ZooKeeper leader election/.test(await page.innerText("header")), "the first screen has no title");
  session.check((await page.title()).endsWith("ZooKeeper leader election"), "the browser's tab has no title");
  for (const key of ["PageDown", "PageDown", "PageDown", "PageUp"]) await page.keyboard.press(key);
  session.checkEqual(await sceneNumber(), 3, "the scene after PageDown and PageUp");

  const { x, y, width, height } = await page.locator("input[type=range]").boundingBox();
  await page.mouse.move(x + width * 0.2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width, y + height / 2, { steps: 3 });
  await page.mouse.up();
  session.checkEqual(
    (await readScene(page)).heading,
    "Leader S3 fails together with S5: S2 becomes the leader",
    "the heading after dragging to the end",
  );

  await page.focus(".examples");
  await page.selectOption(".examples", "partition");
  await page.keyboard.press("ArrowRight");
  session.checkEqual(
    [await page.inputValue(".examples"), await sceneNumber()],
    ["partition", 2],
    "→ after choosing an example",
  );

  await load(page, `${session.playground}#scene=4`);
  await page.click("footer > [aria-pressed]");
  await page.keyboard.press("ArrowRight");
  session.checkEqual(
    (await readScene(page)).caption.replaceAll("\u00a0", " "),
    "The vote of S1 is (1, 8), and it receives the vote (4, 7). What is its vote now?",
    "the first question",
  );
  await page.click(".choices button:has-text('(1, 8)')");
  session.check(
    /^Right\..*reject the vote for S4/.test((await readScene(page)).caption),
    "the right answer is not accepted",
  );
  session.checkEqual(await readMarks(page), ["(1, 8) ✓ Right answer"], "the marks after a right answer");
  for (const key of ["Enter", "Tab", "Enter"]) await page.keyboard.press(key);
  session.checkEqual(
    [await readMarks(page), await readFocus(page)],
    [["(1, 8) ✗ Wrong answer", "(2, 8) ✓ Right answer"], "Next ›"],
    "the marks and the focus after a wrong answer by keyboard",
  );
  session.check(/^Wrong\. S1 changes its vote/.test((await readScene(page)).caption), "a wrong answer gets no reason");
  session.checkEqual(await page.evaluate(() => document.getAnimations().length), 0, "animations with reduced motion");
  await checkMenus(session);
  await checkMotion(session);
  return "keys, menus, slider, quiz and motion work";
}

async function checkMenus(session) {
  const page = await session.open(session.playground);
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  const readMenus = async () => [await page.inputValue(".examples"), await page.inputValue(".languages")];
  for (const [menu, choice] of [
    [".languages", "zh-CN"],
    [".examples", "five-server-cold-start"],
    [".steps", { index: 1 }],
  ]) {
    await page.focus(menu);
    await page.selectOption(menu, choice);
    session.checkEqual(await readFocus(page), await page.textContent("h1"), `the focus after a choice in ${menu}`);
    const chosen = await readMenus();
    await press("End");
    session.check(await page.isDisabled("footer .next"), `End does not lead to the last scene after ${menu}`);
    await press("Home");
    session.checkEqual(await readMenus(), chosen, `the menus after a choice in ${menu}, End and Home`);
  }
  await load(page, `${session.playground}#lang=en`);
  await page.focus(".languages");
  await press("ArrowDown", "ArrowDown", "Home");
  session.checkEqual(await page.inputValue(".languages"), "zh-TW", "the language after ↓, ↓ and Home");
}

async function checkMotion(session) {
  const page = await session.open(`${session.playground}#scene=5`, { reducedMotion: "no-preference" });
  const [moving, vote] = await page.evaluate(async () => {
    dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight" }));
    await new Promise((resolve) => setTimeout(resolve));
    const flights = document.getAnimations().flatMap(({ effect }) => effect.target.dataset.flight ?? []);
    return [flights.sort(), document.querySelector(".server").dataset.text];
  });
  session.checkEqual(
    [moving, vote],
    [["0 1 rejected", "1 0 adopted"], "(1, 8)"],
    "the travelling votes, and the vote of S1 before they arrive",
  );
  await page.waitForSelector('.server[data-column="0"][data-text="(2, 8)"]');
  await clickServer(page, 2);
  await clickAction(page, "fail");
  // After a change, the animation continues automatically.
  await page.waitForFunction(() => !document.querySelector(".caption").textContent.startsWith("S2 fails"));
}

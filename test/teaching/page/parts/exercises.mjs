// Solves one exercise by mouse and one by keyboard, and shows every solution on a phone.
import {
  clickAction,
  clickServer,
  desktop,
  load,
  nextPaint,
  phone,
  readFocus,
  readLeaders,
  readScene,
} from "../session.mjs";

const places = "1.3 2.2 3.2 4.1 4.3 5.2 6.2 7.1 9.1 10.2 10.3 16.2".split(" ");

export async function run(session) {
  await solveByMouse(session);
  await solveByKeyboard(session);
  await checkMotion(session);
  await keepOwnSteps(session);
  for (const viewport of [desktop, { width: 360, height: 740 }]) await checkLateClicks(session, viewport);
  await checkDueScene(session);
  await checkTruth(session);
  await checkSolutions(session);
  return `one exercise is solved by mouse and one by keyboard, and ${places.length} solutions win and fit a phone`;
}

const urlOf = (session, place) => `${session.playground}#show=${place.replace(".", "&screen=")}&part=exercise`;

/** `expected` is matched against "steps / caption / label of the main button". */
async function checkShown(session, page, expected) {
  const steps = await page.locator(".task .taken").allTextContents();
  const shown = [steps.join(", "), await page.textContent(".caption"), await page.textContent(".next")].join(" / ");
  session.check(expected.test(shown), `expected ${expected}, found "${shown}"`);
}

async function solveByMouse(session) {
  const page = await session.open(`${session.playground}#show=3&screen=2`);
  const shows = (expected) => checkShown(session, page, expected);
  await page.click(".next");
  await shows(/^ \/ Click a running server .* Click a stopped server .* Skip/);
  session.checkEqual(await page.locator(".actions button").allTextContents(), ["Undo", "Try again"], "the actions");
  await clickServer(page, 1);
  await shows(/^ \/ .*S1 must keep running/);
  for (const sid of [3, 3, 2]) await clickServer(page, sid);
  await shows(/^Fail S3, Restart S3, Fail S2 \/ Not solved\. S1 never lost its majority.* Skip/);
  await clickAction(page, "undo");
  await shows(/^Fail S3, Restart S3 \/ S1 leads\. Take your next step/);
  await clickAction(page, "tryAgain");
  session.checkEqual(await page.textContent(".hint"), "", "the hint before it is asked for");
  await clickAction(page, "hint");
  session.check((await page.textContent(".hint")).includes("healthy leader"), "there is no hint");
  await clickServer(page, 3);
  // A step is added at the end, even if an earlier scene is shown.
  await page.click(".back");
  await page.click(".back");
  for (const sid of [2, 3]) await clickServer(page, sid);
  await page.reload();
  await shows(/^Fail S3, Fail S2, Restart S3 \/ Solved! S3 leads\. A leader that loses its majority.* Continue/);
  session.checkEqual(await readLeaders(page), ["S3"], "the leader of the solved exercise");
  await page.selectOption(".languages", "zh-CN");
  await shows(/重启 S3 \/ .* 继续学习/);
  await page.click(".next");
  session.check(await page.isVisible(".question"), "the questions do not follow the exercise");
}

/** Neither the solution nor a click in an earlier scene changes the learner's steps. */
async function keepOwnSteps(session) {
  const page = await session.open(urlOf(session, "3.2"));
  const shows = (expected) => checkShown(session, page, expected);
  await clickServer(page, 2);
  await page.keyboard.press("Home");
  await clickServer(page, 2);
  await shows(/^Fail S2 \/ You clicked in an earlier scene, and S2 has changed since/);
  session.check(
    (await readScene(page)).servers.includes("S2 down"),
    "the refusal is not shown with the end of the run",
  );

  await clickAction(page, "solution");
  await page.reload();
  await shows(/^Fail .*, .*, .* \/ That is a solution/);
  await clickServer(page, 2);
  await shows(/You cannot change the solution/);
  await page.keyboard.press("u");
  await clickAction(page, "solution");
  await shows(/^Fail S2 \/ S1 leads\. Take your next step/);
  for (const sid of [3, 3, 3]) await clickServer(page, sid);
  await shows(/^Fail S2, Fail S3, Restart S3 \/ You have solved this exercise/);
}

async function solveByKeyboard(session) {
  const page = await session.open(`${session.playground}#show=10&screen=3`);
  const activate = async (...labels) => {
    for (const label of labels) {
      for (let tabs = 0; !(await readFocus(page)).trim().startsWith(label); tabs++) {
        if (tabs > 40) throw new Error(`Tab does not reach "${label}"`);
        await page.keyboard.press("Tab");
      }
      await page.keyboard.press("Enter");
    }
  };
  await page.keyboard.press("ArrowRight");
  session.check((await readFocus(page)).startsWith("Stop the service"), "the task does not get the focus");
  await activate("S1");
  await page.keyboard.press("u");
  await activate("S5", "Split network");
  session.check((await readFocus(page)).startsWith("S1"), "the focus does not move to the servers of a split");
  await activate("S1", "S4", "Split now");
  await checkShown(session, page, /^Fail S5, S1 S4 \| S2 S3 S5 \/ Solved!/);
}

async function checkMotion(session) {
  const page = await session.newPage({ reducedMotion: "no-preference" });
  await load(page, `${session.playground}#show=2`);
  await page.click(".next");
  await page.waitForSelector(".flight", { state: "attached" });

  await load(page, urlOf(session, "7.1"));
  await clickServer(page, 3);
  await page.waitForSelector("[data-outcome=open]");
  // Nothing moves from here on, unless it is clicked.
  await page.evaluate(() => Object.assign(globalThis, { setTimeout: () => 0 }));
  await clickServer(page, 1);
  await checkShown(session, page, /\/ Fail S1 … \/ Skip/);
  await checkShown(session, await session.open(page.url()), /^Restart S3, Fail S1 \/ Solved!/);
  await page.click("button:text-is('Result ›')");
  await checkShown(session, page, /Solved!/);
}

/** The second click on the place of Result, like a late one, comes after the run has ended. */
async function checkLateClicks(session, viewport) {
  const page = await session.newPage({ viewport, reducedMotion: "no-preference" });
  await load(page, urlOf(session, "7.1"));
  await page.evaluate(() => Object.assign(globalThis, { setTimeout: () => 0 }));
  const clickResultTwice = async () => {
    const { x, y, width, height } = await page.locator("button:text-is('Result ›')").boundingBox();
    await page.mouse.click(x + width - 2, y + height / 2);
    await page.mouse.click(x + width - 2, y + height / 2);
  };
  await clickServer(page, 3);
  await clickResultTwice();
  await page.keyboard.press("ArrowRight");
  await checkShown(session, page, /^Restart S3 \/ .*Take your next step/);
  await clickServer(page, 1);
  await clickResultTwice();
  await checkShown(session, page, /Solved!/);
  await page.keyboard.press("ArrowRight");
  session.check(await page.isVisible(".reading"), "the arrow key does not leave a solved exercise");
}

/** The timer of the next scene fires right after a click on Result, before the browser paints. */
async function checkDueScene(session) {
  const page = await session.open(urlOf(session, "7.1"), { reducedMotion: "no-preference" });
  await page.evaluate(() => {
    // The timers of scenes are held back. Each is its own id.
    const minSceneMs = 400;
    const held = new Set();
    const { setTimeout: set, clearTimeout: clear } = globalThis;
    const hold = (run) => held.add(run) && run;
    globalThis.held = held;
    globalThis.setTimeout = (run, ms) => (ms >= minSceneMs ? hold(run) : set(run, ms));
    globalThis.clearTimeout = (id) => held.delete(id) || clear(id);
  });
  await clickServer(page, 3);
  await page.waitForFunction(() => globalThis.held.size > 0);
  await page.evaluate(async () => {
    document.querySelector(".forward").click();
    await Promise.resolve();
    for (const run of [...globalThis.held]) run();
  });
  await checkShown(session, page, /^Restart S3 \/ .*Take your next step/);
}

async function checkTruth(session) {
  const page = await session.open(urlOf(session, "4.1"));
  for (const sid of [2, 5, 3, 4]) await clickServer(page, sid);
  await checkShown(session, page, /Not solved\. S5 leads, and S4 was not running in time/);

  await load(page, urlOf(session, "7.1"));
  for (const sid of [3, 1]) await clickServer(page, sid);
  const labels = await page.locator(".election-table-rows text", { hasText: /S\d (fails|is back)/ }).allTextContents();
  session.checkEqual(labels, ["S3 fails", "1. S3 is back", "2. S1 fails,"], "the steps in the table of 7.1");

  session.checkEqual(await savePicture(page), "Solved! S3 leads.", "the picture of the learner's steps");
  await clickAction(page, "solution");
  session.checkEqual(await savePicture(page), "That is a solution.", "the picture of the solution");
}

/** Returns the caption that the page writes into the picture. */
async function savePicture(page) {
  await page.evaluate(() => {
    globalThis.written = [];
    CanvasRenderingContext2D.prototype.fillText = (text) => globalThis.written.push(text);
  });
  await clickAction(page, "share");
  await Promise.all([page.waitForEvent("download"), clickAction(page, "save-png")]);
  await clickAction(page, "close");
  return page.evaluate(() => globalThis.written.join(" ").trim());
}

async function checkSolutions(session) {
  const page = await session.newPage({ viewport: phone });
  for (const place of places) {
    await load(page, urlOf(session, place));
    await clickAction(page, "solution");
    await page.evaluate(nextPaint);
    const { caption } = await readScene(page);
    session.check(caption.startsWith("That is a solution."), `the solution of ${place} ends with "${caption}"`);
    const size = await page.$eval("html", (html) => ({ width: html.scrollWidth, height: html.scrollHeight }));
    session.checkEqual(size, phone, `the size of exercise ${place}`);
  }
}

// Works through the whole course with a wrong answer in each lesson, and through one lesson by keyboard alone.
import { findOverlaps } from "../overlaps.mjs";
import { load, nextPaint, phone, readFocus, readLeaders, readMarks, readScene } from "../session.mjs";

/** The letters of each lesson's right answers, as `learn` prints them. */
const answerKey = "cba ab aab baab acb ca ab bcab abb cab baacb babab bacc ab ba ba".split(" ");

export async function run(session) {
  const page = await session.open(session.playground);
  await page.click("a:text-is('Lessons')");
  await page.click(".cards a >> nth=0");
  let screens = 0;
  for (const [index, letters] of answerKey.entries()) {
    await page.waitForSelector(`h1:has-text("Lesson ${index + 1} of 16")`);
    await page.evaluate(nextPaint);
    screens += await takeLesson(session, page, index + 1, letters);
  }
  session.checkEqual(await readFocus(page), "What to try next", "the focus after the last lesson");
  for (const url of await page.$$eval(".cards a", (links) => links.map(({ href }) => href))) {
    await load(page, url);
    session.check(url.includes(`show=${await page.inputValue(".examples")}&`), `${url} opens another example`);
  }
  await checkArrowLegend(session, page);
  await checkLaptop(session);
  await checkKeyboard(session);
  return `${answerKey.length} lessons with ${screens} screens can be read, watched and answered, and one by keyboard alone`;
}

/** Reads a screen, plays its run, and skips its exercise. */
async function takeScreen(session, page, name, part) {
  const { text, ...reading } = await page.evaluate(readScreen);
  session.checkEqual(reading, { part, hasFigure: true }, name);
  session.checkEqual(text, await page.locator(".lesson-text p").allTextContents(), `the visible text of ${name}`);
  session.checkEqual(await page.evaluate(findOverlaps), [], `overlaps in ${name}`);
  if (await page.isVisible(".watch")) {
    await page.click(".watch");
    await press(page, "End");
    session.checkEqual(await page.evaluate(readScreen), { part, hasFigure: true, text }, `playing ${name}`);
    await press(page, "p");
    const stuckButtons = await page.locator("[aria-pressed=true]:disabled").count();
    session.checkEqual(stuckButtons, 0, `buttons that cannot be turned off in ${name}`);
  }
  await leaveScreen(page);
}

async function leaveScreen(page) {
  await press(page, "ArrowRight");
  if (await page.isVisible(".task")) await press(page, "ArrowRight");
}

/** Returns the number of screens. */
async function takeLesson(session, page, number, letters) {
  const name = `lesson ${number}`;
  const parts = await page.locator(".parts a:not([href*='part='])").allTextContents();
  session.checkEqual(
    parts,
    parts.map((_, index) => `${number}.${index + 1}`),
    `the tabs of ${name}`,
  );
  for (const part of parts) await takeScreen(session, page, `${name}, ${part}`, part);
  const previous = await page.textContent(".parts a:nth-last-child(2)");
  await press(page, "PageUp");
  session.checkEqual(await page.textContent("[aria-current]"), previous, `PageUp in the questions of ${name}`);
  await leaveScreen(page);
  for (const [index, letter] of [...letters].entries()) {
    const choices = await page.locator(".answer").allTextContents();
    const right = "abc".indexOf(letter);
    const given = index === 0 ? (right + 1) % choices.length : right;
    await page.locator(".answer").nth(given).press("Enter");
    const marks = [`${choices[right]}✓ Right answer`];
    if (given !== right) marks.push(`${choices[given]}✗ Wrong answer`);
    session.checkEqual((await readMarks(page)).sort(), marks.sort(), `the marks in ${name}`);
    const verdict = given === right ? /^Right\. \S/ : /^Wrong\. \S/;
    session.check(verdict.test(await page.textContent(".reason")), `an answer in ${name} has no reason`);
    if (index === letters.length - 1) {
      const score = `You got ${letters.length - 1} of ${letters.length} right.`;
      session.checkEqual(await page.textContent(".result b"), score, `the score of ${name}`);
    }
    // This continues only if the focus has moved to the next button.
    await press(page, "Enter");
  }
  return parts.length;
}

async function checkArrowLegend(session, page) {
  const readArrows = async () => ({
    isDrawn: (await page.locator("svg text", { hasText: "→S3" }).count()) > 0,
    isExplained: await page.isVisible(".arrow-meaning"),
  });
  await load(page, `${session.playground}#show=3&scene=1`);
  session.checkEqual(await readArrows(), { isDrawn: false, isExplained: false }, "the arrow on a laptop");
  await page.setViewportSize(phone);
  await page.click("button[data-panel=table]");
  await page.evaluate(nextPaint);
  session.checkEqual(await readArrows(), { isDrawn: true, isExplained: true }, "the arrow on a phone");
}

async function checkLaptop(session) {
  const page = await session.newPage({ viewport: { width: 1366, height: 768 } });
  const readPicture = async (fragment) => {
    await load(page, `${session.playground}#${fragment}`);
    return page
      .locator(".closing-picture .server:visible")
      .evaluateAll((all) => all.map(({ dataset }) => dataset.text));
  };
  const afterFailures = ["down", "down", "FOLLOWING", "FOLLOWING", "LEADING"];
  session.checkEqual(await readPicture("show=1&screen=2"), afterFailures, "the picture of 1.2");
  const linesToLeader = await page.locator(".closing-picture path.s-followsLine[fill=none]").count();
  session.checkEqual(linesToLeader, 2, "the lines from the followers to the leader in 1.2");
  session.checkEqual(await page.$eval("html", (html) => html.scrollHeight), 768, "the height with a picture");
  session.checkEqual(await readPicture("show=1&screen=2&changes=fail-5@3"), afterFailures, "1.2 with a change");
  session.checkEqual(await readPicture("show=4"), [], "the picture below a long table");
  await readPicture("show=15");
  session.checkEqual(await page.locator(".side").count(), 2, "the sides in 15.1, whose run heals the network later");
  for (let number = 1; number <= answerKey.length; number++) {
    await load(page, `${session.playground}#show=${number}`);
    const { height } = await page.locator("h1").boundingBox();
    session.check(height < 30, `the title of lesson ${number} takes two lines`);
  }
}

/** It runs on a phone, where the text of a playing election is behind a switch. */
async function checkKeyboard(session) {
  const page = await session.open(session.pageOf("learn", "3"), { viewport: phone });
  const activate = async (label) => {
    for (let tabs = 0; (await readFocus(page)).trim() !== label; tabs++) {
      if (tabs > 30) throw new Error(`Tab does not reach "${label}"`);
      await press(page, "Tab");
    }
    await press(page, "Enter");
  };
  const { text, hasFigure } = await page.evaluate(readScreen);
  session.check(text.length === 3 && hasFigure, "a phone's first screen lacks the text or the table");
  await press(page, "PageDown");
  session.check((await page.evaluate(() => scrollY)) > 0, "PageDown skips the rest of the table");
  await press(page, "PageUp");
  session.checkEqual((await page.evaluate(readScreen)).text, text, "the text after PageUp");
  await activate("Watch it step by step ›");
  await activate("Text");
  session.checkEqual((await page.evaluate(readScreen)).text, text, "the text on a phone");
  await press(page, "End");
  session.checkEqual(await readLeaders(page), ["S2"], "the leader at the end of the run");
  await activate("Continue ›");
  await activate("Exercise ›");
  await activate("Skip ›");
  await activate("5");
  await press(page, "ArrowLeft");
  session.check(await page.isVisible(".task"), "going back leaves out the exercise");
  await press(page, "ArrowLeft");
  session.checkEqual(await readFocus(page), "not every failure starts an election", "the focus after going back");
  for (const label of ["Exercise ›", "Skip ›", "S3", "Next question ›", "(3, 9)"]) await activate(label);
  session.checkEqual(await page.textContent(".result b"), "You got 2 of 3 right.", "the score after going back");
  await press(page, "Shift+Tab", "Shift+Tab");
  await activate("Answer again");
  session.check((await readFocus(page)).startsWith("The ensemble has 5"), "the first question is not asked again");
  for (const label of ["3", "Next question ›", "S3", "Next question ›", "(3, 9)", "Next lesson ›"])
    await activate(label);
  await press(page, "ArrowLeft");
  await page.waitForSelector(".cards");
  session.checkEqual(await page.locator(".cards a").count(), answerKey.length, "the lessons in the list");
  await page.goBack();
  await page.reload();
  await page.waitForSelector("main");
  session.check((await readScene(page)).heading.startsWith("Lesson 4"), "the address does not open the next lesson");
}

async function press(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
  await page.evaluate(nextPaint);
}

/** Runs in the browser, and returns what is visible without scrolling. */
function readScreen() {
  const fold = Math.min(innerHeight, document.querySelector("footer").getBoundingClientRect().top);
  const findVisible = (selector) =>
    [...document.querySelectorAll(selector)].filter(
      (element) =>
        element.checkVisibility({ visibilityProperty: true }) && element.getBoundingClientRect().bottom < fold,
    );
  return {
    part: document.querySelector("[aria-current]").textContent,
    hasFigure: findVisible(".election-table-rows > g, .stops, figure pre").length > 0,
    text: findVisible(".lesson-text p").map((line) => line.textContent),
  };
}

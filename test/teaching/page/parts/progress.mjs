// Finishes a lesson with stored, blocked and damaged progress, and with a reload between two answers.
import { readFileSync } from "node:fs";
import { clickAction, clickServer, load } from "../session.mjs";

const stored = JSON.parse(readFileSync(new URL("../../../suites/released/frozen/page-progress.json", import.meta.url)));

export async function run(session) {
  const page = await session.open(session.playground);
  const readList = () => page.locator(".course :is(.next, .score)").allTextContents();
  const answerLesson3 = async (questions) => {
    await load(page, `${session.playground}#show=3&part=questions`);
    for (let answered = 0; answered < questions; answered++) {
      await page.click(".answer");
      await page.click(".next");
    }
    await page.click(".course-link");
    await page.reload();
    await page.waitForSelector(".cards");
    return readList();
  };
  const [key] = Object.keys(stored);
  const openWith = async (progress) => {
    await page.evaluate((item) => localStorage.setItem(...item), [key, progress]);
    await page.reload();
    await page.waitForSelector("main");
  };
  const untouched = ["Start lesson 1 ›"];

  await openWith(stored[key]);
  session.checkEqual(await answerLesson3(2), ["Continue with lesson 3 ›", "✓ 2/3", "✓ 2/2"], "an unfinished lesson");
  await load(page, `${session.playground}#show=3&part=questions`);
  session.checkEqual(await page.textContent(".question .quiet"), "Question 3 of 3", "the question after a reload");
  session.checkEqual(await answerLesson3(1), ["Continue with lesson 4 ›", "✓ 2/3", "✓ 2/2", "✓ 2/3"], "a finished one");
  const older = JSON.stringify({ done: { logs: { right: 1, of: 2 }, live: { right: 2, of: 2 } } });
  await openWith(older);
  const withNewQuestions = ["Start lesson 1 ›", "✓ 1/2 new material", "✓ 2/2"];
  session.checkEqual(await readList(), withNewQuestions, "a finished lesson that has gained questions");
  for (const action of ["forget", "cancel", "forget"]) await clickAction(page, action);
  session.checkEqual(await readList(), withNewQuestions, "the list before forgetting is confirmed");
  await clickAction(page, "delete");
  session.checkEqual(await readList(), untouched, "the list after forgetting");
  session.checkEqual(await page.evaluate(() => localStorage.length), 0, "stored items after forgetting");

  await openWith("{");
  session.checkEqual(await answerLesson3(3), [...untouched, "✓ 2/3"], "damaged storage");

  await openWith(JSON.stringify({ answers: { rounds: [9] } }));
  session.checkEqual(await answerLesson3(3), [...untouched, "✓ 2/3"], "an answer that no question offers");

  const saysNotSaved = () => page.isVisible(".course :text('cannot save your progress')");
  const checkResults = async (lesson, expected) => {
    const warning = "main :text('cannot save your progress')";
    await load(page, `${session.playground}#show=${lesson}&part=questions`);
    await page.click(".answer");
    while (!(await page.isVisible(".result"))) for (const control of [".next", ".answer"]) await page.click(control);
    session.checkEqual(await page.isVisible(warning), expected, "whether the score says that it is not saved");
    await load(page, `${session.playground}#show=7&screen=1&part=exercise`);
    for (const sid of [3, 1]) await clickServer(page, sid);
    await page.waitForSelector("[data-outcome=solved]");
    session.checkEqual(await page.isVisible(warning), expected, "whether the solution says that it is not saved");
  };
  session.check(!(await saysNotSaved()), "working storage is said to fail");
  await checkResults(1, false);
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await load(page, `${session.playground}#show=4&part=questions`);
  for (const control of [".answer", ".course-link"]) await page.click(control);
  await page.waitForSelector(".cards");
  session.check(await saysNotSaved(), "the list does not say that the storage is full");
  await checkResults(2, true);
  await page.click(".course-link");

  await page.addInitScript(() =>
    Object.defineProperty(globalThis, "localStorage", {
      get() {
        throw new DOMException("blocked", "SecurityError");
      },
    }),
  );
  await page.reload();
  session.checkEqual(await answerLesson3(3), untouched, "blocked storage");
  session.check(await saysNotSaved(), "the list does not say that the storage is blocked");
  await checkResults(1, true);
  for (const action of ["tryAgain", "mySolution"]) await clickAction(page, action);
  await page.waitForSelector("[data-outcome=solved]");
  return "finished lessons are remembered and forgotten, and blocked or damaged storage does no harm";
}

// Compares a question of "Quiz me" with its picture, and leaves it with Escape.
import type { Page } from "playwright-core";
import { readFocus, readScene, type Session } from "../session.mjs";

export async function run(session: Session) {
  for (const reducedMotion of ["reduce", "no-preference"]) {
    const page: Page = await session.open(`${session.playground}#scene=4`, { reducedMotion });
    const readVotes = async () => [...new Set(await page.locator(".flight, .details .decides dd").allTextContents())];
    for (const key of ["p", "ArrowRight", "ArrowRight", "Enter"]) await page.keyboard.press(key);
    await page.waitForSelector(".verdict");
    session.checkEqual(await readVotes(), ["(4, 7)", "7 < 8"], "the votes of scene 5");

    await page.keyboard.press("ArrowRight");
    await page.waitForSelector(".answer:enabled");
    const { caption } = await readScene(page);
    session.check(/S1 is \(1,\s8\), and it receives the vote \(2,\s8\)/.test(caption), `the question is ${caption}`);
    session.checkEqual(await readVotes(), ["(2, 8)"], "the votes beside the question");
    session.checkEqual(await page.getAttribute(".flight", "data-flight"), "1 0 sent", "the way of the vote");

    for (const key of ["ArrowRight", "Escape"]) await page.keyboard.press(key);
    await page.waitForSelector(".answer:enabled", { state: "detached" });
    session.checkEqual(await readVotes(), ["(4, 7)", "7 < 8"], "the votes after Escape");
    session.checkEqual(await readFocus(page), "Next ›", "the focus after Escape");
  }
  return "a question shows only its own vote, and Escape leaves it";
}

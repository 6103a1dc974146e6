// Works through one lesson: reads it, plays its election, answers its questions and opens the next one.
import { readLeaders, zkElect } from "../session.mjs";

export async function run(session) {
  const page = await session.open(session.pageOf("learn", "3"));
  const { questions, lines } = JSON.parse(zkElect("learn", "3", "--json"));
  session.check((await page.textContent(".lesson")).includes(lines[1]), "the lesson's text differs from that of learn");
  await page.click(".next");
  await page.keyboard.press("End");
  session.checkEqual(await readLeaders(page), ["S2"], "the leader in the lesson's election");
  await page.click(".next");
  await page.click(".lesson .back");
  session.checkEqual(await readLeaders(page), ["S2"], "the leader after going back from the questions");
  await page.goBack();
  for (const { answer, choices } of questions) {
    const { text } = choices.find(({ key }) => key === answer);
    await page.locator(".lesson section").last().getByRole("button", { name: text, exact: true }).click();
  }
  const score = `${questions.length} / ${questions.length}`;
  session.check((await page.textContent(".lesson")).includes(score), "right answers are not accepted");
  await page.click(".next");
  await page.reload();
  session.check((await page.textContent("h1")).startsWith("Lesson 4"), "the address does not open the next lesson");
  return "a lesson can be read, watched and answered";
}

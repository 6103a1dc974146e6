import { expect } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { heightOf, widthOf } from "../../../src/core/render/text-width.ts";
import { fakeIo } from "../fake-io.ts";

/**
 * Runs the program on a terminal, and returns what it prints between one reply of the user and the next.
 *
 * @param reply returns the line that the user types after seeing a screen
 */
export async function screensOf(
  argv: readonly string[],
  reply: (screen: string) => string,
  size = { columns: 80, rows: 24 },
): Promise<string[]> {
  const ran = { code: -1, out: "", err: "", files: {} };
  const screens: string[] = [];
  const takeScreen = () => {
    screens.push(ran.out.replace(/\p{Cc}\[[\d;]*[AJm]/gu, ""));
    ran.out = "";
    return screens.at(-1) ?? "";
  };
  async function* stdin() {
    while (screens.length < 1000) yield `${reply(takeScreen())}\n`;
  }
  const world = { ...size, stdin: stdin(), isTyped: true, env: { LANG: "C.UTF-8", NO_COLOR: "1" } };
  expect(await main(argv, fakeIo(world, ran))).toBe(0);
  takeScreen();
  return screens;
}

/** Only a command may be wider: the terminal wraps it, so that it can still be copied. */
export function expectToFit(screen: string): void {
  const lines = screen.split("\n").filter((line) => !line.trimStart().startsWith("zk-elect "));
  expect(heightOf(screen, 80), screen).toBeLessThanOrEqual(24);
  for (const line of lines) expect(widthOf(line), line).toBeLessThanOrEqual(80);
}

/** Types `lines`, and then quits. Item N of the result is what the Nth line brought up, and item 0 the first screen. */
export function typeLines(command: string, lines: readonly string[]): Promise<string[]> {
  const rest = [...lines];
  return screensOf(command.split(" "), () => rest.shift() ?? "q");
}

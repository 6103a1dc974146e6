/** The command that shows what a built-in scenario teaches. */
export function commandOf(scenario: string): string {
  // Only the full table names election numbers.
  const flags = scenario === "higher-clock-loses" ? " --full" : "";
  return `zk-elect simulate ${scenario}${flags}`;
}

/** Uses no-break spaces, so that a vote such as "(4, 8)" stays on one line. */
export function keepVotesWhole(text: string): string {
  return text.replace(/\([^()]{1,20}\)/g, (vote) => vote.replaceAll(" ", "\u00a0"));
}

/** Fills in a message's placeholders, such as `{count}`. */
export function fillIn(message: string, values: Readonly<Record<string, number | string>>): string {
  return message.replace(/\{(\w+)\}/g, (_, name) => String(values[name]));
}

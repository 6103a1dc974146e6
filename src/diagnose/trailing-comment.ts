/** What people write behind a value to explain it: in a properties file it is a part of the value. */

/** `10 # ticks`, `10 // ticks`, `10 <- ticks`, and `2181#clients`; a path may have a # of its own. */
const comment = /(?:(?<!\s)\s+(?:#|\/\/|<-)|#(?<=(?:^|:)\d+#)).*$/s;

export function hasTrailingComment(value: string): boolean {
  return comment.test(value);
}

/** The value as it is meant. */
export function stripTrailingComment(value: string): string {
  return value.replace(comment, "");
}

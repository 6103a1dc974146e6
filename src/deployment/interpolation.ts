/** Replaces variables in the values of a Compose file (Compose Specification, "Interpolation"). */

/** Matches `$$`, `$NAME`, `${NAME}` and `${NAME:-default}`, whose default may contain one more level of braces. */
const expression = /\$(?:(\$)|([A-Za-z_]\w*)|\{(\w+)(?:(:?)([-+?])((?:[^{}]|\{[^{}]*\})*))?\})/g;

/**
 * The maximum length of a value after variable expansion. Past this length, variables stay unexpanded. Variables that
 * refer to each other could otherwise double in size with each line.
 */
const maxLength = 100_000;

/**
 * Replaces the variables in a string with their values. An unknown variable is replaced with its default, as in
 * `${NAME:-default}`. Without a default, it stays `${NAME}`, because the shell that runs Compose may set it.
 */
export function interpolate(text: string, known: ReadonlyMap<string, string>): string {
  let length = text.length;
  // Treat a value that is only `${NAME:-}` as `${NAME}`: an empty default is useless, so the value must come from the
  // shell.
  const required = text.replace(/^(\$\{\w+):?-\}$/, "$1}");
  return required.replace(expression, (_, dollar, bare, braced, colon, operator, argument = "") => {
    if (dollar) return "$";
    const name: string = bare ?? braced;
    const value = known.get(name);
    const isSet = value !== undefined && (value !== "" || !colon);
    if (operator === "-" && !isSet) return interpolate(argument, known);
    length += value?.length ?? 0;
    if (value === undefined || length > maxLength) return `\${${name}}`;
    return operator === "+" && isSet ? interpolate(argument, known) : value;
  });
}

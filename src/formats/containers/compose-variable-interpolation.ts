/** Replaces variables in the values of a Compose file (Compose Specification, "Interpolation"). */

/** Matches `$$`, `$NAME`, `${NAME}` and `${NAME:-default}`. The default may itself be `${OTHER}`. */
const expression = /\$(?:(\$)|([A-Za-z_]\w*)|\{(\w+)(?:(:?)([-+?])((?:[^{}]|\{[^{}]*\})*))?\})/g;

/**
 * Variable expansion stops when a value reaches this length. Without a limit, lines such as `B=$A$A` could double the
 * size again and again.
 */
const maxLength = 100_000;

/**
 * Replaces the variables in a string with their values. An unknown variable is replaced with its default, as in
 * `${NAME:-default}`. Without a default, it stays `${NAME}`, because the shell that runs Compose may set it.
 */
export function interpolate(text: string, known: ReadonlyMap<string, string>): string {
  let length = text.length;
  // If the whole value is `${NAME:-}`, treat it as unknown rather than as empty. The user probably sets NAME in the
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

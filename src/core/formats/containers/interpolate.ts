/** Compose Specification, "Interpolation". */

/** `$$`, `$NAME`, `${NAME}` and `${NAME:-default}`. The default may itself be `${OTHER}`. */
const expression = /\$(?:(\$)|([A-Za-z_]\w*)|\{(\w+)(?:(:?)([-+?])((?:[^{}]|\{[^{}]*\})*))?\})/g;

/** Lines such as `B=$A$A` could double the size again and again. */
const maxLength = 100_000;

/** An unknown variable without a default stays `${NAME}`, because the shell that runs Compose may set it. */
export function interpolate(text: string, known: ReadonlyMap<string, string>): string {
  let length = text.length;
  // A whole value of `${NAME:-}` is unknown rather than empty: the user probably sets NAME in the shell.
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

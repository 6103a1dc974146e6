/**
 * This file finds passwords and other secrets in text. To stay fast on long input, the search looks back only a fixed
 * number of characters from each setting's name.
 */

/** A range of offsets; `to` is exclusive. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** A quick test for whether a text may contain a secret. Most texts do not match, and are not scanned further. */
const mayContainSecret = /pass|pwd|secret|token|credential|digest|key|auth|user|:\/\/|-u |密码/i;

/**
 * Matches the names of password settings: `ssl.keyStore.password`, `ZOO_SERVER_PASSWORDS`, `DB_PASSWORD_2`,
 * `-storepass`, but not `PASSWORD_FILE` or `passwordPath`.
 */
const passwordKey =
  /(?:pass(?:word|wd|phrase)s?(?:_(?!file|path|dir)[a-z\d]+)?|pwd|(?:^|[_.-]|store|key)pass|密码)\d*$/i;
const secretOrTokenKey =
  /(?:secret|token|credential|super_?digest|authorization|(?:api|access|secret|private)[_.-]?key)s?\d*$/i;
/** In a JAAS file, `user_NAME="…"` sets the password of NAME. */
const jaasKey = /^user_./;

/**
 * How many characters the search for secrets may look back from a setting such as `password=`. It also limits how much
 * of the setting's name is examined.
 */
const lookBehind = 80;

const separator = /(?:\\?["'])?[ \t]*[=:：][ \t]*/y;
const spaces = /[ \t]+(?![ \t-])/y;
/** Matches `, value: ` in `name: DB_PASSWORD, value: x`. Kubernetes writes environment variables this way. */
const pairedValue = /(?:\\?["'])?[\s,]+(?:\\?["'])?value(?:\\?["'])?[ \t]*:[ \t]*/y;
const xmlValue = /(?:<\/name>\s*<value)?>/y;
/**
 * Matches a Kubernetes environment variable whose value comes first, as in `value: x, name: DB_PASSWORD`. The match
 * begins right after the word `value`, and captures `x` and `DB_PASSWORD`.
 */
const valueThenName = /["']?: ?([^\r\n]{1,200}?)(?:,|\r?\n)\s{0,80}["']?name["']?: ?["']?([\w.-]{1,80})/dy;
/** Matches `user:password` after the words `digest`, `-u` and `--user`. Each pattern captures the password. */
const credentials: ReadonlyMap<string, RegExp> = new Map([
  ["digest", /[ :]["']?[^\s:]{1,80}:(\S+)/dy],
  ["-u", / ["']?[^\s:]{1,80}:(?!\d+\s)(\S+)/dy],
  ["--user", /[ =]["']?[^\s:]{1,80}:(?!\d+\s)(\S+)/dy],
]);
const urlPassword = /:\/\/[^\s:/@]{0,80}:([^\s/]{1,200})@/dy;

const javaException = /(?:[a-z]\w{0,40}\.){2,12}[\w$]{0,80}(?:Exception|Error)\b/y;
const port = /:\d{1,5}\b/y;
const openingQuote = /\\?["']|“/y;

const lineEnd = /[\r\n]/g;
const wordEnd = /(?<!\\)[ \t]|[\r\n]/g;
const nextSetting = /[ \t](?:--?[A-Za-z]|[\w.-]{1,80}=)|[\r\n]/g;
/** Matches the end of an unquoted value inside braces: a line break, or `, sid: ` in `{ password: a, sid: 1 }`. */
const nextField = /, ["']?[\w.-]{1,80}["']?: |[\r\n]/g;
const closingQuotes: Readonly<Record<string, RegExp>> = {
  // Each key is an opening quote, and its regex finds the end of the quoted value. A quote in the middle of a word does
  // not end the value.
  '"': /(?<!\\)"(?![^\s,;)\]}\\"])|[\r\n]/g,
  "'": /(?<![\\'])'(?![^\s,;)\]}"])|[\r\n]/g,
  '\\"': /(?<!\\)\\"|[\r\n]/g,
  "\\'": /\\'|[\r\n]/g,
  "“": /[”\r\n]/g,
};
const nextLine = /\r?\n([ \t]*)/y;

/** Returns where the secrets in a text are, in order and without overlaps. A secret can span several lines. */
export function findSecrets(text: string): Span[] {
  if (!mayContainSecret.test(text)) return [];
  const spans: Span[] = [];
  const words = /[\w.-]+|密码/g;
  for (let word = words.exec(text); word; word = words.exec(text)) {
    const span = secretAfter(text, word[0], word.index);
    if (!span || span.to <= span.from) continue;
    spans.push(span);
    words.lastIndex = span.to;
  }
  return spans;
}

function isSecretKey(word: string): boolean {
  const end = word.slice(-lookBehind);
  return passwordKey.test(end) || secretOrTokenKey.test(end) || jaasKey.test(word);
}

/** Returns the position of the secret after `word`, as in "password=…", or undefined. `word` is at offset `start`. */
function secretAfter(text: string, word: string, start: number): Span | undefined {
  const end = start + word.length;
  if (isSecretKey(word)) return valueOfKey(text, word, start);
  const found = matchAt(word === "value" ? valueThenName : (credentials.get(word) ?? urlPassword), text, end);
  const [from, to] = found?.indices?.[1] ?? [];
  if (from === undefined || to === undefined) return undefined;
  if (word !== "value") return { from, to };
  // Accept `value: x, name: DB_PASSWORD` only if `- ` or `{` comes right before `value`. Otherwise the name may belong
  // to the next variable in the Kubernetes `env` list.
  return /(?:- |\{\s*)["']?$/.test(textBefore(text, start)) && isSecretKey(found?.[2] ?? "") ? { from, to } : undefined;
}

/**
 * Returns the position of the value in a setting such as `password=…`, or undefined if `key` has no value there. `key`
 * is at offset `start`.
 */
function valueOfKey(text: string, key: string, start: number): Span | undefined {
  const end = start + key.length;
  const before = textBefore(text, start);
  const after = (pattern: RegExp) => (matchAt(pattern, text, end) ? pattern.lastIndex : undefined);

  const inXml = /<(?:name>)?$/.test(before) ? after(xmlValue) : undefined;
  if (inXml !== undefined) return { from: inXml, to: search(/[<\r\n]/g, text, inXml) };

  const isInBraces = /\{[^{}\r\n]*$/.test(before);
  const paired = after(pairedValue);
  if (paired !== undefined) {
    const indent = /\n([ \t]*)\S+[ \t]*$/.exec(text.slice(end, paired))?.[1];
    return indent === undefined
      ? inlineValue(text, paired, isInBraces ? nextField : nextSetting)
      : blockValue(text, paired, indent.length);
  }

  const isOption = key.startsWith("-");
  const prefix = /(?:^|[\r\n])([ \t\ufeff]*(?:[-#] *|export )?)["']?$/.exec(before)?.[1];
  const beginsLine = prefix !== undefined && !isOption;
  // Find where the secret setting's value starts: after `=` or `:`, or after a space in command-line options and Java
  // properties.
  const from = after(separator) ?? (isOption || (beginsLine && /\w[._]\w/.test(key)) ? after(spaces) : undefined);
  if (from === undefined || matchAt(javaException, text, from)) return undefined;
  const separatorText = text.slice(end, from);
  const isPathOrHost = before.endsWith("/") || (matchAt(port, text, end) && !passwordKey.test(key.slice(-lookBehind)));
  if (separatorText.startsWith(":") && isPathOrHost) return undefined;

  if (beginsLine) return blockValue(text, from, separatorText.includes(":") ? prefix.length : Number.POSITIVE_INFINITY);
  // If a quote opens before the key, as in `-e "KEY=two words"`, the value extends to the matching closing quote.
  const enclosing = /^\\?["']/.test(separatorText) ? undefined : closingQuotes[/\\?["']$/.exec(before)?.[0] ?? ""];
  const isShellWord = isOption || /(?:^|\s)(?:-e|--env|--set)[ =]$/.test(before);
  const unquotedEnd = isInBraces && separatorText.includes(":") ? nextField : nextSetting;
  return inlineValue(text, from, enclosing ?? (isShellWord ? wordEnd : unquotedEnd));
}

/**
 * Returns the position of a single-line value that starts at `from`. A quoted value ends at its closing quote, and an
 * unquoted one at the next match of `terminator`.
 */
function inlineValue(text: string, from: number, terminator: RegExp): Span {
  const quote = matchAt(openingQuote, text, from)?.[0] ?? "";
  const start = from + quote.length;
  return { from: start, to: search(closingQuotes[quote] ?? terminator, text, start) };
}

/**
 * Returns the position of a value that may span several lines. The value continues on lines that are indented by more
 * than `indent`, and after a trailing backslash.
 */
function blockValue(text: string, from: number, indent: number): Span {
  let to = search(lineEnd, text, from);
  for (let next = matchAt(nextLine, text, to); next; next = matchAt(nextLine, text, to)) {
    if (text[to - 1] !== "\\" && (next[1] ?? "").length <= indent) break;
    to = search(lineEnd, text, to + next[0].length);
  }
  return { from, to };
}

function textBefore(text: string, offset: number): string {
  return text.slice(Math.max(0, offset - lookBehind), offset);
}

/** Runs a regular expression from `offset`. It must have the `y` or `g` flag. */
function matchAt(pattern: RegExp, text: string, offset: number): RegExpExecArray | null {
  pattern.lastIndex = offset;
  return pattern.exec(text);
}

/** Returns the offset of the next match, or `text.length` if there is none. `pattern` needs the `g` flag. */
function search(pattern: RegExp, text: string, offset: number): number {
  return matchAt(pattern, text, offset)?.index ?? text.length;
}

/** The state of the page, which lives in the URL fragment: `#show=partition&changes=fail-5@2&scene=5&lang=zh-CN`. */

export interface Address {
  /** The name of a scenario, or the number of a lesson, starting at 1. */
  readonly show?: string | undefined;
  /** The user's changes, in the form of `formatChanges`. */
  readonly changes?: string | undefined;
  /** The number of the scene, starting at 1. Without it, a lesson opens at its text. */
  readonly scene?: string | undefined;
  /** `questions` if a lesson's questions are open. */
  readonly part?: string | undefined;
  /** The selected server: its sid, or the heading of another column. */
  readonly server?: string | undefined;
  readonly lang?: string | undefined;
}

const fields = ["show", "changes", "scene", "part", "server", "lang"] as const;

export function parseAddress(fragment: string): Address {
  const parameters = new URLSearchParams(fragment.replace(/^#/, ""));
  return Object.fromEntries(fields.map((field) => [field, parameters.get(field) ?? undefined]));
}

export function formatAddress(address: Address): string {
  // These three characters are allowed in a fragment, and keep the list of changes readable.
  const encode = (value: string) => encodeURIComponent(value).replace(/%(40|2C|3A)/g, decodeURIComponent);
  return `#${fields.flatMap((field) => (address[field] ? [`${field}=${encode(address[field])}`] : [])).join("&")}`;
}

/**
 * Chooses the language of the page. The address comes first, then a language other than English in which the file was
 * written, and then the browser's preferences.
 */
export function chooseLanguage(named: string | undefined, written: string, preferred: readonly string[]): string {
  const fromTag = (tag = "") => {
    if (/^zh\b/i.test(tag)) return /\b(Hant|TW|HK|MO)\b/i.test(tag) && !/Hans/i.test(tag) ? "zh-TW" : "zh-CN";
    return /^en\b/i.test(tag) ? "en" : undefined;
  };
  return [named, ...(written === "en" ? preferred : [written])].map(fromTag).find(Boolean) ?? written;
}

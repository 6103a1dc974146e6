/** The state of the page, which lives in the URL fragment: `#show=partition&changes=fail-5@2&scene=5&lang=zh-CN`. */

export interface Address {
  /** The name of the scenario that the HTML page shows, or the number of the lesson (starting at 1). */
  readonly show?: string | undefined;
  /**
   * The user's edits to the scenario, encoded by `formatChanges`. For example, `fail-5@2` means that server 5 crashes
   * after step 2.
   */
  readonly changes?: string | undefined;
  /** The number of the animation scene on display, starting at 1. If absent, a lesson shows its introduction. */
  readonly scene?: string | undefined;
  /** "questions" if the HTML page shows the quiz at the end of a lesson. Otherwise, this field is absent. */
  readonly part?: string | undefined;
  /**
   * The server that the user has selected, such as "3" for S3. In some protocols, the user can also select the
   * ZooKeeper service. The value is then the name that the page shows for it, such as "ZooKeeper".
   */
  readonly server?: string | undefined;
  readonly lang?: string | undefined;
}

const fields = ["show", "changes", "scene", "part", "server", "lang"] as const;

export function parseAddress(fragment: string): Address {
  const parameters = new URLSearchParams(fragment.replace(/^#/, ""));
  return Object.fromEntries(fields.map((field) => [field, parameters.get(field) ?? undefined]));
}

export function formatAddress(address: Address): string {
  // Leave `@`, `,` and `:` unescaped. They are valid in a URL fragment, and keep the list of changes readable.
  const encode = (value: string) => encodeURIComponent(value).replace(/%(40|2C|3A)/g, decodeURIComponent);
  return `#${fields.flatMap((field) => (address[field] ? [`${field}=${encode(address[field])}`] : [])).join("&")}`;
}

/**
 * Chooses the page's language, in this order:
 * 1. the language in the URL (`urlLanguage`)
 * 2. the language that the page was generated in (`pageLanguage`), unless it is English
 * 3. the browser's preferred languages
 */
export function chooseLanguage(
  urlLanguage: string | undefined,
  pageLanguage: string,
  browserLanguages: readonly string[],
): string {
  const fromTag = (tag = "") => {
    if (/^zh\b/i.test(tag)) return /\b(Hant|TW|HK|MO)\b/i.test(tag) && !/Hans/i.test(tag) ? "zh-TW" : "zh-CN";
    return /^en\b/i.test(tag) ? "en" : undefined;
  };
  return (
    [urlLanguage, ...(pageLanguage === "en" ? browserLanguages : [pageLanguage])].map(fromTag).find(Boolean) ??
    pageLanguage
  );
}

/**
 * Lists the fields of JSON documents, as lines such as `<vote>.vote zxid:string`. The first word is the place of an
 * object, with its `type` and `kind`. A null has no type, because it only means that the value is absent this time.
 */
export function listFields(value: unknown, path = "", fields = new Set<string>()): Set<string> {
  if (Array.isArray(value)) {
    for (const item of value) listFields(item, `${path}[]`, fields);
  } else if (typeof value === "object" && value !== null) {
    const { type, kind } = value as Record<string, unknown>;
    const tags = [type, kind].filter((tag) => typeof tag === "string");
    const place = tags.length > 0 ? `${path}<${tags.join(",")}>` : path;
    for (const [name, inner] of Object.entries(value)) {
      fields.add(`${place || "."} ${name}`);
      if (inner !== null) fields.add(`${place || "."} ${name}:${Array.isArray(inner) ? "list" : typeof inner}`);
      listFields(inner, `${place}.${name}`, fields);
    }
  }
  return fields;
}

/** Writes one line for each place, with all its fields. */
export function formatFields(fields: ReadonlySet<string>): string {
  const typed = new Set([...fields].flatMap((field) => /^.* [^:]+(?=:)/.exec(field) ?? []));
  const namesByPlace = new Map<string, string[]>();
  for (const field of fields) {
    if (typed.has(field)) continue;
    const [place = "", name = ""] = field.split(" ");
    namesByPlace.set(place, [...(namesByPlace.get(place) ?? []), name]);
  }
  return Array.from(namesByPlace, ([place, names]) => `${place} ${names.join(" ")}\n`).join("");
}

export function parseFields(text: string): string[] {
  return text
    .trimEnd()
    .split("\n")
    .flatMap((line) => {
      const [place, ...names] = line.split(" ");
      return names.map((name) => `${place} ${name}`);
    });
}

/** "1, 2 and 4" */
export function joinList(items: readonly (string | number)[], lastSeparator: string): string {
  if (items.length < 2) return items.join("");
  return `${items.slice(0, -1).join(", ")}${lastSeparator}${items.at(-1)}`;
}

/** Sorts the sids. Four or more consecutive ones become a range, such as "S1-S4". */
export function formatServerRanges(sids: readonly number[], rangeSeparator: string): string[] {
  const sorted = [...new Set(sids)].sort((a, b) => a - b);
  const texts: string[] = [];
  for (let at = 0; at < sorted.length;) {
    let last = at;
    while (sorted[last + 1] === (sorted[last] ?? 0) + 1) last++;
    if (last - at >= 3) texts.push(`S${sorted[at]}${rangeSeparator}S${sorted[last]}`);
    else for (let each = at; each <= last; each++) texts.push(`S${sorted[each]}`);
    at = last + 1;
  }
  return texts;
}

/** As in `09:53:30,635`, `09:53:30.635Z` and `1763805210635`. */
export function hasSubsecondPrecision(at: string): boolean {
  return /\d:\d\d:\d\d[.,:]\d|^\d{13,}$|^\d{9,}[.,]\d|^\d{17}/.test(at);
}

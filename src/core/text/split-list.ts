/**
 * Splits a list on the command line at commas or spaces, because npm's wrapper for PowerShell turns `a,b` into `"a b"`.
 * Two commas enclose an empty item.
 */
export function splitList(text: string): string[] {
  return text.trim().split(/\s*[,，、]\s*|\s+/);
}

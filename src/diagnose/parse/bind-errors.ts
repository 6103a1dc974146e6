/** The JVM uses the language of its host, so Chinese messages are matched too. */
export function classifyBindError(cause: string): "in-use" | "foreign" | "denied" | "family" | "other" {
  if (/assign|not available|无法指定|无法分配|不能指定/i.test(cause)) return "foreign";
  if (/(?:Protocol|Address) family/.test(cause)) return "family";
  if (/denied|forbidden|权限/i.test(cause)) return "denied";
  return /BindException|Failed to bind|in use|already allocated|requested port/.test(cause) ? "in-use" : "other";
}

/** Classifies the errors that Java reports when it cannot listen on an address. */

/**
 * Returns why an address cannot be bound. It also matches Chinese messages, because the JVM uses the language of its
 * host.
 */
export function classifyBindError(cause: string): "in-use" | "foreign" | "denied" | "family" | "other" {
  if (/assign|not available|无法指定|无法分配|不能指定/i.test(cause)) return "foreign";
  if (/(?:Protocol|Address) family/.test(cause)) return "family";
  if (/denied|forbidden|权限/i.test(cause)) return "denied";
  return /BindException|Failed to bind|in use|already allocated|requested port/.test(cause) ? "in-use" : "other";
}

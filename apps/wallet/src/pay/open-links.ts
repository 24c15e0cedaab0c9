/**
 * Asks the browser to open `mob:` links with this wallet, subject to the user's approval. Returns whether the browser
 * supports this.
 */
export function openLinksHere(): boolean {
  const url = new URL(location.href);
  url.search = "";
  // The browser replaces `%s` with the link.
  url.hash = "";
  try {
    navigator.registerProtocolHandler("mob", `${url.href}#/pay?code=%s`);
    return true;
  } catch {
    return false;
  }
}

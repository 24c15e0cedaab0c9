/**
 * Forwards a released anchor in an index of the API reference to its subject, which is the link after it. It replaces
 * the history entry, so that the Back button skips the index.
 */
export function forwardReleasedAnchor(): void {
  const anchor = document.getElementById(location.hash.slice(1));
  if (!anchor?.matches(".api-reference li > a:empty")) return;
  let link = anchor.nextElementSibling;
  while (link?.matches("a:empty")) link = link.nextElementSibling;
  if (link instanceof HTMLAnchorElement) location.replace(link.href);
}

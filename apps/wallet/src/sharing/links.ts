/** Returns a `mob:` link that opens the code in an installed wallet. */
export function mobLink(code: string): string {
  return `mob:///b58/${code}`;
}

/**
 * Returns a link that opens this wallet with the code on the Send page. The code is in the URL fragment, which servers
 * never see.
 */
export function webLink(code: string): string {
  return appLink(`/pay?code=${code}`);
}

/** Returns a link that opens a route of this wallet. */
export function appLink(path: string): string {
  const url = new URL(location.href);
  url.search = "";
  url.hash = path;
  return url.href;
}

/**
 * Returns the part of a host name that probably identifies its operator, such as `example.com` or `example.co.uk`. An IP
 * address is returned unchanged. Under an unrecognized public suffix, all hosts count as one operator.
 */
export function guessOperatorDomain(host: string): string {
  const name = host.toLowerCase().replace(/\.$/, "");
  if (/^[\d.]+$|:/.test(name)) return name;
  const labelCount = /\.(ac|co|com|net|org)\.[a-z]{2}$/.test(name) ? 3 : 2;
  return name.split(".").slice(-labelCount).join(".");
}

/**
 * Parses the two connection string formats of libpq (PostgreSQL manual, "Connection Strings"). `pg-connection-string`
 * and `URL` accept neither several hosts nor keyword/value strings, and decode `+` as a space.
 *
 * Errors never quote the input, because any part of a malformed string may be part of the password. Logs and connection
 * errors do quote hosts, users, databases and paths. A string is therefore rejected, even if libpq would accept it, if a
 * mistake may have moved the password into one of those values. These checks read the NFKC form, because an input method
 * may have typed a full-width separator.
 */
import { isIP } from "node:net";
import { invalidUrl } from "./error.ts";

const ENCODING_HINT = "percent-encode special characters in the user name, password and database name";

const URL_PARTS =
  /^postgres(?:ql)?:\/\/(?:(?<user>[^@/:]*)(?::(?<password>[^@/]*))?@)?(?<hosts>[^/?]*)(?:\/(?<dbname>[^?]*))?(?:\?(?<query>.*))?$/s;
const HOST_AND_PORT = /^(?:\[(?<ipv6>[^\]]+)\]|(?<name>[^:[][^:]*)?)(?::(?<port>.*))?$/s;
const KEYWORD_AND_VALUE = /\s*([^\s=]+)\s*=\s*(?:'((?:[^'\\]|\\.)*)'|(?![\s'])((?:[^\s\\]|\\.)*))\s*/gsy;

const SECRETS: ReadonlySet<string> = new Set(["password", "sslpassword"]);
/** Matches the parts of a connection string that hold a password: its keyword, a URL, or `user:password@`. */
const CREDENTIALS = /(?:password|passwd|pwd)\W*?[=:]|:\/\/|:[^/\\]*@/i;
const HOST_NAME = /^[\p{L}\p{N}_.-]*$/u;

/** Returns the parameters in a connection string by keyword. @throws PostgresError `InvalidUrl` */
export function parseConnectionString(text: string): Map<string, string> {
  const url = URL_PARTS.exec(text)?.groups;
  const pairs = url === undefined ? keywordParameters(text) : urlParameters(url);
  for (const [keyword, value] of pairs) requireNoCredentials(keyword, value);
  const parameters = new Map(pairs);
  if (parameters.get("user")?.normalize("NFKC").includes(":") && !parameters.has("password"))
    throw invalidUrl('the user name contains ":" and there is no password; specify the two separately');
  return parameters;
}

/** Checks that a value is safe to log, unless its parameter is a secret. @throws PostgresError `InvalidUrl` */
export function requireNoCredentials(keyword: string, value: string): void {
  if (SECRETS.has(keyword)) return;
  if (CREDENTIALS.test(value.normalize("NFKC"))) {
    throw invalidUrl(
      "the value of a parameter or of a PG* variable contains a URL or a password; specify each parameter separately",
    );
  }
  const isHost = (host: string) => host.startsWith("/") || isIP(host) !== 0 || HOST_NAME.test(host);
  if (keyword === "host" && !value.split(",").every(isHost))
    throw invalidUrl("each host must be a host name, an IP address or the absolute path of a directory");
}

function keywordParameters(text: string): [string, string][] {
  if (/postgres(?:ql)?:\/\//i.test(text)) {
    throw invalidUrl(
      "expected only the URL, starting with postgres:// in lowercase; remove any variable name, quotes or other text around it",
    );
  }
  const pairs = [...text.matchAll(KEYWORD_AND_VALUE)];
  const parsedLength = pairs.reduce((length, [pair]) => length + pair.length, 0);
  if (text.slice(parsedLength).trim() !== "" || pairs.some(([, keyword]) => keyword?.includes(":"))) {
    throw invalidUrl("expected postgres://user:password@host:port/database, or keyword=value pairs");
  }
  for (const [, keyword = "", , plain = ""] of pairs) {
    // Only these values commonly contain "=".
    if (SECRETS.has(keyword) || keyword === "options" || !/[;=]/.test(plain.normalize("NFKC"))) continue;
    throw invalidUrl(
      'separate keyword=value pairs with spaces, not with semicolons or other characters; put a value in single quotes if it is empty or contains ";" or "="',
    );
  }
  return pairs.map(([, keyword = "", quoted, plain = ""]) => [
    keyword,
    (quoted ?? plain).replace(/\\(.)/gs, "$1"),
  ]);
}

function urlParameters(url: Readonly<Record<string, string | undefined>>): [string, string][] {
  const { user = "", password, hosts = "", dbname = "", query = "" } = url;
  requireSeparateParts(...[user, password, hosts, dbname].map((part) => part?.normalize("NFKC")));
  const addresses = hosts.split(",").map((address) => {
    const parts = HOST_AND_PORT.exec(address)?.groups;
    if (parts === undefined) throw invalidUrl("malformed IPv6 address; expected a host such as [::1]:5432");
    return { host: parts.ipv6 ?? parts.name ?? "", port: parts.port ?? "" };
  });
  const host = addresses.map((address) => address.host).join(",");
  const port = addresses.map((address) => address.port).join(",");
  const components = Object.entries({ user, password, host, port, dbname }).flatMap(
    ([keyword, value]): [string, string][] => (value ? [[keyword, decode(value)]] : []),
  );
  return [...components, ...(query === "" ? [] : query.replace(/&$/, "").split("&").map(queryParameter))];
}

/** Checks that no part of a URL contains the separator of another part. @throws PostgresError `InvalidUrl` */
function requireSeparateParts(user = "", password = "", hosts = "", dbname = ""): void {
  // With an unescaped "@" or "/" in the password, its remainder would be logged as the host or database name.
  if (hosts.includes("@") || dbname.includes("@") || /[?&](?:ssl)?password=/.test(password)) {
    throw invalidUrl(`unexpected "@"; ${ENCODING_HINT}`);
  }
  if (/[\s;&=]/.test(user + hosts + dbname) || dbname.includes(":")) {
    throw invalidUrl(
      `unexpected separator or whitespace; start the parameters with "?", join them with "&", and ${ENCODING_HINT}`,
    );
  }
}

function queryParameter(pair: string): [string, string] {
  const [keyword, value, ...extra] = pair.split("=").map(decode);
  if (keyword === undefined || value === undefined || extra.length > 0) {
    throw invalidUrl('each query parameter needs exactly one "="; write %3D for an "=" in a value');
  }
  // libpq accepts this JDBC parameter too.
  return keyword === "ssl" && value === "true" ? ["sslmode", "require"] : [keyword, value];
}

function decode(text: string): string {
  try {
    if (!text.includes("%00")) return decodeURIComponent(text);
  } catch {
    // The error below covers both cases.
  }
  throw invalidUrl(`malformed percent-encoding; ${ENCODING_HINT}`);
}

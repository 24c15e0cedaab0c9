/**
 * Parses the two connection string formats of libpq (PostgreSQL manual, "Connection Strings"). `pg-connection-string`
 * and `URL` accept neither several hosts nor keyword/value strings, and decode `+` as a space.
 *
 * Errors never quote the input, because any part of a malformed string may be part of the password.
 */
import { invalidUrl } from "./error.ts";

const ENCODING_HINT = "percent-encode special characters in the user name, password and database name";

const URL_PARTS =
  /^postgres(?:ql)?:\/\/(?:(?<user>[^@/:]*)(?::(?<password>[^@/]*))?@)?(?<hosts>[^/?]*)(?:\/(?<dbname>[^?]*))?(?:\?(?<query>.*))?$/s;
const HOST_AND_PORT = /^(?:\[(?<ipv6>[^\]]+)\]|(?<name>[^:[][^:]*)?)(?::(?<port>.*))?$/s;
const KEYWORD_AND_VALUE = /\s*([^\s=]+)\s*=\s*(?:'((?:[^'\\]|\\.)*)'|(?![\s'])((?:[^\s\\]|\\.)*))\s*/gsy;

/** Returns the parameters in a connection string by keyword. @throws PostgresError `InvalidUrl` */
export function parseConnectionString(text: string): Map<string, string> {
  const url = URL_PARTS.exec(text)?.groups;
  return new Map(url === undefined ? keywordParameters(text) : urlParameters(url));
}

function keywordParameters(text: string): [string, string][] {
  const pairs = [...text.matchAll(KEYWORD_AND_VALUE)];
  const parsedLength = pairs.reduce((length, [pair]) => length + pair.length, 0);
  if (text.slice(parsedLength).trim() !== "" || pairs.some(([, keyword]) => keyword?.includes(":"))) {
    throw invalidUrl("expected postgres://user:password@host:port/database, or keyword=value pairs");
  }
  return pairs.map(([, keyword = "", quoted, plain = ""]) => [
    keyword,
    (quoted ?? plain).replace(/\\(.)/gs, "$1"),
  ]);
}

function urlParameters(url: Readonly<Record<string, string | undefined>>): [string, string][] {
  const { user, password, hosts = "", dbname, query = "" } = url;
  // With an unescaped "@" or "/" in the password, its remainder would be logged as the host or database name.
  const mayHavePassword = password !== undefined || hosts.includes(":");
  if (hosts.includes("@") || (mayHavePassword && dbname?.includes("@"))) {
    throw invalidUrl(`unexpected "@"; ${ENCODING_HINT}`);
  }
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

import { WireError } from "./error.ts";
import { SERVICES, type ServiceKind } from "./services.ts";

const UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** The components of a service URI. Query parameters are not interpreted. */
export interface ServiceUriParts {
  /** The normalized URL, whose path ends with a slash. */
  readonly url: URL;
  /** Whether the scheme requires TLS. */
  readonly useTls: boolean;
  /** The port in the URI, or the service's default port. */
  readonly port: number;
  readonly username: string;
  readonly password: string;
}

/**
 * Parses a service URI (01 section 2.16). Unlike `ServiceUri`, this function does not pull cryptography code into a
 * bundle.
 *
 * @throws WireError `UrlParse`, `MissingHost`, `UnknownScheme`, `PercentDecoding`
 */
export function readServiceUri(kind: ServiceKind, text: string): ServiceUriParts {
  const { scheme, securePort, insecurePort } = SERVICES[kind];
  const path = `${scheme} URI`;
  if (!URL.canParse(text)) throw new WireError("UrlParse", "is not a URL", path);
  const url = new URL(text);
  if (!url.pathname.endsWith("/")) url.pathname = `${url.pathname}/`;
  if (url.hostname === "") throw new WireError("MissingHost", "has no host", path);
  if (url.protocol !== `${scheme}:` && url.protocol !== `insecure-${scheme}:`) {
    const reason = `the scheme must be ${scheme} or insecure-${scheme}`;
    throw new WireError("UnknownScheme", reason, path);
  }
  const useTls = url.protocol === `${scheme}:`;
  return {
    url,
    useTls,
    port: url.port === "" ? (useTls ? securePort : insecurePort) : Number(url.port),
    username: percentDecode(url.username, `${path}.username`),
    password: percentDecode(url.password, `${path}.password`),
  };
}

/** Decodes `%xx` escapes. A percent sign that does not start an escape is left unchanged. */
function percentDecode(text: string, path: string): string {
  // The input is ASCII, because the URL parser has already percent-encoded everything else.
  const bytes: number[] = [];
  for (let index = 0; index < text.length; index++) {
    const escaped = /^%([0-9a-fA-F]{2})/.exec(text.slice(index, index + 3));
    if (escaped !== null) index += 2;
    bytes.push(escaped === null ? text.charCodeAt(index) : Number.parseInt(escaped[1]!, 16));
  }
  try {
    return UTF8.decode(Uint8Array.from(bytes));
  } catch (cause) {
    throw new WireError("PercentDecoding", "is not valid UTF-8 after percent-decoding", path, cause);
  }
}

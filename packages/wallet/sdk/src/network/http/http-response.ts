import { Code, ConnectError } from "@connectrpc/connect";
import { concat } from "@mobilecoin-ts/crypto";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";

/** The maximum size of an error response, in bytes. */
const MAX_ERROR_BYTES = 64 * 1024;
/** The maximum length of the error reason that is reported. */
const MAX_REASON_LENGTH = 300;

/** The delay in seconds after a rate-limit response that has no `Retry-After` header. */
const DEFAULT_RETRY_AFTER = "1";

/** The codec for `google.rpc.Status`. It omits the `details` field, which is unused. */
const statusCodec: Codec<{ readonly code: number; readonly message: string }> = message("Status", {
  code: f.uint32(1),
  message: f.string(2),
});

/** Maps HTTP statuses to RPC codes. It applies to responses from a proxy or gateway, not from the service itself. */
const CODES: ReadonlyMap<number, Code> = new Map([
  [401, Code.Unauthenticated],
  [404, Code.Unimplemented],
  [408, Code.DeadlineExceeded],
  [410, Code.Unimplemented],
  [413, Code.ResourceExhausted],
  [426, Code.Unimplemented],
  [429, Code.ResourceExhausted],
  [501, Code.Unimplemented],
  [504, Code.DeadlineExceeded],
]);

/** The HTTP statuses indicating that a proxy or firewall has blocked the client, for example because of its country. */
const BLOCKED_STATUSES = [403, 451];
const BLOCKED_HINT =
  "the operator may block this country, IP address or app; try another server or contact the operator";

/** Returns whether a proxy or firewall blocked the request before it reached the service. */
export function isBlocked({ code, rawMessage }: ConnectError): boolean {
  return code === Code.FailedPrecondition && rawMessage.endsWith(BLOCKED_HINT);
}

/**
 * Returns whether an error means that a server or its proxy does not allow the method. It applies only to valid,
 * unattested requests, because an attested call reports a lost session as `PermissionDenied`.
 */
export function isMethodRejected(error: unknown): boolean {
  if (!(error instanceof ConnectError)) return false;
  return (
    isBlocked(error) || [Code.Unimplemented, Code.PermissionDenied, Code.InvalidArgument].includes(error.code)
  );
}

/**
 * Reads a response body in full, and calls `onProgress` at the start and after each chunk.
 *
 * @throws ConnectError `ResourceExhausted` if the body exceeds `maxBytes`.
 */
export async function readBody(
  response: Response,
  maxBytes: number,
  onProgress?: () => void,
): Promise<Uint8Array> {
  const checkLength = (length: number) => {
    if (length <= maxBytes) return;
    throw new ConnectError(`the response exceeds the limit of ${maxBytes} bytes`, Code.ResourceExhausted);
  };
  checkLength(Number(response.headers.get("content-length")));
  const reader = response.body?.getReader?.();
  if (reader === undefined) {
    // React Native has no streams.
    const whole = new Uint8Array(await response.arrayBuffer());
    checkLength(whole.length);
    return whole;
  }
  const parts: Uint8Array[] = [];
  for (let length = 0; ;) {
    onProgress?.();
    const { done, value } = await reader.read();
    if (done) return concat(...parts);
    length += value.length;
    checkLength(length);
    parts.push(value);
  }
}

/** Converts a response whose status is not 200 to an error. The response headers become the error's metadata. */
export async function refusalOf(response: Response): Promise<ConnectError> {
  const { status } = response;
  const headers = new Headers(response.headers);
  const rpcStatus = statusIn(await readBody(response, MAX_ERROR_BYTES).catch(() => new Uint8Array(0)));
  // Browsers hide the status of a redirect. The server may have processed the request, so the error code must not imply
  // that the request was rejected.
  if (response.type === "opaqueredirect" || (status >= 300 && status < 400)) {
    const reason = "the server responded with a redirect, which is never followed (check the service URI)";
    return new ConnectError(reason, Code.Unavailable, headers);
  }
  // Ignore the body of a 404: a gateway reports an unknown method in the same format as a service error.
  if (rpcStatus !== undefined && status !== 404) {
    return new ConnectError(rpcStatus.message.slice(0, MAX_REASON_LENGTH), rpcStatus.code, headers);
  }
  // Avoid `Unauthenticated`, which would trigger a credential refresh, and `PermissionDenied`, which would start a new
  // attested session. Neither action helps a blocked client.
  if (BLOCKED_STATUSES.includes(status)) {
    return new ConnectError(`HTTP status ${status}: ${BLOCKED_HINT}`, Code.FailedPrecondition, headers);
  }
  if (status === 429 && !headers.has("retry-after")) headers.set("retry-after", DEFAULT_RETRY_AFTER);
  const code = CODES.get(status) ?? (status < 500 ? Code.InvalidArgument : Code.Unavailable);
  return new ConnectError(`HTTP status ${status}`, code, headers);
}

function statusIn(body: Uint8Array): { readonly code: Code; readonly message: string } | undefined {
  try {
    const status = statusCodec.decode(body);
    return status.code in Code ? status : undefined;
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

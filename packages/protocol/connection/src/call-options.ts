import type { CallOptions } from "@connectrpc/connect";

/** The default call timeout, in milliseconds. */
const TIMEOUT_MS = 30_000;

/** The settings that apply to every call to a server. */
export interface CallSettings {
  /** The network's chain id. If empty, the server does not check it. */
  readonly chainId?: string;
  /** Returns the value of the `authorization` header, for servers that require one. */
  readonly authorization?: () => string;
  /** The call timeout in milliseconds. Defaults to 30,000. */
  readonly timeoutMs?: number;
}

/** Returns the headers, timeout and abort signal for one call. */
export function callOptions(
  { chainId = "", authorization, timeoutMs = TIMEOUT_MS }: CallSettings,
  signal?: AbortSignal,
): CallOptions {
  const headers: Record<string, string> = {};
  if (chainId !== "") headers["chain-id"] = chainId;
  if (authorization !== undefined) headers.authorization = authorization();
  return { headers, timeoutMs, ...(signal === undefined ? {} : { signal }) };
}

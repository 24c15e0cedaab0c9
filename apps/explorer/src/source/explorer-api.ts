import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type { BlockSummary } from "@mobilecoin-ts/explorer-api/types";
import { CodedError } from "@mobilecoin-ts/runtime";
import { validate, type ZodMiniType } from "zod/mini";

/** The reason that a request failed. */
export type ApiFailureCode =
  /** The connection failed or timed out. */
  | "Unreachable"
  /** The chain has no such block, output or token. */
  | "NotFound"
  /** The server is not an explorer API, or its version is incompatible. */
  | "NoApi"
  /** The server rejected the request or reported an internal error. */
  | "Refused";

export class ApiFailure extends CodedError<ApiFailureCode> {
  constructor(code: ApiFailureCode, message: string, cause?: unknown) {
    super("ApiFailure", code, message, { cause, retryable: code === "Unreachable" || code === "Refused" });
  }
}

/** The explorer's data source. */
export interface ExplorerApi {
  /** The base URL, without a trailing slash. */
  readonly address: string;
  /** Fetches and validates the JSON at `path`, such as `/blocks/7`. @throws ApiFailure */
  get<T>(path: string, schema: ZodMiniType<T, T>): Promise<T>;
  /** Downloads a file. @throws ApiFailure */
  bytes(path: string): Promise<Uint8Array>;
  /**
   * Reports each block that follows `after`, in order, and reconnects automatically.
   *
   * @returns An unsubscribe function.
   */
  listen(after: string, listener: LiveListener): () => void;
}

export interface LiveListener {
  readonly onBlock: (block: BlockSummary) => void;
  /** Called when the live connection opens or drops. */
  readonly onChange: (isLive: boolean) => void;
}

const REQUEST_TIMEOUT_MS = 20_000;
const RECONNECT_DELAY_MS = 10_000;

/**
 * Creates an HTTP client for an explorer API. A server on another origin must allow CORS requests.
 *
 * @param onResponse Called with each successful response, before its body is read.
 */
export function httpApi(
  address: string,
  timeoutMs = REQUEST_TIMEOUT_MS,
  onResponse?: (response: Response) => void,
): ExplorerApi {
  async function answer(path: string): Promise<Response> {
    let response: Response;
    try {
      response = await fetch(`${address}${path}`, { signal: AbortSignal.timeout(timeoutMs) });
    } catch (cause) {
      throw new ApiFailure("Unreachable", `cannot reach ${address}`, cause);
    }
    if (!response.ok) throw await refusal(address, response);
    onResponse?.(response);
    return response;
  }
  return {
    address,
    async get(path, schema) {
      const value = await jsonOf(await answer(path));
      if (validate(schema, value)) return value;
      throw new ApiFailure("NoApi", `unexpected response from ${address}${path}`);
    },
    async bytes(path) {
      try {
        return new Uint8Array(await (await answer(path)).arrayBuffer());
      } catch (cause) {
        if (cause instanceof ApiFailure) throw cause;
        throw new ApiFailure("Unreachable", `the download from ${address} was interrupted`, cause);
      }
    },
    listen(after, { onBlock, onChange }) {
      let last = after;
      let events: EventSource;
      let timer: ReturnType<typeof setTimeout> | undefined;
      const open = () => {
        events = new EventSource(`${address}/events?after=${last}`);
        events.addEventListener("open", () => onChange(true));
        events.addEventListener("error", () => {
          onChange(false);
          // Browsers reconnect automatically after a dropped connection, but not after an error response.
          if (events.readyState === EventSource.CLOSED) timer = setTimeout(open, RECONNECT_DELAY_MS);
        });
        events.addEventListener("block", ({ data }) => {
          const block: unknown = JSON.parse(data);
          if (!validate(responses.blockSummary, block)) return;
          last = block.index;
          onBlock(block);
        });
      };
      open();
      return () => {
        clearTimeout(timer);
        events.close();
      };
    },
  };
}

async function jsonOf(response: Response): Promise<unknown> {
  try {
    return await response.json();
  } catch {
    // Callers report a missing body as a failed request.
    return undefined;
  }
}

/** Converts an error response to an `ApiFailure`. A JSON error body distinguishes the API's 404 from a web server's. */
async function refusal(address: string, response: Response): Promise<ApiFailure> {
  const body = await jsonOf(response);
  const reason = validate(responses.error, body) ? body.error.message : undefined;
  if (reason === undefined && response.status < 500) {
    return new ApiFailure("NoApi", `${address} is not an explorer API (HTTP ${response.status})`);
  }
  const code = response.status === 404 ? "NotFound" : "Refused";
  return new ApiFailure(code, reason ?? `request to ${address} failed (HTTP ${response.status})`);
}

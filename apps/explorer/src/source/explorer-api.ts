import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type { BlockSummary } from "@mobilecoin-ts/explorer-api/types";
import { CodedError } from "@mobilecoin-ts/runtime";
import { validate, type ZodMiniType } from "zod/mini";

/** Why there is no answer. */
export type ApiFailureCode =
  /** No connection, or none in time. */
  | "Unreachable"
  /** The chain has no such block, output or token. */
  | "NotFound"
  /** What answers there is no API of an explorer, or of another version. */
  | "NoApi"
  /** It says what it dislikes, or that it failed. */
  | "Refused";

export class ApiFailure extends CodedError<ApiFailureCode> {
  constructor(code: ApiFailureCode, message: string, cause?: unknown) {
    super("ApiFailure", code, message, { cause, retryable: code === "Unreachable" || code === "Refused" });
  }
}

/** Where the explorer reads from. */
export interface ExplorerApi {
  /** Below which it answers, without a slash at the end. */
  readonly address: string;
  /** @param path as `/blocks/7` @throws ApiFailure */
  get<T>(path: string, schema: ZodMiniType<T, T>): Promise<T>;
  /** A file. @throws ApiFailure */
  bytes(path: string): Promise<Uint8Array>;
  /**
   * Tells of each new block, in order, from the one after `after` on; comes back by itself after a pause.
   *
   * @returns ends it
   */
  listen(after: string, listener: LiveListener): () => void;
}

export interface LiveListener {
  readonly onBlock: (block: BlockSummary) => void;
  /** Whether new blocks would be heard of now. */
  readonly onChange: (isLive: boolean) => void;
}

const ANSWER_WITHIN_MS = 20_000;
const LISTEN_AGAIN_MS = 10_000;

/** An explorer's API over HTTP, at any address that lets pages read it. */
export function httpApi(address: string): ExplorerApi {
  async function answer(path: string): Promise<Response> {
    let response: Response;
    try {
      response = await fetch(`${address}${path}`, { signal: AbortSignal.timeout(ANSWER_WITHIN_MS) });
    } catch (cause) {
      throw new ApiFailure("Unreachable", `${address} does not answer`, cause);
    }
    if (response.ok) return response;
    throw await refusal(address, response);
  }
  return {
    address,
    async get(path, schema) {
      const value = await jsonOf(await answer(path));
      if (validate(schema, value)) return value;
      throw new ApiFailure("NoApi", `${address}${path} answers with something else`);
    },
    async bytes(path) {
      try {
        return new Uint8Array(await (await answer(path)).arrayBuffer());
      } catch (cause) {
        if (cause instanceof ApiFailure) throw cause;
        throw new ApiFailure("Unreachable", `${address} broke off`, cause);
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
          // After a pause browsers come back by themselves, after a refusal they do not.
          if (events.readyState === EventSource.CLOSED) timer = setTimeout(open, LISTEN_AGAIN_MS);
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
    return undefined;
  }
}

/** Web servers say 404 with a page of theirs; only the API says it with a reason. */
async function refusal(address: string, response: Response): Promise<ApiFailure> {
  const body = await jsonOf(response);
  const reason = validate(responses.error, body) ? body.error.message : undefined;
  if (reason === undefined && response.status < 500) {
    return new ApiFailure("NoApi", `${address} is no API of an explorer (${response.status})`);
  }
  const code = response.status === 404 ? "NotFound" : "Refused";
  return new ApiFailure(code, reason ?? `${address} fails (${response.status})`);
}

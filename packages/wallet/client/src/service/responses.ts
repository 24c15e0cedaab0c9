import type { ErrorData } from "@mobilecoin-ts/runtime";
import { ServiceClientError } from "./error.ts";

export type JsonObject = Readonly<Record<string, unknown>>;

function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null;
}

/** Returns the object in a JSON string, or an empty object if there is none. */
export function parseObject(text: string): JsonObject {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : {};
  } catch {
    // The caller reports the missing fields.
    return {};
  }
}

/** Returns whether a message is of type `T`, by a field that identifies it. The service's schema guarantees the other fields. */
export function isMessage<T>(value: unknown, field: keyof T & string): value is T {
  return isObject(value) && field in value;
}

/** Returns the error that a route or a JSON-RPC method reported, or `BadResponse` if the body has none. */
export function readError({ status }: Response, { error }: JsonObject): ServiceClientError {
  const stated = isObject(error) && isObject(error.data) ? error.data : error;
  if (!isObject(stated) || typeof stated.code !== "string") {
    return new ServiceClientError(
      "BadResponse",
      `the response (HTTP status ${status}) is not from an active wallet service, and may be from a proxy or a standby: check the URL and the service's /ready route`,
      { data: { status }, retryable: status >= 500 || status === 429 },
    );
  }
  const { code, message, retryable, recovery, account_id, facts = { recovery, account_id } } = stated;
  return new ServiceClientError(code, String(message), {
    data: readFacts(facts),
    retryable: retryable === true,
  });
}

function readFacts(facts: unknown): ErrorData {
  const entries = Object.entries(isObject(facts) ? facts : {});
  return Object.fromEntries(
    entries.flatMap(([name, fact]) => (typeof fact === "string" ? [[name, fact]] : [])),
  );
}

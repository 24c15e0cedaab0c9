import { isIdempotencyKeyName } from "../../shared/restricting-names.ts";
import { RpcError } from "../error.ts";

export const IDEMPOTENCY_KEY = "idempotency_key";

/**
 * Returns the idempotency key under any of its spellings, or undefined if there is none. Null counts as absent.
 *
 * @throws RpcError `InvalidParams` if the key is blank or two spellings have different values
 */
export function idempotencyKeyOf(params: ReadonlyMap<string, unknown>): unknown {
  let key: unknown;
  for (const [name, value] of params) {
    if (value === null || !isIdempotencyKeyName(name)) continue;
    if (key !== undefined && key !== value) {
      throw new RpcError(
        "InvalidParams",
        "idempotency_key is specified under several spellings with different values; specify it once",
      );
    }
    key = value;
  }
  if (typeof key === "string" && key.trim() === "") {
    throw new RpcError(
      "InvalidParams",
      "idempotency_key is empty; specify a value that is unique to this payment, or omit the parameter",
    );
  }
  return key;
}

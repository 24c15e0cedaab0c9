import { bytesToHex } from "@mobilecoin-ts/crypto";
import { QueryResponseSchema } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { FogError } from "../error.ts";
import {
  SEARCH_CODES,
  type ViewAnswer,
  type ViewQuery,
  type ViewQueryAad,
  viewAnswerCodec,
  viewQueryAadCodec,
  viewQueryCodec,
} from "../view-messages.ts";
import { decodeResponse } from "./decode-response.ts";
import type { CallOptions, EnclaveCall } from "./enclave-call.ts";

export type SearchOutcome =
  | { readonly kind: "found" /** A record, encrypted to its owner. */; readonly payload: Uint8Array }
  | { readonly kind: "notFound" }
  /** The server did not complete the lookup. */
  | { readonly kind: "failed" };

/** A Fog view response, normalized across the two result formats. */
export interface ViewReply extends Omit<ViewAnswer, "results" | "formerResults"> {
  /** The outcomes, by search key in hex. */
  readonly outcomes: ReadonlyMap<string, SearchOutcome>;
}

export interface ViewCallOptions extends CallOptions {
  /** @internal Returns the search keys to send instead, given the server's stated limit. The last result is the one sent. */
  readonly fitKeys?: ((limit: number | undefined) => readonly Uint8Array[]) | undefined;
}

/**
 * Queries Fog view (06 section 2.13).
 *
 * @throws FogError `BadAnswer`, or any error from the underlying call.
 */
export async function queryView(
  call: EnclaveCall,
  { searchKeys, ...aad }: ViewQuery & ViewQueryAad,
  options?: ViewCallOptions,
): Promise<ViewReply> {
  const encode = (keys: readonly Uint8Array[]) => ({
    plaintext: viewQueryCodec.encode({ searchKeys: keys }),
    aad: viewQueryAadCodec.encode(aad),
  });
  const fitKeys = options?.fitKeys;
  const response = await call(
    encode(searchKeys),
    fitKeys ? { signal: options?.signal, fitRequest: (limit) => encode(fitKeys(limit)) } : options,
  );
  const { results, formerResults, ...reply } = decodeResponse(viewAnswerCodec, QueryResponseSchema, response);
  // Older servers return only the legacy format.
  const outcomes =
    results.length > 0
      ? results.map(({ searchKey, code, ciphertext, payloadLength }) => {
          if (payloadLength > ciphertext.length) {
            throw new FogError(
              "BadAnswer",
              "a record in the Fog response is longer than its ciphertext field",
            );
          }
          return [bytesToHex(searchKey), outcomeOf(code, ciphertext.subarray(0, payloadLength))] as const;
        })
      : formerResults.map(
          ({ searchKey, code, ciphertext }) => [bytesToHex(searchKey), outcomeOf(code, ciphertext)] as const,
        );
  return { ...reply, outcomes: new Map(outcomes) };
}

function outcomeOf(code: number, payload: Uint8Array): SearchOutcome {
  if (code === SEARCH_CODES.found) return { kind: "found", payload };
  return { kind: code === SEARCH_CODES.notFound ? "notFound" : "failed" };
}

import { type FormerSearchResult, SEARCH_RESULT_LENGTH, type SearchResult } from "@mobilecoin-ts/fog";
import { type Findings, MAX_PAYLOAD_LENGTH, PLACE_LENGTH } from "./findings.ts";

const PADDING = new Uint8Array(SEARCH_RESULT_LENGTH);

/** Converts findings to fixed-size client results, in both the current and the legacy format. */
export function searchResults(
  searchKeys: readonly Uint8Array[],
  { codes, places }: Findings,
): { readonly results: readonly SearchResult[]; readonly formerResults: readonly FormerSearchResult[] } {
  const results = searchKeys.map((searchKey, i): SearchResult => {
    const place = places.subarray(i * PLACE_LENGTH, (i + 1) * PLACE_LENGTH);
    const ciphertext = new Uint8Array(SEARCH_RESULT_LENGTH);
    ciphertext.set(place.subarray(1));
    return { searchKey, code: codes[i]!, ciphertext, payloadLength: MAX_PAYLOAD_LENGTH - place[0]! };
  });
  const formerResults = results.map(({ searchKey, code, ciphertext, payloadLength }) => ({
    searchKey,
    code,
    ciphertext: ciphertext.subarray(0, payloadLength),
    padding: PADDING.subarray(payloadLength),
  }));
  return { results, formerResults };
}

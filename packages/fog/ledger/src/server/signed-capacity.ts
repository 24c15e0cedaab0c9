import { ShardError } from "@mobilecoin-ts/fog-shards";

/**
 * Checks an output map's capacity against the manifest's, with 0 for no map. The signed capacity is a ceiling, because the
 * enclave hides requests at any capacity.
 *
 * @throws ShardError `InvalidState`
 */
export function checkSignedCapacity(capacity: number, signed: number): void {
  if (capacity === 0 ? signed === 0 : capacity <= signed) return;
  throw new ShardError(
    "InvalidState",
    `--oblivious-outputs must match the enclave's manifest: expected ${signed ? `1 to ${signed}` : "off"}, got ${capacity || "off"}; change the server's option, or pass its value to mobilecoin enclave manifest`,
  );
}

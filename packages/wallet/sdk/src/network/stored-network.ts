/**
 * A store holds the newest signed description that the app has accepted for each chain, and only a newer one replaces it.
 * A server that replays an old file therefore cannot make the app trust a retired enclave again.
 */
import { bytesToHex, utf8 } from "@mobilecoin-ts/crypto";
import { sha256 } from "@noble/hashes/sha2.js";
import { SdkError } from "../error.ts";
import type { Store } from "../store/store.ts";
import { localNetwork } from "./local-network.ts";
import type { Network } from "./network.ts";
import { type UpdatedNetworkOptions, updatedNetwork, verifySignedNetwork } from "./signed-network.ts";

/** The arguments of `updatedNetwork`, as a page or an app sends them to its worker or engine. */
export interface NetworkUpdate {
  readonly network: Network | string;
  readonly signedFile: string | undefined;
  readonly keys: readonly Uint8Array[];
  readonly options: UpdatedNetworkOptions;
}

/** Returns the newest of the built-in, stored and offered descriptions, and stores the offered one if it is the newest. */
export async function applyNetworkUpdate(
  { network, signedFile, keys, options }: NetworkUpdate,
  store: Store,
): Promise<Network> {
  // Without this check, an app with a mistyped key would silently ignore its stored file.
  if (!Array.isArray(keys) || keys.some((key) => key?.byteLength !== 32)) {
    throw new TypeError(
      "invalid keys: expected an array of Ed25519 public keys, each a Uint8Array of 32 bytes",
    );
  }
  const builtIn = typeof network === "string" ? await localNetwork({ url: network }) : network;
  const name = `signed-network-1.${bytesToHex(sha256(utf8(builtIn.chainId)))}`;
  const read = (record: Uint8Array | undefined): Network => {
    if (record === undefined) return builtIn;
    try {
      // An accepted file does not expire, because returning to the built-in description would be a rollback.
      const stored = verifySignedNetwork(builtIn, new TextDecoder().decode(record), keys).network;
      return stored.asOf > builtIn.asOf ? stored : builtIn;
    } catch (error) {
      // The record is damaged, or the app no longer pins its signer. The next accepted file replaces it.
      if (error instanceof SdkError) return builtIn;
      throw error;
    }
  };
  if (signedFile === undefined) return read(await store.get(name));
  const offered = updatedNetwork(builtIn, signedFile, keys, options.time && { time: options.time });
  return read(
    await store.update(name, (record) => (offered.asOf > read(record).asOf ? utf8(signedFile) : record)),
  );
}

import type { Txo, WalletEngine } from "./engine.ts";
import { WalletServiceError } from "./error.ts";

/** Returns the output with this 32-byte public key, or undefined if no account has received or created it. */
export function findTxo(engine: WalletEngine, publicKey: Uint8Array): Txo | undefined {
  try {
    return engine.txo({ publicKey });
  } catch (error) {
    if (error instanceof WalletServiceError && error.code === "TxoNotFound") return undefined;
    throw error;
  }
}

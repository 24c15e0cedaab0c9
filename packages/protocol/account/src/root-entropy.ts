import { hkdfBlake2b256 } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import { requireLength } from "./error.ts";
import type { AccountPrivateKeys } from "./slip10.ts";

/**
 * Derives the private keys from 32 bytes of root entropy, the legacy scheme that predates mnemonics (01 section
 * 2.12.1).
 */
export function privateKeysFromRootEntropy(rootEntropy: Uint8Array): AccountPrivateKeys {
  requireLength(rootEntropy, 32, "root entropy");
  // This scheme reduces 32 bytes to a scalar, whereas the mnemonic scheme reduces 64.
  const derive = (info: string) =>
    Scalar.fromBytesModOrder(hkdfBlake2b256({ key: rootEntropy, info, length: 32 }));
  return { viewPrivateKey: derive("view"), spendPrivateKey: derive("spend") };
}

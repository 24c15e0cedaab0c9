import { utf8 } from "./bytes.ts";
import { requireLength } from "./error.ts";
import { hmacSha512 } from "./hkdf.ts";

/** The length of a memo's MAC, which occupies the last bytes of the memo data. */
export const MEMO_MAC_LENGTH = 16;

const LABEL = utf8("mc-memo-mac");

/** The inputs to a memo's MAC. */
export interface MemoMacInput {
  /** The 32-byte encoded product of the sender's spend key and the recipient's view key. */
  readonly sharedSecret: Uint8Array;
  /** The TxOut's 32-byte public key, which binds the memo to its output. */
  readonly txOutPublicKey: Uint8Array;
  /** The two-byte memo type. */
  readonly memoType: Uint8Array;
  /** The 64 bytes of memo data. The last 16 hold the MAC and are not authenticated. */
  readonly memoData: Uint8Array;
}

/** Computes a memo's 16-byte MAC (01 section 2.9). Compare MACs with `equalBytes`. */
export function memoMac({ sharedSecret, txOutPublicKey, memoType, memoData }: MemoMacInput): Uint8Array {
  requireLength(sharedSecret, 32, "memo shared secret");
  requireLength(txOutPublicKey, 32, "TxOut public key");
  requireLength(memoType, 2, "memo type");
  requireLength(memoData, 64, "memo data");
  const covered = memoData.subarray(0, 64 - MEMO_MAC_LENGTH);
  return hmacSha512(sharedSecret, LABEL, txOutPublicKey, memoType, covered).slice(0, MEMO_MAC_LENGTH);
}

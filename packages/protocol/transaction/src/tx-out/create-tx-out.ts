import type { PublicAddress } from "@mobilecoin-ts/account";
import { type RandomBytes, Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import { formatMemo } from "../memos/memo.ts";
import type { MemoContext } from "../memos/memo-builders/memo-builder.ts";
import { encryptMemo } from "../memos/memo-encryption.ts";
import type { Amount, UnmaskedAmount } from "./amount.ts";
import { type BlockVersion, supports } from "./block-version.ts";
import { maskAmountForBlockVersion } from "./masked-amount.ts";
import { createOnetimeKeys, decodeKey } from "./onetime-keys.ts";
import { ENCRYPTED_FOG_HINT_LENGTH, type TxOut } from "./tx-out.ts";

export interface CreateTxOutOptions {
  readonly blockVersion: BlockVersion;
  readonly amount: Amount;
  /** The recipient's subaddress. Its Fog fields are ignored here, because the caller creates the hint. */
  readonly recipient: Pick<PublicAddress, "viewPublicKey" | "spendPublicKey">;
  /** The 84-byte encrypted Fog hint, from `encryptFogHint` or `fakeFogHint`. */
  readonly eFogHint: Uint8Array;
  /**
   * A function that returns the 66-byte memo payload. It is not called at block version 0. Defaults to an unused memo.
   */
  readonly memo?: ((context: MemoContext) => Uint8Array) | undefined;
  /** The transaction private key for the output. Defaults to a random key. Never reuse a key. */
  readonly txPrivateKey?: Scalar | undefined;
  readonly random?: RandomBytes | undefined;
}

/** A new output and the secrets that its sender needs to keep. */
export interface CreatedTxOut {
  readonly txOut: TxOut;
  /** The 32-byte shared secret, from which the confirmation number is derived. */
  readonly sharedSecret: Uint8Array;
  /** The amount and the blinding factor of its commitment. */
  readonly amount: UnmaskedAmount;
  readonly txPrivateKey: Scalar;
}

/**
 * Creates an output in the format of the given block version, and returns it with its secrets (02 section 2.6).
 *
 * @throws TransactionError in area `txOut`: `Key` if a recipient key is invalid, `Amount` (caused by
 * `TokenIdNotSupportedAtBlockVersion`), or `Memo` if the memo function throws or returns an invalid payload.
 */
export function createTxOut(options: CreateTxOutOptions): CreatedTxOut {
  const { blockVersion, amount, recipient, eFogHint } = options;
  if (eFogHint.length !== ENCRYPTED_FOG_HINT_LENGTH)
    throw new RangeError(`expected a Fog hint of 84 bytes, got ${eFogHint.length}`);
  const points = {
    viewPublicKey: decodeKey(recipient.viewPublicKey, "view_public_key"),
    spendPublicKey: decodeKey(recipient.spendPublicKey, "spend_public_key"),
  };
  const txPrivateKey = options.txPrivateKey ?? Scalar.random(options.random ?? systemRandom);
  const { targetKey, publicKey, sharedSecret } = createOnetimeKeys(points, txPrivateKey);
  const { maskedAmount, unmasked } = wrapping("Amount", () =>
    maskAmountForBlockVersion(blockVersion, amount, sharedSecret),
  );
  const eMemo = supports(blockVersion, "encryptedMemos")
    ? wrapping("Memo", () =>
        encryptMemo(
          options.memo?.({ txPublicKey: publicKey }) ?? formatMemo({ kind: "unused" }),
          sharedSecret,
        ),
      )
    : undefined;
  return {
    txOut: { maskedAmount, targetKey, publicKey, eFogHint, eMemo },
    sharedSecret,
    amount: unmasked,
    txPrivateKey,
  };
}

function wrapping<T>(code: "Amount" | "Memo", make: () => T): T {
  try {
    return make();
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new TransactionError("txOut", code, `invalid output ${code.toLowerCase()}: ${cause.message}`, {
      cause,
    });
  }
}

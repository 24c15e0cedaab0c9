import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import type { InputRing, OutputSecret } from "../tx/input-ring.ts";
import { signRingCt } from "../tx/ring-ct-sign.ts";
import { LocalRingSigner, type RingSigner } from "../tx/ring-signer.ts";
import type { Tx, TxPrefix } from "../tx/tx.ts";
import { type BlockVersion, blockVersion } from "../tx-out/block-version.ts";
import type { TxOutSummaryUnblindingData } from "./unblinding-data.ts";

/**
 * An unsigned transaction, with everything that a signer needs apart from the spend keys.
 *
 * @see 02 section 2.20
 */
export interface UnsignedTx {
  readonly txPrefix: TxPrefix;
  /** One ring per input, in prefix order. */
  readonly rings: readonly InputRing[];
  /** The unblinding data for each output, in prefix order. */
  readonly txOutUnblindingData: readonly TxOutSummaryUnblindingData[];
  readonly blockVersion: number;
}

export interface SignTxOptions {
  readonly txPrefix: TxPrefix;
  readonly rings: readonly InputRing[];
  readonly outputSecrets: readonly OutputSecret[];
  readonly blockVersion: number;
  readonly signer?: RingSigner | undefined;
  readonly random?: RandomBytes | undefined;
}

/** Returns the amount and blinding factor of each output. */
export function outputSecretsOf(data: readonly TxOutSummaryUnblindingData[]): OutputSecret[] {
  return data.map(({ unmaskedAmount: { value, tokenId, blinding } }) => ({
    amount: { value, tokenId },
    blinding,
  }));
}

/**
 * Signs a transaction and returns it with an empty fee map digest.
 *
 * @throws TransactionError `BlockVersion` (area `unsignedTx`) or `RingSignatureFailed` (area `builder`). The latter has
 * a cause in area `ringCt`, such as `ValueNotConserved` if the amounts do not balance or `Signer` if the signer fails.
 */
export function signTx(options: SignTxOptions): Tx {
  const { txPrefix, rings, outputSecrets } = options;
  const version = knownBlockVersion(options.blockVersion);
  try {
    const signature = signRingCt({
      blockVersion: version,
      prefix: txPrefix,
      rings,
      outputSecrets,
      signer: options.signer ?? new LocalRingSigner(),
      random: options.random ?? systemRandom,
    });
    return { prefix: txPrefix, signature, feeMapDigest: new Uint8Array(0) };
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new TransactionError(
      "builder",
      "RingSignatureFailed",
      `cannot sign the transaction: ${cause.message}`,
      {
        cause,
      },
    );
  }
}

/**
 * Signs an `UnsignedTx` and returns the transaction with an empty fee map digest. Without a signer, only inputs that
 * include their one-time key can be signed. Throws the same errors as `signTx`.
 */
export function signUnsignedTx(
  unsigned: UnsignedTx,
  options: Pick<SignTxOptions, "signer" | "random"> = {},
): Tx {
  return signTx({
    txPrefix: unsigned.txPrefix,
    rings: unsigned.rings,
    outputSecrets: outputSecretsOf(unsigned.txOutUnblindingData),
    blockVersion: unsigned.blockVersion,
    ...options,
  });
}

/** Returns `version` as a `BlockVersion`. Throws `BlockVersion` (area `unsignedTx`) if the version is unknown. */
export function knownBlockVersion(version: number): BlockVersion {
  try {
    return blockVersion(version);
  } catch (cause) {
    throw new TransactionError(
      "unsignedTx",
      "BlockVersion",
      "the unsigned transaction has an unknown block version",
      {
        cause,
        data: { version },
      },
    );
  }
}

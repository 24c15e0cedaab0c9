import {
  type Amount,
  keyImageOf,
  maskAmount,
  recoverOnetimePrivateKey,
  type Tx,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import {
  bareRingSignature,
  withoutProofs,
} from "../../../../packages/wallet/service/src/testing/bare-signer.ts";
import { openOutput } from "../oracle/read-ledger.ts";
import { ADVERSARY_COINS } from "../world/fixtures.ts";
import { STRANGER_KEYS } from "../world/parties.ts";
import type { World } from "../world/world.ts";

/**
 * An output created by the adversary, with the amount and blinding factor of its commitment. The adversary needs these
 * values to compute a range proof.
 */
export interface ForgedOutput extends Amount {
  readonly txOut: TxOut;
}

/**
 * The adversaries' funds. Each forged transaction spends one coin, and any value that is left over after its outputs
 * becomes the fee.
 */
export class Purse {
  readonly #world: World;
  readonly #unspent = [...ADVERSARY_COINS];

  constructor(world: World) {
    this.#world = world;
  }

  /** Submits a transaction with these outputs. Returns undefined if the adversary cannot afford it or the ledger rejects it. */
  submit(actor: string, outputs: readonly ForgedOutput[]): Tx | undefined {
    const { ledger } = this.#world;
    const tokenId = outputs[0]?.tokenId;
    const coin = this.#unspent.find((txOut) => openOutput(txOut)?.tokenId === tokenId);
    const opened = coin && openOutput(coin);
    if (coin === undefined || opened === undefined || outputs.some((one) => one.tokenId !== tokenId))
      return undefined;
    const onetimeKey = recoverOnetimePrivateKey(
      opened.sharedSecret,
      STRANGER_KEYS.subaddressSpendPrivateKey(0n),
    );
    const prefix = {
      inputs: [{ ring: [coin], proofs: [], inputRules: undefined }],
      outputs: outputs.map(({ txOut }) => txOut),
      fee: outputs.reduce((rest, { value }) => rest - value, opened.value),
      feeTokenId: opened.tokenId,
      tombstoneBlock: ledger.blockCount + 1n,
    };
    const tx = withoutProofs(prefix, [bareRingSignature(keyImageOf(onetimeKey))]);
    if (ledger.submitUnproven(tx) !== undefined) return undefined;
    this.#unspent.splice(this.#unspent.indexOf(coin), 1);
    this.#world.log(actor, `submits ${this.#world.nameOf(prefix)}`);
    return tx;
  }
}

/** Returns an unspendable copy of `original`. The adversary replaces its commitment with a commitment to zero. */
export function counterfeitOf(original: TxOut, world: World): ForgedOutput {
  const amount = { value: 0n, tokenId: 0n };
  const own = maskAmount(2, amount, world.bytes(32)).maskedAmount;
  const maskedAmount = { ...(original.maskedAmount ?? own), commitment: own.commitment };
  return { ...amount, txOut: { ...original, maskedAmount } };
}

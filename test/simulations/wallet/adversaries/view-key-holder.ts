import { shortAddressHash } from "@mobilecoin-ts/account";
import type { Scalar } from "@mobilecoin-ts/curve";
import { createTxOut, fakeFogHint, formatMemo, type TxPrefix } from "@mobilecoin-ts/transaction";
import { PaymentKeys } from "../../../../packages/wallet/sdk/src/payments/model/lock.ts";
import { type Invoices, isGift } from "../actors/invoices.ts";
import { oldChangeKey, oldLegKey } from "../actors/old-release.ts";
import { isCancellation, paysExactly, sumOf, type TransferIntent } from "../oracle/intent.ts";
import { type Leg, openOutput } from "../oracle/read-ledger.ts";
import { BLOCK_VERSION } from "../world/fixtures.ts";
import { hintFor } from "../world/fog-hints.ts";
import { ACCOUNT, CHANGE, isOwn, MAIN, SAVINGS } from "../world/parties.ts";
import type { World } from "../world/world.ts";
import { counterfeitOf, type ForgedOutput, type Purse } from "./purse.ts";

const NAME = "view key";
const FEE = 100n;

/**
 * An adversary who has the account's view key, and who knows the account's idempotency keys, their terms and the SDK's
 * key derivation. The adversary tries to make a payment appear paid, or to block it, without paying all of the payees.
 */
export class ViewKeyHolder {
  readonly #world: World;
  readonly #purse: Purse;
  readonly #invoices: Invoices;

  constructor(world: World, purse: Purse, invoices: Invoices) {
    this.#world = world;
    this.#purse = purse;
    this.#invoices = invoices;
    let replaysLeft = world.random.below(3);
    world.eavesdroppers.push((prefix) => {
      // A gift claim pays only the change subaddress, so it is the only kind of transaction that the adversary can copy
      // in full.
      const isClaim = prefix.outputs.every((txOut) => openOutput(txOut)?.holder === CHANGE);
      if (world.faults.isActive && (isClaim || replaysLeft-- > 0)) this.#replay(prefix);
    });
  }

  /**
   * Picks a random invoice and forges the lock output that marks it as paid, for one or more generations of the lock.
   */
  forge(): void {
    const intent = this.#invoices.pick();
    const generations = this.#world.random.pick([[0], [0], [0], [1], [0, 1], [0, 1, 2]]);
    for (const generation of generations) this.#forge(intent, generation);
  }

  #forge(intent: TransferIntent, generation: number): void {
    const { random, plan, bytes } = this.#world;
    const { legs } = intent.terms;
    const { tokenId, holder } = legs[0]!;
    const keys = this.#keysOf(intent);
    const variant = bytes(8);
    const destination = formatMemo({
      kind: "destination",
      recipientHash: shortAddressHash(this.#world.addressOf(holder)),
      recipientCount: legs.length,
      fee: FEE,
      totalOutlay: sumOf(legs, tokenId) + FEE,
    });
    const memo = random.pick([
      undefined,
      destination,
      keys.lockMemo(variant, FEE),
      keys.stamp(destination, variant),
    ]);
    const usesSavings = generation === 0 && plan.features.has("payOptions") && random.once(5);
    const amount = { value: random.pick([0n, 1n]), tokenId };
    const lockKey = generation === 0 ? oldChangeKey(intent.key) : keys.lockKey(generation);
    const lock = this.#output({ ...amount, holder: usesSavings ? SAVINGS : CHANGE }, lockKey, memo);
    // Give the payees' outputs the correct keys. They may also get the correct amounts, except for the last output.
    const sdkLegs = legs.map(
      (leg) => ({ role: "payee", recipient: leg.holder.address, amount: leg }) as const,
    );
    const legKeys = random.once(2)
      ? keys.legKeys(sdkLegs, variant)
      : legs.map((leg, i) => oldLegKey(intent.key, leg, i));
    const decoys = (legs.length <= 3 && random.once(2) ? legs : []).map((leg, i) => {
      const value = i < legs.length - 1 && random.once(2) ? leg.value : 1n;
      return this.#output({ ...leg, value }, legKeys[i]!, undefined);
    });
    this.#submit(intent.key, random.once(8) ? counterfeitOf(lock.txOut, this.#world) : lock, decoys, false);
  }

  /**
   * Copies the account's own outputs from a transaction that has not landed, and counterfeits or omits the payees'
   * outputs.
   */
  #replay(prefix: TxPrefix): void {
    const { random } = this.#world;
    const intent = this.#world.history.requests
      .map((request) => request.intent)
      .find(({ terms }) =>
        terms.kind === "cancellation"
          ? isCancellation(prefix)
          : terms.kind === "transfer" && paysExactly(prefix, terms.legs),
      );
    const copies = prefix.outputs.flatMap((txOut) => {
      const opened = openOutput(txOut);
      return opened?.holder === CHANGE ? [{ txOut, value: opened.value, tokenId: opened.tokenId }] : [];
    });
    const [lock, ...others] = copies.sort((a, b) => Number(a.value - b.value));
    if (lock === undefined) return;
    const externalOutputs = prefix.outputs.filter((txOut) => !isOwn(openOutput(txOut)?.holder));
    const counterfeits = externalOutputs.map((txOut) => counterfeitOf(txOut, this.#world));
    const key = intent?.terms.kind === "cancellation" ? intent.terms.of : intent?.key;
    this.#submit(key ?? "", lock, random.pick([[], [], others, counterfeits]), true);
  }

  #submit(key: string, lock: ForgedOutput, others: readonly ForgedOutput[], isReplay: boolean): void {
    const tx = this.#purse.submit(NAME, [lock, ...others]);
    if (tx !== undefined) this.#world.history.forgeries.push({ key, tx, lock: lock.txOut, isReplay });
  }

  #output({ holder, ...amount }: Leg, txPrivateKey: Scalar, memo: Uint8Array | undefined): ForgedOutput {
    const { random, bytes, plan } = this.#world;
    const isVisible = isOwn(holder) && !(plan.hasFog && random.once(4));
    const { txOut } = createTxOut({
      blockVersion: BLOCK_VERSION,
      amount,
      recipient: holder.address,
      eFogHint: isVisible ? hintFor(MAIN, bytes) : fakeFogHint(bytes),
      memo: memo && (() => memo),
      txPrivateKey,
    });
    return { ...amount, txOut };
  }

  #keysOf(intent: TransferIntent): PaymentKeys {
    const { legs } = intent.terms;
    const { tokenId } = legs[0]!;
    const terms = {
      purpose: isGift(intent) ? "fundGift" : "pay",
      tokenId,
      amount: sumOf(legs, tokenId),
      recipients: isGift(intent) ? [] : legs.map(({ holder }) => holder.address),
      detail: legs.length === 1 ? "" : legs.map(({ value }) => value).join(" "),
    } as const;
    return new PaymentKeys(ACCOUNT.viewAccountKey(), { id: intent.key, terms });
  }
}

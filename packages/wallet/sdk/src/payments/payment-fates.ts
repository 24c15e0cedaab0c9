import { type BlockIndex, keyImagesOf, sciKeyImage } from "@mobilecoin-ts/transaction";
import type { PaymentAccess } from "../network/ledger-access.ts";
import { OutputLookup } from "../network/output-lookup.ts";
import type { AccountSource } from "../sync/account-source.ts";
import { fateOf, type PaymentFate } from "./payment-fate.ts";
import type { PaymentOrder } from "./payment-order.ts";
import { spentByAnother } from "./payment-under-way.ts";
import type { PreparedPayment } from "./prepared-payment.ts";

/** Tells what becomes of payments, also of those that spend what is not the account's, such as gifts. */
export class PaymentFates {
  readonly #source: AccountSource;
  readonly #lookup: OutputLookup;

  constructor(source: AccountSource, network: PaymentAccess) {
    this.#source = source;
    this.#lookup = new OutputLookup(network);
  }

  /** As the function of this name. */
  async fateOf(payment: PreparedPayment): Promise<PaymentFate> {
    const { outputs } = this.#source;
    const { blockCount } = outputs;
    const fate = fateOf(payment, outputs);
    if (fate.kind !== "open") return fate;
    for (const keyImage of keyImagesOf(payment.tx.signature)) {
      const blockIndex = await this.#spentIn(keyImage);
      // Of later blocks nobody knows yet whether they hold the payment itself.
      if (blockIndex !== undefined && blockIndex < blockCount) return { kind: "spentByAnother", blockIndex };
    }
    return fate;
  }

  /** @throws SdkError `SpentByAnotherPayment` where something that an order names is spent. */
  async requireUnspent({ inputs = [], taken }: PaymentOrder): Promise<void> {
    const keyImages = inputs.map(({ keyImage }) => keyImage);
    if (taken !== undefined) keyImages.push(sciKeyImage(taken.offer));
    for (const keyImage of keyImages) {
      if ((await this.#spentIn(keyImage)) !== undefined) throw spentByAnother();
    }
  }

  async #spentIn(keyImage: Uint8Array): Promise<BlockIndex | undefined> {
    const own = this.#source.outputs.find(keyImage);
    return own === undefined ? this.#lookup.spentIn(keyImage) : own.spentIn;
  }
}

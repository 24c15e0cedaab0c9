/** A drill of the recovery procedure in docs/wallet-service/backup.md, with a withdrawal in each state that it covers. */
import type { FuzzRandom } from "../../fuzz/random.ts";
import { attempt } from "../world/api-client.ts";
import type { Order } from "../world/records.ts";
import type { World } from "../world/world.ts";
import {
  cancelWithKey,
  type KeyedPayment,
  payWithKey,
  sendWithKey,
  TOO_LOW_FEE,
  toPayment,
} from "./keyed-payments.ts";
import type { Operator } from "./operator.ts";
import { awaitOutcome, type Outcome } from "./statuses.ts";
import type { Teller } from "./teller.ts";

/** The lifetime of a payment that is meant to expire, in blocks. */
const SHORT_LIFETIME = 4n;

/** A withdrawal in the exchange's books, with its request. */
interface Withdrawal {
  readonly order: Order;
  readonly payment: KeyedPayment;
}

export class RecoveryDrill {
  readonly #world: World;
  readonly #teller: Teller;
  readonly #operator: Operator;
  readonly #random: FuzzRandom;
  readonly #withdrawals: Withdrawal[] = [];

  constructor(world: World, teller: Teller, operator: Operator) {
    this.#world = world;
    this.#teller = teller;
    this.#operator = operator;
    this.#random = world.newRandom();
  }

  /**
   * Takes a backup between failures and refunds, and returns a function that recovers from it. Call it when no earlier
   * restore is in doubt, because it waits for failures to become final.
   */
  async prepare(): Promise<() => Promise<void>> {
    const world = this.#world;
    const teller = this.#teller;
    const [refunded, repaid, owed, refundedLater, cancelledLater, unrecorded] = await Promise.all([
      this.#takeOrder("refunded before the backup"),
      this.#takeOrder("paid under a new key after the backup"),
      this.#takeOrder("failed and still owed"),
      this.#takeOrder("refunded after the backup"),
      this.#takeOrder("cancelled after the backup"),
      this.#takeOrder("paid just before the restore"),
    ]);
    world.network.dropped = [];
    const logIds = [];
    for (const withdrawal of [refunded, repaid, owed]) logIds.push(await this.#sendExpiring(withdrawal));
    for (const logId of logIds) await this.#awaitFailure(logId);
    await teller.refundIfUnpaid(refunded.order, cancelWithKey(world, this.#random, refunded.payment));
    await attempt(sendWithKey(world, { ...cancelledLater.payment, fee: TOO_LOW_FEE }));
    const logId = await this.#sendExpiring(refundedLater);

    const backup = await world.service.backUp();
    await teller.refundIfUnpaid(refundedLater.order, this.#awaitFailure(logId));
    world.network.dropped = undefined;
    await Promise.all([
      teller.refundIfUnpaid(cancelledLater.order, cancelWithKey(world, this.#random, cancelledLater.payment)),
      teller.settle([repaid.order], (key) => payWithKey(world, this.#random, toPayment(repaid.order, key))),
    ]);
    return async () => {
      await attempt(sendWithKey(world, unrecorded.payment));
      await this.#recover(backup);
      // A client with an outdated queue breaks the rule of step 5. The service promises that these requests pay nothing.
      for (const { payment } of [refunded, repaid, cancelledLater])
        await attempt(sendWithKey(world, payment));
      world.count("recoveries");
    };
  }

  /** Follows the numbered steps. The drill is the only client that sends payments, until it returns (steps 1 and 7). */
  async #recover(backup: string): Promise<void> {
    const world = this.#world;
    // Steps 1 to 3: stop the service, restore the backup, and wait until the new service is ready.
    await world.service.restart({ backup });
    await world.until(
      "the restored service to be ready",
      async () => (await world.api.isReady()) || undefined,
    );
    // Step 4: repeat the changes that the backup lacks.
    await this.#operator.repair();
    // Step 5: repeat the requests that the books still owe. `payWithKey` cancels those that had failed in the backup,
    // and the teller then pays them under a new key, which is step 6.
    const owed = this.#withdrawals.filter(({ order }) => order.status === undefined);
    await Promise.all(
      owed.map(({ order, payment }) =>
        this.#teller.resume(order, payWithKey(world, world.newRandom(), payment)),
      ),
    );
  }

  async #takeOrder(story: string): Promise<Withdrawal> {
    const order = await this.#teller.takeOrder(this.#world.newRandom(), "v2", 0n);
    const withdrawal = { order, payment: toPayment(order, `the withdrawal that was ${story}`) };
    this.#withdrawals.push(withdrawal);
    return withdrawal;
  }

  /** Sends a payment that expires soon, and returns its log's id. */
  async #sendExpiring({ payment }: Withdrawal): Promise<string | undefined> {
    const world = this.#world;
    const { logId } = await world.until(payment.key, () =>
      sendWithKey(world, { ...payment, tombstone: world.network.ledger.blockCount + SHORT_LIFETIME }),
    );
    return logId;
  }

  #awaitFailure(logId: string | undefined): Promise<Outcome> {
    return awaitOutcome(this.#world, this.#random, `the failure of log ${logId}`, { logId });
  }
}

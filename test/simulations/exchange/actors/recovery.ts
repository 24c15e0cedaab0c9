/** A drill of the recovery procedure in docs/wallet-service/backup.md, with a withdrawal in each state that it covers. */
import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { ApiError, attempt, u64 } from "../world/api-client.ts";
import type { Order } from "../world/records.ts";
import { LONGEST_LIFETIME } from "../world/storage.ts";
import type { World } from "../world/world.ts";
import type { GuideProgram, Story } from "./guide-program.ts";
import { cancelWithKey, type KeyedPayment, sendWithKey, TOO_LOW_FEE, toPayment } from "./keyed-payments.ts";
import type { Operator } from "./operator.ts";
import { awaitOutcome, type Outcome } from "./statuses.ts";
import type { Teller } from "./teller.ts";

/** The lifetime of a payment that is meant to expire, in blocks. */
const SHORT_LIFETIME = 4n;

const remainingBlocks = z
  .object({ sync_status: z.object({ restore_blocks_remaining: u64.default(0n) }) })
  .transform(({ sync_status }) => sync_status.restore_blocks_remaining);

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
  readonly #program: GuideProgram;

  constructor(world: World, teller: Teller, operator: Operator, program: GuideProgram) {
    this.#program = program;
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
    const [refunded, paidLater, owed, refundedLater, cancelledLater, overtaken, unrecorded, interrupted] =
      await Promise.all([
        this.#takeOrder("refunded before the backup"),
        this.#takeOrder("failed in the backup and paid after it"),
        this.#takeOrder("failed and still owed"),
        this.#takeOrder("failed and refunded after the backup"),
        this.#takeOrder("cancelled after the backup"),
        this.#takeOrder("cancelled before its request arrived"),
        this.#takeOrder("paid during the restore"),
        this.#takeOrder("cancelled during the restore"),
      ]);
    world.network.dropped = [];
    const logIds = [];
    for (const withdrawal of [refunded, paidLater, owed]) logIds.push(await this.#sendExpiring(withdrawal));
    for (const logId of logIds) await this.#awaitFailure(logId);
    world.network.dropped = undefined;
    world.closeOrders(
      [refunded.order],
      await cancelWithKey(world, this.#random, refunded.payment, { wasUnpaid: true }),
    );
    world.network.dropped = [];
    await attempt(sendWithKey(world, { ...cancelledLater.payment, fee: TOO_LOW_FEE }));
    const logId = await this.#sendExpiring(refundedLater);

    const backup = await world.service.backUp();
    await this.#awaitFailure(logId);
    world.network.dropped = undefined;
    await Promise.all([
      this.#settle(paidLater),
      this.#settle(refundedLater, { cancelsAfterMs: 0 }),
      this.#settle(cancelledLater, { cancelsAfterMs: 0 }),
      this.#settle(overtaken, { cancelsAfterMs: 2_000, isDelayed: true }),
    ]);
    return async () => {
      await attempt(sendWithKey(world, unrecorded.payment));
      await attempt(sendWithKey(world, { ...interrupted.payment, fee: TOO_LOW_FEE }));
      await Promise.all([
        this.#settle(unrecorded),
        this.#settle(interrupted, { cancelsAfterMs: 0 }),
        this.#recover(backup, owed, [refunded, paidLater, refundedLater, cancelledLater]),
      ]);
      await Promise.all([this.#settle(owed), this.#endDoubt()]);
      world.count("recoveries");
    };
  }

  /** Restores the backup while the guide's program runs, and while a client with an outdated queue repeats `closed`. */
  async #recover(backup: string, owed: Withdrawal, closed: readonly Withdrawal[]): Promise<void> {
    const world = this.#world;
    await world.service.restart({ backup });
    const [repeated] = await Promise.all([
      attempt(sendWithKey(world, owed.payment)),
      ...closed.map(({ payment }) => attempt(sendWithKey(world, payment))),
      this.#program.deliverLateRequests(),
    ]);
    if (repeated instanceof ApiError || !repeated.hadFailedInBackup)
      world.report(
        "wrongPayout",
        "repeating a payment that had failed in the backup did not return it unchanged",
      );
    else world.count("failuresInBackup");
    await world.until(
      "the restored service to be ready",
      async () => (await world.api.isReady()) || undefined,
    );
    await this.#operator.repair();
  }

  /** Closes as many blocks as the service announces, and checks that its doubt then ends. */
  async #endDoubt(): Promise<void> {
    const world = this.#world;
    const readRemaining = async () => {
      await world.clock.sleep(5_000);
      return world.until("the status", () => world.api.rpc("v2", "get_wallet_status", {}, remainingBlocks));
    };
    const announced = await readRemaining();
    if (announced > LONGEST_LIFETIME)
      return world.report(
        "unavailable",
        `the doubt lasts ${announced} blocks instead of ${LONGEST_LIFETIME}`,
      );
    for (let i = 0; i < announced; i++) world.network.closeBlock();
    const remaining = await readRemaining();
    if (remaining > 0n)
      world.report("unavailable", `${remaining} blocks of doubt remain after the announced ${announced}`);
  }

  #settle({ order, payment }: Withdrawal, story?: Story): Promise<void> {
    return this.#program.withdraw(order, payment.key, story);
  }

  async #takeOrder(story: string): Promise<Withdrawal> {
    const order = await this.#teller.takeOrder(this.#world.newRandom(), "program", 0n);
    return { order, payment: toPayment(order, `the withdrawal that was ${story}`) };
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

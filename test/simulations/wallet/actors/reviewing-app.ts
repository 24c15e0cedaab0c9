/** A wallet app that sends one order with `wallet.review`, and shows it with `watchPayment`. */
import type { PaymentView, Review } from "@mobilecoin-ts/sdk";
import type { Confirmation, ReviewedOrder } from "../oracle/history.ts";
import { PAYEES } from "../world/parties.ts";
import type { Cast } from "./cast.ts";
import type { Program } from "./program.ts";
import { KEY_ERROR_CODES, type Session } from "./session.ts";

const MAX_STEPS = 6;

/** The errors that keep a cancellation from finishing after the faults have stopped. */
const BLOCKING_CODES = ["InsufficientFunds", ...KEY_ERROR_CODES];

/**
 * Lets a user enter an order, and then act on its rows in any tab: review it again, cancel it, confirm a review that was left
 * open, or enter it again. The user never accepts a warning, so the order must be paid at most once.
 */
export async function runReviewingApp(cast: Cast): Promise<void> {
  const { world, invoices } = cast;
  const { random } = world;
  const hasAppKey = random.once(2);
  const intent = invoices.create(hasAppKey ? "order" : "keyless", [random.pick(PAYEES)]);
  const [payee] = invoices.payeesOf(intent);
  if (payee === undefined) throw new Error("expected an order with a payee");
  const order: ReviewedOrder = {
    intent,
    to: String(payee.to),
    hasAppKey,
    confirmations: [],
    cancelledIds: new Set(),
    views: [],
    lists: [],
  };
  world.history.reviewed.push(order);

  const enter = (session: Session) =>
    session.wallet.review(payee, order.hasAppKey ? { idempotencyKey: intent.key } : {});
  // A view runs an event stream, and `checkFreshness` expects that reads of verified blocks start their own sync.
  const programs = cast.programs.filter(
    ({ device }) => device.custody !== "offlineSigner" && !device.verifiesBlocks,
  );
  const { device } = random.pick(programs);
  const { store } = device;
  const steps: Promise<unknown>[] = [];
  // Without a key, only the store prevents a repeat, so the user stops if it is lost.
  while (steps.length < MAX_STEPS && (order.hasAppKey || device.store === store)) {
    const program = random.pick(order.hasAppKey && random.once(4) ? programs : device.programs);
    const step = new Screen(program, order).run(enter);
    steps.push(step);
    await Promise.race([step, ...(random.once(4) ? [] : [world.sleepUpTo(random.pick([2, 6]))])]);
    await world.sleepUpTo(random.pick([1, 1, 8]));
  }
  await Promise.all(steps);
}

/** One visit to the order. Its views and its confirmation end if its program crashes. */
class Screen {
  readonly #program: Program;
  readonly #order: ReviewedOrder;
  readonly #cleanups: (() => void)[] = [];

  constructor(program: Program, order: ReviewedOrder) {
    this.#program = program;
    this.#order = order;
  }

  async run(enter: (session: Session) => Promise<Review>): Promise<void> {
    await this.#program.run((session) => this.#act(session, enter));
    for (const cleanup of this.#cleanups) cleanup();
  }

  async #act(session: Session, enter: (session: Session) => Promise<Review>): Promise<void> {
    const { random } = session.world;
    const id = this.#order.confirmations.at(-1)?.id;
    const view = id === undefined ? undefined : await this.#watch(session, id);
    if (view?.actions.cancel !== undefined && random.once(2)) return this.#cancel(session, view);

    const reviewAgain = random.once(5) ? undefined : view?.actions.review;
    if (view !== undefined && reviewAgain === undefined && random.once(2)) return session.world.sleepUpTo(4);
    const { value: review } = await session.attempt("review", reviewAgain ?? (() => enter(session)));
    if (review === undefined) return;
    if (review.isPaid) this.#recordPaid(session, review);
    if (review.id !== id) await this.#watch(session, review.id);
    if (random.once(2)) await session.world.sleepUpTo(4);
    if (!random.once(8)) await this.#confirm(session, review);
  }

  async #confirm(session: Session, review: Review): Promise<void> {
    const { world } = session;
    const { intent, confirmations } = this.#order;
    const { id, warning } = review;
    if (warning !== undefined) {
      const { code } = await session.attempt("confirm despite a warning", review.confirm);
      if (code === undefined) session.fail("paidTwice", "confirm() ignored the review's warning");
      return;
    }

    const confirmation: Confirmation = { id, store: session.parts.store, fee: review.fee.value };
    const end = () => (confirmation.endedAt ??= world.clock.now());
    confirmations.push(confirmation);
    this.#cleanups.push(end);
    if (world.random.once(2)) world.delayBlock(world.random.below(12));
    session.request(intent);
    session.log(`confirm "${intent.key}" as ${id.slice(0, 16)}`);
    const { code } = await session.attempt("confirm", review.confirm);
    end();
    confirmation.isRepeat = code === "RepeatedPayment";
    if (code === undefined) this.#recordPaid(session, review);
  }

  async #cancel(session: Session, { id, status, actions }: PaymentView): Promise<void> {
    const { intent, hasAppKey, confirmations, cancelledIds, views } = this.#order;
    // A confirmation that had ended before the view was read cannot have changed the status.
    const { readAfter = 0 } =
      views.findLast((view) => view.id === id && view.by === session.parts.name) ?? {};
    const isIdle = confirmations.every(({ endedAt = Infinity }) => endedAt < readAfter);
    const count = confirmations.length;
    const request = () =>
      session.request({ key: `cancel ${intent.key}`, terms: { kind: "cancellation", of: intent.key } });
    const isFree = !hasAppKey && status === "unpaid" && isIdle;
    if (!isFree) request();
    else this.#cleanups.push(() => confirmations.length > count && request());
    cancelledIds.add(id);
    session.log(`cancel "${intent.key}" as ${id.slice(0, 16)}`);
    await session.attempt("actions.cancel", async () => actions.cancel?.());
  }

  /** Records that `confirm` has resolved or `isPaid` is set. Both promise the same as a view. */
  #recordPaid({ world, parts }: Session, { id, amount, to }: Review): void {
    const now = { readAfter: world.clock.now(), blockCount: world.ledger.blockCount, exposed: [] };
    const shown = { id, status: "paid", amount, recipients: [to], actions: [], previous: undefined } as const;
    this.#order.views.push({ ...now, ...shown, by: parts.name, store: parts.store });
  }

  /** Shows a payment until the visit ends, and returns its first view. */
  #watch(session: Session, id: string): Promise<PaymentView> {
    const first = Promise.withResolvers<PaymentView>();
    this.#cleanups.push(watchOrder(session, this.#order, id, first.resolve));
    return first.promise;
  }
}

/** Records each view of an order's payment. Returns a function that stops that. */
function watchOrder(session: Session, order: ReviewedOrder, id: string, onView: (view: PaymentView) => void) {
  const { world, wallet, parts } = session;
  const mark = () => ({ readAfter: world.clock.now(), exposed: session.listExposed() });
  let before = mark();
  let previous: PaymentView | undefined;
  return wallet.watchPayment(id, (view) => {
    const { status, amount, recipients } = view;
    const actions = Object.keys(view.actions);
    session.log(`view of ${id.slice(0, 16)}: ${[status, ...actions].join(" ")}`);
    const place = { by: parts.name, store: parts.store, blockCount: world.ledger.blockCount };
    order.views.push({ ...before, ...place, id, status, amount, recipients, actions, previous });
    before = mark();
    previous = view;
    onView(view);
  });
}

/** Shows each payment that the user has cancelled, so that the wallet resumes its cancellation, until that ends or is blocked. */
export async function resumeCancellations(session: Session): Promise<void> {
  for (const order of session.world.history.reviewed) {
    for (const id of order.cancelledIds) {
      const ended = Promise.withResolvers<void>();
      const stop = watchOrder(session, order, id, ({ status, error }) => {
        if (status !== "cancelling" || BLOCKING_CODES.includes(error?.code ?? "")) ended.resolve();
      });
      await ended.promise;
      stop();
    }
  }
}

/** Records the views and the unfinished payments of a wallet whose payments have all ended. */
export async function recordFinalViews(session: Session): Promise<void> {
  for (const order of session.world.history.reviewed) {
    const statuses = new Map<string, PaymentView["status"]>();
    for (const id of new Set(order.confirmations.map((confirmation) => confirmation.id))) {
      const first = Promise.withResolvers<PaymentView>();
      const stop = watchOrder(session, order, id, first.resolve);
      statuses.set(id, (await first.promise).status);
      stop();
    }
    const { value: page } = await session.attempt("history", () => session.wallet.history());
    const { name: by, store } = session.parts;
    if (page !== undefined) order.lists.push({ by, store, statuses, unfinished: page.unfinished });
  }
}

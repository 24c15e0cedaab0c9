import type { PaymentView, Review } from "@mobilecoin-ts/sdk";

interface Mounted {
  readonly now: PaymentView | undefined;
}

/** Returns a view's status, followed by the names of its actions. */
export function readView({ now }: Mounted): string {
  return now === undefined ? "loading" : [now.status, ...Object.keys(now.actions)].join(" ");
}

/** Presses a view's Review button. @throws Error if it has none. */
export function reviewAgain(view: Mounted): Promise<Review> {
  if (view.now?.actions.review === undefined) throw new Error(`no review in "${readView(view)}"`);
  return view.now.actions.review();
}

/** Presses a view's Review button, and confirms the result. */
export async function retry(view: Mounted): ReturnType<Review["confirm"]> {
  return (await reviewAgain(view)).confirm();
}

/** Presses a view's Cancel button. @throws Error if it has none. */
export function cancel(view: Mounted): Promise<void> {
  if (view.now?.actions.cancel === undefined) throw new Error(`no cancel in "${readView(view)}"`);
  return view.now.actions.cancel();
}

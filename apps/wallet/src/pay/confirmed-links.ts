import { currentVisit, go, route } from "@mobilecoin-ts/ui/route";
import { effect, type ReadonlySignal, signal } from "@preact/signals";
import { trackLink } from "../codes/request-link.ts";
import { addReturnUrl, readReturnUrl } from "../codes/return-url.ts";
import { statusPath } from "../session/payments/status-path.ts";

const isConfirmed = signal(false);

/** Whether the URL holds a link that the user has already confirmed, and is about to be replaced. */
export const isConfirmedLink: ReadonlySignal<boolean> = isConfirmed;

/** Replaces each history entry of a confirmed link with the payment's status page, even while the wallet is locked. */
export function watchConfirmedLinks(): void {
  const check = () => {
    const paymentId = trackLink(route.value, currentVisit.value.id);
    isConfirmed.value = paymentId !== undefined;
    if (paymentId === undefined) return;
    go(addReturnUrl(statusPath(paymentId), readReturnUrl(route.value)), { replace: true });
  };
  effect(check);
  // A page that returns from the back-forward cache still shows its old review.
  addEventListener("pageshow", ({ persisted }) => persisted && check());
}

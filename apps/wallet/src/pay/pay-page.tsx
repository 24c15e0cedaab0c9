import { go, route } from "@mobilecoin-ts/ui";
import { useEffect } from "preact/hooks";
import { codesIn } from "../codes/codes-in.ts";
import { claimPath } from "../codes/gift-link.ts";
import { offerPath } from "../codes/offer-text.ts";
import { readReturnUrl } from "../codes/return-url.ts";
import { BURN } from "../recipients/payee.ts";
import { useAccount, useSession } from "../session/index.ts";
import { openStatus, useSpender, useSpendReview } from "../spend/use-spend-review.ts";
import { AmountPage } from "./amount-page.tsx";
import { MergeFor } from "./merge-for.tsx";
import { MorePage } from "./more-page.tsx";
import type { Order, PayFlow } from "./pay-flow.ts";
import { RecipientPage } from "./recipient-page.tsx";
import { ReviewPage } from "./review-page.tsx";
import { StatusPage } from "./status-page.tsx";
import { SwapPage } from "./swaps/swap-page.tsx";
import { usePayFlow } from "./use-pay-flow.ts";
import { ViewOnlyPage } from "./view-only-page.tsx";

/** Routes the pages under `#/pay`. */
export function PayPage() {
  const flow = usePayFlow();
  const { isWatched, isLedgerDevice } = useAccount();
  const [, step, id = ""] = route.value.parts;
  if (step === "status") return <StatusPage key={id} id={id} returnUrl={readReturnUrl(route.value)} />;
  if (isWatched && !isLedgerDevice) return <ViewOnlyPage />;
  switch (step) {
    case "amount":
      return <Amount flow={flow} />;
    case "check":
      return <Review flow={flow} />;
    case "more":
      return <MorePage onBurn={() => burn(flow)} />;
    case "swap":
      return <SwapPage />;
    default:
      return <Start flow={flow} />;
  }
}

function burn(flow: PayFlow): void {
  flow.begin(BURN);
  go("/pay/amount");
}

/** Redirects to the first step from a page that has no state, such as after a reload. */
function ToStart() {
  useEffect(() => go("/pay", { replace: true }), []);
  return null;
}

function Start({ flow }: { readonly flow: PayFlow }) {
  const { people } = useSession();
  const { query, parts } = route.value;
  const person = people.all.value.find(({ id }) => id === query.get("person"));
  const text = person?.code ?? query.get("code");
  // Replace the history entry, so that going back does not redirect forward again.
  const replace = text !== undefined;
  return (
    <RecipientPage
      key={`${parts.length} ${text}`}
      text={text}
      onPayee={(payee, typed) => {
        flow.begin(payee, typed);
        // If the link's code is invalid, the user may choose an unrelated recipient.
        if (codesIn(text ?? "").includes(payee.code)) flow.change({ returnUrl: readReturnUrl(route.value) });
        go("/pay/amount", { replace });
      }}
      onGift={(code) => go(claimPath(code), { replace })}
      onOffer={(bytes) => void offerPath(bytes).then((path) => go(path, { replace }))}
    />
  );
}

function Amount({ flow }: { readonly flow: PayFlow }) {
  const draft = flow.draft.value;
  if (draft === undefined) return <ToStart />;
  return (
    <AmountPage
      draft={draft}
      onChange={(change) => flow.change(change)}
      onNext={(amount) => {
        flow.review(amount);
        go("/pay/check");
      }}
    />
  );
}

function Review({ flow }: { readonly flow: PayFlow }) {
  const order = flow.order.value;
  useEffect(() => () => flow.leaveReview(), [flow]);
  return order === undefined ? <ToStart /> : <OrderReview key={order.id} flow={flow} order={order} />;
}

function OrderReview({ flow, order }: { readonly flow: PayFlow; readonly order: Order }) {
  const spender = useSpender();
  const review = useSpendReview(flow.createSpend(spender, order), (id) => openStatus(id, order.returnUrl));
  const { state } = review;
  useEffect(() => {
    // This only saves time later. Sending repeats any step that fails here, and reports its error.
    if (state.is === "ready") spender.wallet.warmUp().catch(() => {});
  }, [state.is]);
  if (state.is !== "inPieces") return <ReviewPage order={order} review={review} />;
  return <MergeFor amount={order.amount} cost={state.cost} back="/pay/amount" onMerged={review.quoteAgain} />;
}

import {
  closeOnBack,
  currentVisit,
  eraseRoute,
  go,
  redirect,
  route,
  Waiting,
  wentBackTo,
} from "@mobilecoin-ts/ui";
import { useEffect, useMemo } from "preact/hooks";
import { codesIn, keepLinkTerms } from "../codes/codes-in.ts";
import { claimPath } from "../codes/gift-link.ts";
import { offerPath } from "../codes/offer-text.ts";
import {
  formatStep,
  readConfirmed,
  readLinkedRequest,
  recordConfirmed,
  retireLink,
} from "../codes/request-link.ts";
import { addReturnUrl, readReturnUrl } from "../codes/return-url.ts";
import { isShortfall } from "../errors/transfers/failure.ts";
import { BURN, type Payee } from "../recipients/payee.ts";
import { canReachFog } from "../recipients/reachable-fog.ts";
import { useAccount, useSession } from "../session/index.ts";
import { statusPath } from "../session/payments/status-path.ts";
import { openStatus, useSpender, useSpendReview } from "../spend/use-spend-review.ts";
import { AmountPage } from "./amount-page.tsx";
import { isConfirmedLink } from "./confirmed-links.ts";
import { MergeFor } from "./merge-for.tsx";
import { MorePage } from "./more-page.tsx";
import type { Draft, Order, PayFlow } from "./pay-flow.ts";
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
  useMemo(() => {
    // Opening Send from another page starts a new payment. Returning with Back continues the last one.
    if (step === undefined && !currentVisit.peek().isReturn) flow.discardDraft();
  }, [flow]);
  if (step === "status") return <StatusPage key={id} id={id} returnUrl={readReturnUrl(route.value)} />;
  if (isConfirmedLink.value) return null;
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
  if (flow.findDraft(BURN) === undefined) flow.begin(BURN);
  go("/pay/amount");
}

/** Opens a step. A link's steps replace each other, so that one history entry holds the link. */
function openStep(path: string, { returnUrl }: Pick<Draft, "returnUrl">): void {
  const code = readLinkedRequest(route.value);
  go(formatStep(path, code, returnUrl), { replace: code !== undefined });
}

function backToAmount(order: Order): void {
  if (readLinkedRequest(route.value) !== undefined || !wentBackTo("/pay/amount"))
    openStep("/pay/amount", order);
}

/** Returns whether a draft or an order belongs to the current history entry's link, if that has one. */
function matchesLink({ payee, returnUrl }: Draft | Order): boolean {
  const code = readLinkedRequest(route.value);
  return code === undefined || (code === payee.code && readReturnUrl(route.value)?.href === returnUrl?.href);
}

/** Redirects from a page that has no state, such as after a reload, to its confirmed payment or to the first step. */
function ToStart() {
  const current = route.value;
  useEffect(() => {
    const paymentId = current.query.get("payment") ?? readConfirmed(currentVisit.peek().id);
    const returnUrl = readReturnUrl(current);
    if (paymentId !== undefined) redirect(addReturnUrl(statusPath(paymentId), returnUrl));
    else redirect(formatStep("/pay", readLinkedRequest(current), returnUrl));
  }, [current]);
  return null;
}

function Start({ flow }: { readonly flow: PayFlow }) {
  const { people, network } = useSession();
  const { query, parts } = route.value;
  const person = people.all.value.find(({ id }) => id === query.get("person"));
  const text = person?.code ?? query.get("code");
  // Replace the history entry, so that going back does not redirect forward again.
  const replace = text !== undefined;
  const begin = (payee: Payee, typed: string) => {
    const { asked, code, fogHost } = payee;
    const amount = asked?.amount;
    // If the link's code is invalid, the user may choose an unrelated recipient.
    const link = query.get("code") ?? "";
    const isLinked = codesIn(link).some((found) => keepLinkTerms(found, link) === code);
    const kept = text === undefined ? flow.findDraft(payee) : undefined;
    const returnUrl = isLinked ? readReturnUrl(route.value) : kept?.returnUrl;
    if (kept === undefined) flow.begin(payee, typed);
    flow.change({ returnUrl });

    const isChanged = kept !== undefined && (kept.typed !== typed || kept.isMax || kept.fiat?.isEdited);
    const isDirect =
      amount !== undefined && !isChanged && (fogHost === undefined || canReachFog(network, fogHost));
    if (isDirect) flow.review(amount, { isDirect });
    const keptCode = isLinked || asked !== undefined ? code : undefined;
    go(formatStep(isDirect ? "/pay/check" : "/pay/amount", keptCode, returnUrl), { replace });
  };
  const chosen = flow.draft.peek()?.payee;
  return (
    <RecipientPage
      key={`${parts.length} ${text}`}
      text={text}
      chosenCode={text === undefined && !chosen?.isBurn ? chosen?.code : undefined}
      onPayee={begin}
      onGift={(code) => go(claimPath(code), { replace })}
      onOffer={(bytes) => void offerPath(bytes).then((path) => go(path, { replace }))}
    />
  );
}

function Amount({ flow }: { readonly flow: PayFlow }) {
  const draft = flow.draft.value;
  if (draft === undefined || !matchesLink(draft)) return <ToStart />;
  return (
    <AmountPage
      draft={draft}
      onChange={(change) => flow.change(change)}
      onNext={(amount) => {
        flow.review(amount);
        openStep("/pay/check", draft);
      }}
    />
  );
}

function Review({ flow }: { readonly flow: PayFlow }) {
  const order = flow.order.value;
  useEffect(() => () => flow.leaveReview(), [flow]);
  if (order === undefined || !matchesLink(order)) return <ToStart />;
  return <OrderReview key={order.id} flow={flow} order={order} />;
}

/** Takes a confirmed order's link out of the URL and the history. The payment's id and the return URL replace it. */
async function removeLink({ id, payee, returnUrl }: Order): Promise<void> {
  recordConfirmed(currentVisit.peek().id, id);
  retireLink(payee.code, id);
  if (readLinkedRequest(route.value) === undefined && returnUrl === undefined) return;
  await eraseRoute(addReturnUrl(`/pay/check?payment=${encodeURIComponent(id)}`, returnUrl));
}

function OrderReview({ flow, order }: { readonly flow: PayFlow; readonly order: Order }) {
  const { balances, blockIndex } = useAccount().view.value;
  const spender = useSpender();
  const spend = { ...flow.createSpend(spender, order), onConfirm: () => removeLink(order) };
  const review = useSpendReview(spend, (id) => openStatus(id, order.returnUrl));
  const { state } = review;
  const onBack = () => backToAmount(order);
  useEffect(() => {
    // This only saves time later. Sending repeats any step that fails here, and reports its error.
    if (state.is === "ready") spender.wallet.warmUp().catch(() => {});
  }, [state.is]);

  // A link's amount page has no history entry of its own for the browser's Back button to return to.
  const hidesAmountPage = !order.isDirect && readLinkedRequest(route.value) !== undefined;
  useEffect(() => (hidesAmountPage ? closeOnBack(onBack) : undefined), [hidesAmountPage]);

  // The balance may be stale after unlocking, so the quote decides whether a request can skip the amount page.
  const isShort = blockIndex !== undefined && order.amount > (balances.get(order.tokenId)?.spendable ?? 0n);
  const isOpening = order.isDirect === true && !review.wasConfirmed;
  const lacksFunds = state.is === "failed" && (isShort || isShortfall(state.reason));
  const needsAmountPage = isOpening && (lacksFunds || state.is === "inPieces");
  useEffect(() => {
    if (needsAmountPage) onBack();
  }, [needsAmountPage]);
  if (needsAmountPage || (isOpening && isShort && state.is === "quoting")) return <Waiting />;

  if (state.is !== "inPieces") return <ReviewPage order={order} review={review} onBack={onBack} />;
  return (
    <MergeFor
      amount={order.amount}
      cost={state.cost}
      back="/pay/amount"
      onBack={onBack}
      onMerged={review.quoteAgain}
    />
  );
}

import type { SwapStatus, SwapTerms } from "@mobilecoin-ts/sdk";
import type { Amount, Token } from "@mobilecoin-ts/sdk/worker";
import {
  amount as amountText,
  Button,
  Facts,
  Field,
  LinkButton,
  language,
  Money,
  Notice,
  Page,
  redirect,
  route,
  Waiting,
} from "@mobilecoin-ts/ui";
import { useEffect, useRef, useState } from "preact/hooks";
import { readTextFile } from "../../browser/read-text-file.ts";
import { MAX_OFFER_TEXT_LENGTH, offerPath, readOfferText } from "../../codes/offer-text.ts";
import { type FailureReason, failureReasonOf } from "../../errors/transfers/failure.ts";
import { messages as transferMessages } from "../../errors/transfers/messages.ts";
import { useAccount } from "../../session/index.ts";
import { findMaxFill } from "../../spend/limits.ts";
import { swapSpend } from "../../spend/link-spends.ts";
import { SpendSheet } from "../../spend/spend-sheet.tsx";
import { checkMaximum } from "../amount/amount-entry.ts";
import { AmountAction, AmountField } from "../amount/amount-field.tsx";
import { parseAmount, typedAmount } from "../amount/read-amount.ts";
import { useFunds } from "../amount/use-amount-form.ts";
import { useOrder } from "../merge-for.tsx";
import { messages as payMessages } from "../messages.ts";
import { messages } from "./messages.ts";
import { OwnOfferNotice } from "./own-offer-notice.tsx";

/** The progress or result of looking up an offer. */
export type OfferLookup =
  | { readonly state: "checking" | "malformed" }
  | { readonly state: "unavailable"; readonly reason: FailureReason }
  | (SwapStatus & { readonly bytes: Uint8Array });

/** Renders the page for taking someone else's offer. The offer stays in the URL fragment, so that it survives a reload. */
export function TakeOfferPage() {
  const encoded = route.value.query.get("offer");
  return encoded === undefined ? <EnterOffer /> : <LinkedOffer key={encoded} encoded={encoded} />;
}

export function EnterOffer() {
  const [text, setText] = useState("");
  const [isWrong, setWrong] = useState(false);
  const fileInput = useRef<HTMLInputElement>(null);
  useEffect(() => {
    let isCurrent = true;
    void readOfferText(text).then(async (bytes) => {
      const path = bytes && (await offerPath(bytes));
      if (!isCurrent) return;
      if (path === undefined) setWrong(text.trim() !== "");
      else redirect(path);
    });
    return () => {
      isCurrent = false;
    };
  }, [text]);
  return (
    <Page title={messages.takeOffer} back="/pay/swap">
      <Field
        label={messages.offerField}
        value={text}
        onInput={setText}
        hint={messages.offerHint}
        error={isWrong ? messages.notOffer : undefined}
        autocomplete="off"
        spellcheck={false}
      />
      <input
        ref={fileInput}
        type="file"
        hidden
        onChange={({ currentTarget }) => {
          const [file] = currentTarget.files ?? [];
          if (file !== undefined)
            readTextFile(file.slice(0, MAX_OFFER_TEXT_LENGTH)).then(setText, () => setWrong(true));
        }}
      />
      <Button full onClick={() => fileInput.current?.click()}>
        {messages.chooseFile}
      </Button>
    </Page>
  );
}

function LinkedOffer({ encoded }: { readonly encoded: string }) {
  const { wallet } = useAccount();
  const [lookup, setLookup] = useState<OfferLookup>({ state: "checking" });
  const check = async () => {
    setLookup({ state: "checking" });
    try {
      const bytes = await readOfferText(`?offer=${encoded}`);
      setLookup(
        bytes === undefined ? { state: "malformed" } : { ...(await wallet.swaps.inspect(bytes)), bytes },
      );
    } catch (error) {
      setLookup({ state: "unavailable", reason: failureReasonOf(error) });
    }
  };
  useEffect(() => void check(), []);
  return <OfferView lookup={lookup} onRetry={() => void check()} />;
}

export interface OfferViewProps {
  readonly lookup: OfferLookup;
  readonly onRetry: () => void;
}

/** Shows an offer's terms, or why it cannot be taken. */
export function OfferView({ lookup, onRetry }: OfferViewProps) {
  if (lookup.state === "open") return <OpenOffer bytes={lookup.bytes} fullTerms={lookup.terms} />;
  return (
    <Page title={messages.offer} back="/pay/swap">
      {lookup.state === "checking" ? (
        <Waiting shape="balance" />
      ) : lookup.state === "unavailable" ? (
        <Notice
          tone="lagging"
          title={messages.checkFailed}
          action={<Button onClick={onRetry}>{messages.tryAgain}</Button>}
        >
          {transferMessages.failures[lookup.reason]}
        </Notice>
      ) : (
        <Notice
          tone="failed"
          title={messages.closed[lookup.state]}
          action={<LinkButton to="/pay/swap/take">{messages.otherOffer}</LinkButton>}
        >
          {lookup.state === "malformed" ? messages.askForFile : messages.askForNew}
        </Notice>
      )}
    </Page>
  );
}

function OpenOffer({ bytes, fullTerms }: { readonly bytes: Uint8Array; readonly fullTerms: SwapTerms }) {
  const account = useAccount();
  const { partial } = fullTerms;
  const { token: givesToken, limits } = useFunds("offer", fullTerms.gives.tokenId);
  const funds = useFunds("swap", fullTerms.wants.tokenId);
  const wantsToken = funds.token;
  const [typed, setTyped] = useState(typedAmount(partial?.maxFill ?? 0n, givesToken, language.value));
  /** The terms for a fill. They are what the user reviews and what is sent. */
  const [priced, setPriced] = useState({ fill: partial?.maxFill, terms: fullTerms });
  const [priceFailure, setPriceFailure] = useState<FailureReason>();
  const { order, review, mergePage, sheet } = useOrder<Amount & typeof priced>("/pay/swap");
  const fill = partial && parseAmount(typed, givesToken, language.value);
  const minFill = partial !== undefined && partial.minFill > limits.min ? partial.minFill : limits.min;
  const isInRange =
    partial === undefined || (fill !== undefined && fill >= minFill && fill <= partial.maxFill);
  const maxFill = findMaxFill(partial?.maxFill ?? 0n, fullTerms.wants.value, funds.limits.max);
  const { gives, wants } = priced.terms;
  const isWorthless = fullTerms.gives.value < limits.min;
  // The last terms belong to another amount while the entered one is invalid or has not been priced yet.
  const isPriced = isInRange && fill === priced.fill;
  const shortfall = isPriced ? checkMaximum(wants.value, funds) : undefined;
  const problem = isWorthless ? transferMessages.failures.nothingAfterFee : shortfall;
  const showTerm = (value: bigint, token: Token) =>
    isPriced || isWorthless ? (
      <Money value={value} token={token} size="large" />
    ) : (
      <span class="money money-large quiet">–</span>
    );
  useEffect(() => {
    setPriceFailure(undefined);
    if (fill === undefined || !isInRange || fill === priced.fill) return;
    let isCurrent = true;
    account.wallet.swaps.inspect(bytes, { fill }).then(
      (status) => {
        if (!isCurrent) return;
        if (status.state === "open") setPriced({ fill, terms: status.terms });
        else setPriceFailure(status.state === "invalid" ? "offerInvalid" : "offerGone");
      },
      (error: unknown) => isCurrent && setPriceFailure(failureReasonOf(error)),
    );
    return () => {
      isCurrent = false;
    };
  }, [fill]);
  const range =
    partial && messages.fillRange(amountText(minFill, givesToken), amountText(partial.maxFill, givesToken));
  if (mergePage) return mergePage;
  return (
    <Page title={messages.offer} back="/pay/swap">
      <OwnOfferNotice bytes={bytes} />
      {partial !== undefined && !isWorthless && (
        <AmountField
          label={messages.fillAmount}
          typed={typed}
          token={givesToken}
          onInput={setTyped}
          action={
            <AmountAction
              disabled={maxFill < minFill}
              onClick={() => setTyped(typedAmount(maxFill, givesToken, language.value))}
            />
          }
          hint={range}
          error={isInRange ? undefined : range}
        />
      )}
      <Facts
        facts={[
          { name: messages.youGive, value: showTerm(wants.value, wantsToken) },
          { name: messages.youReceive, value: showTerm(gives.value, givesToken) },
        ]}
      />
      {problem !== undefined && <Notice tone="failed" title={problem} />}
      {priceFailure !== undefined && (
        <Notice tone="failed" title={messages.checkFailed}>
          {transferMessages.failures[priceFailure]}
        </Notice>
      )}
      <div class="stack stack-close">
        <Button
          kind="main"
          full
          disabled={!isPriced || problem !== undefined}
          onClick={() => review({ ...wants, ...priced })}
        >
          {messages.review}
        </Button>
        <p class="quiet small">{messages.feeNote}</p>
      </div>
      {order !== undefined && (
        <SpendSheet
          key={order}
          {...sheet}
          title={messages.reviewSwap}
          spend={swapSpend(account, { bytes, terms: order.terms }, order.fill)}
          amount={order}
          amountLabel={messages.youGive}
          receives={order.terms.gives}
          label={messages.holdToSwap(amountText(order.value, wantsToken))}
          failed={payMessages.actionFailed}
        />
      )}
    </Page>
  );
}

import type { Amount } from "@mobilecoin-ts/sdk/worker";
import {
  amount as amountText,
  Button,
  Form,
  go,
  language,
  Money,
  number,
  Page,
  Select,
  Switch,
} from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { estimateDuration } from "../../payments/block-time.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { offerSpend } from "../../spend/link-spends.ts";
import { SpendSheet } from "../../spend/spend-sheet.tsx";
import type { AmountEntry } from "../amount/amount-entry.ts";
import { AmountField } from "../amount/amount-field.tsx";
import { parseAmount, readAmount } from "../amount/read-amount.ts";
import { SpendAmountField } from "../amount/spend-amount-field.tsx";
import { useAmountForm } from "../amount/use-amount-form.ts";
import { useOrder } from "../merge-for.tsx";
import { messages as payMessages } from "../messages.ts";
import { messages } from "./messages.ts";
import { checkMinFill } from "./min-fill.ts";

/** Scrolls a field that has just appeared into view. On a phone, the tab bar would cover its message. */
const reveal = (field: HTMLElement | null) => field?.scrollIntoView({ block: "center" });

/** The available offer lifetimes, in blocks. */
const LIFETIMES = { short: 50n, medium: 1_000n, long: 10_000n } as const;
type Lifetime = keyof typeof LIFETIMES;
/**
 * The lifetime of every offer on a network with Fog, in blocks. An offer cannot outlive the maker's Fog key, which is
 * typically valid for 10 to 100 blocks, so longer lifetimes would have no effect.
 */
const FOG_LIFETIME = 100n;

/** Renders the page for offering one token in exchange for another. */
export function NewOfferPage() {
  const { network } = useSession();
  const account = useAccount();
  const [give, setGive] = useState<AmountEntry>({ typed: "" });
  const [want, setWant] = useState<AmountEntry>({ typed: "" });
  const [minimum, setMinimum] = useState<string | undefined>();
  const [lifetime, setLifetime] = useState<Lifetime>("medium");
  const form = useAmountForm("offer", give, setGive);
  const { order, review, mergePage, sheet } = useOrder<Amount & { readonly wanted: Amount }>("/pay/swap/new");
  const hasFog = network.fog !== undefined;
  const blocks = hasFog ? FOG_LIFETIME : LIFETIMES[lifetime];
  const { token: giveToken, amount: given } = form;
  const tokens = network.tokens.map(({ id }) => tokenOf(network, id));
  const wantToken = tokenOf(network, want.tokenId ?? tokens.find(({ id }) => id !== giveToken.id)?.id ?? 0n);
  const wanted = parseAmount(want.typed, wantToken, language.value);
  const isSameToken = giveToken.id === wantToken.id;
  const minFill = parseAmount(minimum ?? "", giveToken, language.value);
  const minFillError =
    minimum === undefined
      ? undefined
      : checkMinFill(readAmount(minimum, giveToken, language.value), given, form);
  const isReady =
    given !== undefined &&
    wanted !== undefined &&
    (minimum === undefined || minFill !== undefined) &&
    (form.error ?? minFillError) === undefined &&
    !isSameToken;
  const describe = (count: bigint, label = messages.blocks) =>
    messages.withTime(label(number(count)), estimateDuration(count, account.view.value));

  if (mergePage) return mergePage;
  return (
    <Page title={messages.newOffer} back="/pay/swap">
      <Form
        class="stack"
        onSubmit={() => {
          if (isReady)
            review({ value: given, tokenId: giveToken.id, wanted: { value: wanted, tokenId: wantToken.id } });
        }}
      >
        <SpendAmountField form={form} label={messages.youGive} />
        <AmountField
          label={messages.youReceive}
          typed={want.typed}
          token={wantToken}
          tokens={tokens}
          onInput={(typed) => setWant({ typed, tokenId: wantToken.id })}
          onToken={(tokenId) => setWant({ ...want, tokenId })}
          error={isSameToken ? messages.sameToken : undefined}
        />
        {!hasFog && (
          <Select
            label={messages.expiresIn}
            value={lifetime}
            options={(["short", "medium", "long"] as const).map((value) => ({
              value,
              label: describe(LIFETIMES[value]),
            }))}
            onChange={setLifetime}
            hint={messages.expiryHint}
          />
        )}
        <Switch
          hint={messages.allowPartialHint}
          checked={minimum !== undefined}
          onChange={(isOn) => setMinimum(isOn ? "" : undefined)}
        >
          {messages.allowPartial}
        </Switch>
        {minimum !== undefined && (
          <div ref={reveal}>
            <AmountField
              label={messages.minimum}
              typed={minimum}
              token={giveToken}
              onInput={setMinimum}
              error={minFillError}
            />
          </div>
        )}
        <Button type="submit" kind="main" full disabled={form.error !== undefined}>
          {messages.review}
        </Button>
      </Form>
      {order !== undefined && (
        <SpendSheet
          key={order}
          {...sheet}
          title={messages.reviewOffer}
          amount={order}
          amountLabel={messages.youGive}
          linkAction="createOffer"
          spend={offerSpend(account, { value: order.value, tokenId: order.tokenId }, order.wanted, {
            tombstoneDistance: blocks,
            ...(minFill === undefined ? {} : { partial: { minFill } }),
          })}
          failed={payMessages.actionFailed}
          facts={[
            { name: messages.youReceive, value: <Money value={order.wanted.value} token={wantToken} /> },
            minFill === undefined
              ? undefined
              : { name: messages.minimum, value: <Money value={minFill} token={giveToken} /> },
            {
              name: messages.expiresIn,
              value: describe(blocks, hasFog ? messages.atMostBlocks : messages.blocks),
            },
          ]}
          label={messages.holdToOffer(amountText(order.value, giveToken))}
          busyLabel={messages.creatingOffer}
          onSent={() => go("/pay/swap", { replace: true })}
        >
          <p class="quiet">{messages.reserved}</p>
          {hasFog && <p class="quiet small">{messages.earlyExpiry}</p>}
        </SpendSheet>
      )}
    </Page>
  );
}

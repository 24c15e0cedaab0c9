import { SdkError } from "@mobilecoin-ts/sdk/worker";
import {
  amount as amountText,
  Button,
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
import type { Cost } from "../../spend/spend-review.ts";
import { SpendSheet } from "../../spend/spend-sheet.tsx";
import { AmountField } from "../amount/amount-field.tsx";
import { Available } from "../amount/available.tsx";
import { useBalanceCheck, useMaxOffer } from "../amount/balance-check.ts";
import { useOwnTokens } from "../amount/own-tokens.ts";
import { readAmount } from "../amount/read-amount.ts";
import { MergeFor } from "../merge-for.tsx";
import { messages as payMessages } from "../messages.ts";
import { messages } from "./messages.ts";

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
  const { wallet, view } = useAccount();
  const ownTokens = useOwnTokens();
  const [give, setGive] = useState({ typed: "", tokenId: ownTokens.at(-1)?.id ?? 0n });
  const [want, setWant] = useState({ typed: "", tokenId: ownTokens.at(-1)?.id === 0n ? 1n : 0n });
  const [minimum, setMinimum] = useState<string | undefined>();
  const [lifetime, setLifetime] = useState<Lifetime>("medium");
  const [isReviewing, setReviewing] = useState(false);
  const [mergeCost, setMergeCost] = useState<Cost>();
  const hasFog = network.fog !== undefined;
  const blocks = hasFog ? FOG_LIFETIME : LIFETIMES[lifetime];
  const giveToken = tokenOf(network, give.tokenId);
  const wantToken = tokenOf(network, want.tokenId);
  const read = (typed: string, token: typeof giveToken) => {
    const result = readAmount(typed, token, language.value);
    return "amount" in result ? result.amount : undefined;
  };
  const given = read(give.typed, giveToken);
  const wanted = read(want.typed, wantToken);
  const minFill = minimum === undefined ? undefined : read(minimum, giveToken);
  const balanceError = useBalanceCheck(given, giveToken, useMaxOffer(give.tokenId));
  const isSameToken = give.tokenId === want.tokenId;
  const isMinimumValid =
    minimum === undefined || (minFill !== undefined && given !== undefined && minFill <= given);
  const isReady =
    given !== undefined &&
    wanted !== undefined &&
    balanceError === undefined &&
    !isSameToken &&
    isMinimumValid;

  const offer = async (given: bigint, wanted: bigint): Promise<undefined> => {
    try {
      await wallet.swaps.offer(
        { value: given, tokenId: give.tokenId },
        { value: wanted, tokenId: want.tokenId },
        {
          tombstoneDistance: blocks,
          ...(minFill === undefined ? {} : { partial: { minFill } }),
        },
      );
    } catch (error) {
      if (error instanceof SdkError && error.is("WouldNeedDefragmentation")) {
        setMergeCost({ tokenId: give.tokenId, fee: error.data.mergeFee, merges: error.data.merges });
      }
      throw error;
    }
  };
  const describe = (count: bigint, label = messages.blocks) =>
    messages.withTime(label(number(count)), estimateDuration(count, view.value));
  if (given !== undefined && mergeCost !== undefined) {
    return (
      <MergeFor
        amount={given}
        cost={mergeCost}
        back="/pay/swap"
        outputs={1}
        onMerged={() => setMergeCost(undefined)}
      />
    );
  }
  return (
    <Page title={messages.newOffer} back="/pay/swap">
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady) setReviewing(true);
        }}
      >
        <AmountField
          label={messages.youGive}
          typed={give.typed}
          token={giveToken}
          tokens={ownTokens}
          isFirst
          onInput={(typed) => setGive({ ...give, typed })}
          onToken={(tokenId) => setGive({ ...give, tokenId })}
          error={balanceError}
          hint={<Available tokenId={give.tokenId} />}
        />
        <AmountField
          label={messages.youReceive}
          typed={want.typed}
          token={wantToken}
          tokens={network.tokens.map(({ id }) => tokenOf(network, id))}
          onInput={(typed) => setWant({ ...want, typed })}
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
          <AmountField
            label={messages.minimum}
            typed={minimum}
            token={giveToken}
            tokens={[giveToken]}
            onInput={setMinimum}
            onToken={() => {}}
            error={
              minFill !== undefined && given !== undefined && minFill > given
                ? messages.minimumTooHigh
                : undefined
            }
          />
        )}
        <Button type="submit" kind="main" full disabled={!isReady}>
          {messages.review}
        </Button>
      </form>
      {isReviewing && given !== undefined && wanted !== undefined && (
        <SpendSheet
          key={`${given} ${wanted} ${minFill}`}
          title={messages.reviewOffer}
          amount={{ value: given, tokenId: give.tokenId }}
          amountLabel={messages.youGive}
          linkAction="createOffer"
          spend={{
            action: "createOffer",
            outflow: { value: given, tokenId: give.tokenId },
            // The account that accepts an offer pays the fee.
            quote: async () => ({ fee: 0n, tokenId: give.tokenId, merges: 0 }),
            send: () => offer(given, wanted),
          }}
          failed={payMessages.actionFailed}
          facts={[
            { name: messages.youReceive, value: <Money value={wanted} token={wantToken} /> },
            minFill === undefined
              ? undefined
              : { name: messages.minimum, value: <Money value={minFill} token={giveToken} /> },
            {
              name: messages.expiresIn,
              value: describe(blocks, hasFog ? messages.atMostBlocks : messages.blocks),
            },
          ]}
          label={messages.holdToOffer(amountText(given, giveToken))}
          busyLabel={messages.creatingOffer}
          onSent={() => go("/pay/swap", { replace: true })}
          onClose={() => setReviewing(false)}
        >
          <p class="quiet">{messages.reserved}</p>
          {hasFog && <p class="quiet small">{messages.earlyExpiry}</p>}
        </SpendSheet>
      )}
    </Page>
  );
}

import { Button, Field, language, Section } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useBalanceCheck, useMaxAmount } from "../../pay/amount/balance-check.ts";
import { readAmount } from "../../pay/amount/read-amount.ts";
import { ExpiryWarning } from "../../pay/expiry-warning.tsx";
import { messages as payMessages } from "../../pay/messages.ts";
import { PayeeHead } from "../../pay/payee-head.tsx";
import { RepeatWarning } from "../../pay/repeat-warning.tsx";
import { type Payee, understand } from "../../recipients/payee.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { quoteFee } from "../../spend/spend-review.ts";
import { SpendSheet } from "../../spend/spend-sheet.tsx";
import { messages } from "./messages.ts";

type Problem = "invalidRecipient" | "invalidAmount";

/** Renders the form that builds a payment for signing on another device. */
export function PreparePayment() {
  const { network } = useSession();
  const { wallet, view, refresh, code: ownCode } = useAccount();
  const [code, setCode] = useState("");
  const [text, setText] = useState("");
  const [problem, setProblem] = useState<Problem>();
  const [order, setOrder] = useState<{
    readonly payee: Payee;
    readonly value: bigint;
    readonly tokenId: bigint;
  }>();
  const token = tokenOf(network, 0n);
  const read = readAmount(text, token, language.value);
  // Unverified funds may cover the amount, in which case the review asks for a sync with the signing device.
  const isVerified = (view.value.balances.get(token.id)?.unverified ?? 0n) === 0n;
  const max = useMaxAmount(token.id);
  const balanceError = useBalanceCheck(isVerified && "amount" in read ? read.amount : undefined, token, max);
  const submit = async () => {
    setProblem(undefined);
    // The field reports text that cannot be read.
    const to = await understand(code, wallet, []).catch(() => undefined);
    if (to?.kind !== "payee" || to.payee.asked !== undefined) return setProblem("invalidRecipient");
    if (!("amount" in read)) return setProblem("invalidAmount");
    if (balanceError !== undefined) return;
    setOrder({ payee: to.payee, value: read.amount, tokenId: token.id });
  };
  const finish = () => {
    setOrder(undefined);
    setCode("");
    setText("");
    // Refresh so that the payment appears in the waiting list.
    void refresh();
  };
  return (
    <Section title={messages.prepare}>
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          void submit();
        }}
      >
        <Field
          label={messages.recipient}
          value={code}
          spellcheck={false}
          autocomplete="off"
          error={problem === "invalidRecipient" && messages.invalidRecipient}
          onInput={setCode}
        />
        <Field
          label={messages.amount}
          inputMode="decimal"
          value={text}
          suffix={token.symbol}
          autocomplete="off"
          error={problem === "invalidAmount" ? messages.invalidAmount : balanceError}
          onInput={setText}
        />
        <div>
          <Button type="submit">{payMessages.review}</Button>
        </div>
      </form>
      {order !== undefined && (
        <SpendSheet
          key={order}
          title={messages.review}
          amount={order}
          pays={{ ...order, isToSelf: order.payee.address === ownCode }}
          spend={{
            quote: () => quoteFee(wallet, order.tokenId),
            send: async (maxFee) =>
              (await wallet.prepareUnsigned({ to: order.payee.code, amount: order.value }, { maxFee })).id,
          }}
          label={messages.preparePayment}
          failed={messages.prepareFailed}
          isClick
          onSent={finish}
          onClose={() => setOrder(undefined)}
        >
          <PayeeHead payee={order.payee} />
          <ExpiryWarning payee={order.payee} />
          <RepeatWarning payee={order.payee} order={order} />
        </SpendSheet>
      )}
    </Section>
  );
}

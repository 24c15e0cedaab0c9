import { Button, Field, Form, Section } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import type { AmountEntry } from "../../pay/amount/amount-entry.ts";
import { SpendAmountField } from "../../pay/amount/spend-amount-field.tsx";
import { useAmountForm } from "../../pay/amount/use-amount-form.ts";
import { ExpiryWarning } from "../../pay/expiry-warning.tsx";
import { messages as payMessages } from "../../pay/messages.ts";
import { PayeeHead } from "../../pay/payee-head.tsx";
import { type CodeProblem, type Payee, understand } from "../../recipients/payee.ts";
import { useAccount } from "../../session/index.ts";
import { unsignedSpend } from "../../spend/payment-spend.ts";
import { SpendSheet } from "../../spend/spend-sheet.tsx";
import { useSpender } from "../../spend/use-spend-review.ts";
import { messages } from "./messages.ts";

/** Renders the form that builds a payment for signing on another device. */
export function PreparePayment() {
  const { wallet, refresh, code: ownCode } = useAccount();
  const spender = useSpender();
  const [code, setCode] = useState("");
  const [entry, setEntry] = useState<AmountEntry>({ typed: "" });
  const [problem, setProblem] = useState<CodeProblem | "noAddress">();
  const [order, setOrder] = useState<{
    readonly payee: Payee;
    readonly value: bigint;
    readonly tokenId: bigint;
  }>();
  // Each payment gets a new form, whose empty fields are not errors yet.
  const [round, setRound] = useState(0);
  const form = useAmountForm("unsigned", entry, setEntry);
  const submit = async () => {
    setProblem(undefined);
    // The field reports text that cannot be read.
    const to = await understand(code, wallet, []).catch(() => undefined);
    if (to?.kind === "problem") return setProblem(to.problem);
    if (to?.kind !== "payee" || to.payee.asked !== undefined) return setProblem("noAddress");
    if (form.amount !== undefined && form.error === undefined)
      setOrder({ payee: to.payee, value: form.amount, tokenId: form.token.id });
  };
  const finish = () => {
    setRound(round + 1);
    setOrder(undefined);
    setCode("");
    setEntry({ typed: "" });
    // Refresh so that the payment appears in the waiting list.
    void refresh();
  };
  return (
    <Section title={messages.prepare}>
      <Form key={round} class="stack" onSubmit={() => void submit()}>
        <Field
          label={messages.recipient}
          value={code}
          spellcheck={false}
          autocomplete="off"
          ifEmpty={messages.invalidRecipient}
          error={
            problem && (problem === "noAddress" ? messages.invalidRecipient : payMessages.problems[problem])
          }
          onInput={(text) => {
            setCode(text);
            setProblem(undefined);
          }}
        />
        <SpendAmountField form={form} isFirst={false} />
        <div>
          <Button type="submit">{payMessages.review}</Button>
        </div>
      </Form>
      {order !== undefined && (
        <SpendSheet
          key={order}
          title={messages.review}
          amount={order}
          pays={{ ...order, isToSelf: order.payee.address === ownCode }}
          spend={unsignedSpend(spender, {
            to: order.payee.code,
            amount: order.value,
            tokenId: order.tokenId,
          })}
          label={messages.preparePayment}
          failed={messages.prepareFailed}
          isClick
          onSent={finish}
          onClose={() => setOrder(undefined)}
        >
          <PayeeHead payee={order.payee} />
          <ExpiryWarning payee={order.payee} />
        </SpendSheet>
      )}
    </Section>
  );
}

import { parseAmount, requestTestFunds } from "@mobilecoin-ts/client/worker";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { Button, Field } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";

/** Renders the form that pays any address from the faucet. The gateway redirects `/faucet` to it. */
export function FaucetForm() {
  const address = useSignal("");
  const amount = useSignal("100");
  const isBusy = useSignal(false);
  const result = useSignal("");
  const form = useRef<HTMLFormElement>(null);
  // The browser may have looked for the fragment before the form existed.
  useEffect(() => {
    if (location.hash === "#faucet") form.current?.scrollIntoView();
  }, []);

  async function submit(event: Event): Promise<void> {
    event.preventDefault();
    if (isBusy.value) return;
    isBusy.value = true;
    result.value = "";
    try {
      await requestTestFunds(address.value.trim(), {
        amount: parseAmount(amount.value.trim() || "100", 0n),
        url: location.origin,
      });
      result.value = "Paid: the funds are now visible to the wallet.";
    } catch (error) {
      result.value = `Not paid: ${reasonOf(error)}.`;
    }
    isBusy.value = false;
  }

  return (
    <form id="faucet" class="faucet" ref={form} onSubmit={submit}>
      <h2>Get coins for your own wallet</h2>
      <Field label="Address" value={address.value} onInput={(text) => (address.value = text)} />
      <Field
        label="Amount"
        inputMode="decimal"
        suffix="MOB"
        value={amount.value}
        onInput={(text) => (amount.value = text)}
      />
      <Button type="submit" busy={isBusy.value}>
        Get coins
      </Button>
      <p role="status">{result.value}</p>
    </form>
  );
}

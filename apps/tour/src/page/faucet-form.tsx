import { parseAmount, requestTestFunds } from "@mobilecoin-ts/client/worker";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { Button, Field } from "@mobilecoin-ts/ui";
import { type Signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";

const isRequested = () => location.hash === "#faucet";

/**
 * Renders the form that pays any address from the faucet. It is hidden unless the URL ends in `#faucet`, which is
 * where the Faucet link and the gateway's `/faucet` lead.
 */
export function FaucetForm() {
  const address = useSignal("");
  const amount = useSignal("100");
  const isBusy = useSignal(false);
  const result = useSignal("");
  const form = useRef<HTMLFormElement>(null);
  const isOpen = useSignal(isRequested());

  useEffect(() => {
    const update = () => (isOpen.value = isRequested());
    addEventListener("hashchange", update);
    // The link may have been followed before this effect ran.
    update();
    return () => removeEventListener("hashchange", update);
  }, []);

  // The browser looks for the fragment before the form is visible, so it does not move there.
  useEffect(() => {
    if (isOpen.value) form.current?.querySelector("input")?.focus();
  }, [isOpen.value]);

  const edit = (field: Signal<string>) => (text: string) => {
    field.value = text;
    result.value = "";
  };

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
    <form id="faucet" class="faucet" ref={form} hidden={!isOpen.value} onSubmit={submit}>
      <div class="faucet-heading">
        <h2>Get coins for your own wallet</h2>
        <a href="#top">Close</a>
      </div>
      <Field label="Address" value={address.value} onInput={edit(address)} />
      <Field label="Amount" inputMode="decimal" suffix="MOB" value={amount.value} onInput={edit(amount)} />
      <Button type="submit" busy={isBusy.value}>
        Get coins
      </Button>
      <p role="status">{result.value}</p>
    </form>
  );
}

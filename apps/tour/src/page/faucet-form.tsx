import { Button, Field } from "@mobilecoin-ts/ui";
import { type Signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { type FaucetProblem, submitFaucetForm } from "../payment/devnet.ts";

const PAID = { text: "Paid: the funds are now visible to the wallet." };
const UNREACHABLE = { text: "The faucet didn’t respond. Check that the devnet is running, and try again." };

const isRequested = () => location.hash === "#faucet";

/**
 * Renders the form that pays any address from the faucet. It is hidden unless the URL ends in `#faucet`, which is
 * where the Faucet link and the gateway's `/faucet` lead.
 */
export function FaucetForm() {
  const address = useSignal("");
  const amount = useSignal("100");
  const isBusy = useSignal(false);
  const result = useSignal<FaucetProblem | undefined>(undefined);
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
    result.value = undefined;
  };

  async function submit(event: Event): Promise<void> {
    event.preventDefault();
    if (isBusy.value) return;
    isBusy.value = true;
    result.value = undefined;
    result.value = (await submitFaucetForm(address.value, amount.value).catch(() => UNREACHABLE)) ?? PAID;
    isBusy.value = false;
  }

  const { field, text } = result.value ?? {};
  return (
    <form id="faucet" class="faucet" ref={form} hidden={!isOpen.value} onSubmit={submit}>
      <div class="faucet-heading">
        <h2>Get coins for your own wallet</h2>
        <a href="#top">Close</a>
      </div>
      <Field
        label="Address"
        error={field === "address" && text}
        value={address.value}
        onInput={edit(address)}
      />
      <Field
        label="Amount"
        error={field === "amount" && text}
        inputMode="decimal"
        suffix="MOB"
        value={amount.value}
        onInput={edit(amount)}
      />
      <Button type="submit" busy={isBusy.value}>
        Get coins
      </Button>
      <p role="status">{field === undefined && text}</p>
    </form>
  );
}

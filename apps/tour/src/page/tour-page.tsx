import { Notice } from "@mobilecoin-ts/ui";
import type { Tour } from "../payment/tour.ts";
import { FaucetForm } from "./faucet-form.tsx";
import { NextSteps } from "./next-steps.tsx";
import { Path } from "./path.tsx";
import { AlicePhone, BobPhone } from "./phones.tsx";
import "./tour-page.css";

export function TourPage({ tour }: { readonly tour: Tour }) {
  const payments = tour.payments.value.map(({ progress }) => progress.value);
  const latest = payments.at(-1);
  const obstacle = tour.obstacle.value;
  return (
    <>
      <aside class="banner" aria-label="Network">
        <strong>Local test network</strong> · Coins have no value. Enclaves are simulated and hide nothing
        from this machine’s owner.
      </aside>
      <main class="tour">
        <header class="intro">
          <h1>MobileCoin: private payments in a chat</h1>
          <p class="quiet">
            Phones cannot scan the whole ledger, so Fog finds their payments for them. Press Send to see what
            each server would learn if it ran in an enclave: sealed memory on Intel SGX hardware, whose code a
            phone verifies (attests) first.
          </p>
          <nav aria-label="This network">
            <a href="/wallet/">Wallet</a>
            <a href="/explorer/">Explorer</a>
            <a href="#faucet">Faucet</a>
            <a href="/network.json">network.json</a>
          </nav>
        </header>
        <FaucetForm />
        {obstacle !== undefined && (
          <Notice tone="lagging" title="The tour cannot start yet">
            The page keeps retrying. Check that the devnet is running. The last error was: {obstacle}.
          </Notice>
        )}
        {latest?.failure !== undefined && (
          <Notice tone="failed" title="The payment did not finish">
            Press Send to start another one. The error was: {latest.failure}.
          </Notice>
        )}
        <div class="stage">
          <AlicePhone tour={tour} payments={payments} />
          <BobPhone tour={tour} payments={payments} />
          <Path progress={latest} session={tour.session.value} />
        </div>
        <NextSteps />
      </main>
    </>
  );
}

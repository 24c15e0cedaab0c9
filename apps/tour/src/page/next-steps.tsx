import "./guide.css";

/** Renders what to do after the tour. `scripts/apps/guides.ts` builds both guides into this app. */
export function NextSteps() {
  return (
    <section class="next" aria-labelledby="next-title">
      <h2 id="next-title">What to do next</h2>
      <ul>
        <li>
          <h3>Build an app</h3>
          <p>The tutorial creates a wallet, sends a payment and receives one on this network.</p>
          <a href="/guides/tutorial.html">Open the tutorial</a>
        </li>
        <li>
          <h3>Try the wallet</h3>
          <p>Create your own wallet in this browser, get test coins and send a payment.</p>
          <a href="/wallet/">Open the wallet</a>
        </li>
        <li>
          <h3>Run Fog</h3>
          <p>Start your own Fog, which finds payments for your users’ phones.</p>
          <a href="/guides/run-fog.html">Open the Fog guide</a>
        </li>
      </ul>
    </section>
  );
}

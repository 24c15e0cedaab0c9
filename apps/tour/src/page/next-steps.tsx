/**
 * Renders what to do after the tour. A devnet does not serve the manual, and a page cannot link to a local file, so the
 * guides are named by their paths, which are equal in a clone and in the installed package.
 */
export function NextSteps() {
  return (
    <section class="next" aria-labelledby="next-title">
      <h2 id="next-title">What to do next</h2>
      <ul>
        <li>
          <h3>Build an app</h3>
          <p>The tutorial creates a wallet, sends a payment and receives one on this network.</p>
          <code>packages/wallet/sdk/README.md</code>
        </li>
        <li>
          <h3>Try the wallet</h3>
          <p>Create your own wallet in this browser, get test coins and send a payment.</p>
          <a href="/wallet/">Open the wallet</a>
        </li>
        <li>
          <h3>Run Fog</h3>
          <p>Start your own Fog, which finds payments for your users’ phones.</p>
          <code>docs/operators/fog-quick-start.md</code>
        </li>
      </ul>
      <p class="quiet small">
        Both guides are files on this machine. In a clone, <code>npm run docs</code> serves them as a site. If
        you installed the package, <code>mobilecoin --help</code> prints the directory that contains them.
      </p>
    </section>
  );
}

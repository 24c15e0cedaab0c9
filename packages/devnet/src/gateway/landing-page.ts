import type { FaucetResponse } from "./faucet-requests.ts";

/** The properties of the network that decide which apps the page offers. */
export interface LandingPageOptions {
  readonly hasWebApps: boolean;
  /** Whether Fog requires credentials. */
  readonly needsCredentials: boolean;
}

/** The page's content security policy, which allows only its inline styles and its form. */
export const LANDING_PAGE_POLICY =
  "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'";

const STYLE = `
:root { color-scheme: light dark; --ink: light-dark(#16181d, #ecebe7); --second: light-dark(#5b606b, #a3a7b0);
  --line: light-dark(#e4e2dd, #2a2e34); --green: light-dark(#0b6b57, #5cc7ac); --on-green: light-dark(#fff, #101214) }
body { max-width: 36rem; margin: 48px auto; padding: 0 16px; background: light-dark(#fbfaf8, #101214); color: var(--ink);
  font: 0.9375rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
h1 { font-size: 1.5rem; line-height: 1.15 } h2 { margin-top: 48px; font-size: 1.125rem }
a { color: var(--green) } dt { margin-top: 16px; font-weight: 600 } dd { margin: 0; color: var(--second) }
label { display: block; margin-top: 16px; color: var(--second) }
input { box-sizing: border-box; width: 100%; min-height: 44px; padding: 0 12px; border: 1px solid var(--line); border-radius: 10px;
  background: none; color: inherit; font: inherit }
button { min-height: 44px; margin-top: 16px; padding: 0 24px; border: 0; border-radius: 10px; background: var(--green);
  color: var(--on-green); font: inherit; font-weight: 600; cursor: pointer }
`;

const WEB_APPS = `
<dt><a href="/wallet/">Wallet</a></dt><dd>Create an account, get test coins and send payments</dd>
<dt><a href="/explorer/">Explorer</a></dt><dd>Browse this network's blocks, outputs and nodes</dd>`;

/**
 * Returns the HTML of a static page with links and the faucet form. It is the response to that form, and the home page
 * if the tour cannot run.
 *
 * @param response The faucet's response, if the form was submitted.
 */
export function landingPage(options: LandingPageOptions, response?: FaucetResponse): string {
  return wrapPage(`<p>${describeTour(options)}</p>
<dl>${options.hasWebApps ? WEB_APPS : ""}
<dt><a href="/network.json">network.json</a></dt><dd>The configuration that apps need to connect</dd>
</dl>
<h2 id="faucet">Get coins</h2>
${response === undefined ? "" : `<p role="status">${statusMessage(response)}</p>`}
<form method="post" action="/faucet">
<label for="address">Address</label><input id="address" name="address" autocomplete="off" required>
<label for="amount">Amount</label><input id="amount" name="amount" inputmode="decimal" autocomplete="off" value="100">
<button>Get coins</button>
</form>`);
}

/** The home page of a network without Fog. */
export const NO_FOG_PAGE =
  wrapPage(`<p>The live tour is not available, because this network was started with <code>--no-fog</code>.
Such a network also has no web wallet, explorer, faucet or <code>network.json</code>. To use them, restart the devnet without that flag.</p>`);

function wrapPage(content: string): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Local MobileCoin network</title>
<style>${STYLE}</style>
<main>
<h1>Local MobileCoin network</h1>
<p>This network runs only on this machine, and its coins have no value.</p>
${content}
</main>
</html>
`;
}

function describeTour({ hasWebApps, needsCredentials }: LandingPageOptions): string {
  if (!hasWebApps)
    return "The live tour is not available, because this network was started without the web apps.";
  if (needsCredentials)
    return "The live tour is not available, because this network's Fog requires credentials. To see it, restart the devnet without <code>--fog-token-secret</code>.";
  return 'The <a href="/">live tour</a> follows a private payment from phone to phone.';
}

function statusMessage({ problem }: FaucetResponse): string {
  return problem?.text ?? "Paid: the funds are now visible to the wallet.";
}

/** Converts the page's form to a faucet request, in which an empty amount means the default. */
export function requestOfForm(text: string): Record<string, string> {
  const filled = [...new URLSearchParams(text)].filter(([, value]) => value.trim() !== "");
  return { address: "", ...Object.fromEntries(filled.map(([name, value]) => [name, value.trim()])) };
}

import { hexToBytes } from "@mobilecoin-ts/crypto";
import type { Network } from "@mobilecoin-ts/sdk";
import { authToken } from "@mobilecoin-ts/wire";
import { DEFAULT_TIMEOUT_SECONDS } from "../../defaults.ts";
import { Secrets } from "../../doctor/secrets.ts";
import type { SiteSettings } from "../config/site-settings.ts";
import { checkSite } from "./check-site.ts";
import type { SiteStatus } from "./site-status.ts";

const USERNAME = "fog-status";

/**
 * Checks a host's Fog, and returns its status. Throws the signal's reason if it is aborted.
 *
 * @param network The description that wallets use, from the host's wallets.json.
 */
export async function queryStatus(
  site: SiteSettings,
  network: Network,
  signal: AbortSignal,
): Promise<SiteStatus> {
  const check = (secret: string | undefined) =>
    checkSite(site, {
      network: addClientToken(network, secret),
      chainId: site.chain.id,
      timeoutMs: DEFAULT_TIMEOUT_SECONDS * 1000,
      secrets: new Secrets(),
      steps: { finished: 0, running: new Set() },
      signal,
    });
  const [secret, otherSecret] = site.clientSecrets ?? [];
  let { status, isTokenRejected } = await check(secret);
  // While a secret is being replaced, the public URL can lead to a host that has only one of the two.
  if (otherSecret !== undefined && (isTokenRejected || status.sync.ok === false)) {
    const retry = await check(otherSecret);
    if (!retry.isTokenRejected) status = retry.status;
  }
  signal.throwIfAborted();
  return status;
}

/** Returns the network with a client token, if this Fog requires one. */
function addClientToken(network: Network, clientSecret: string | undefined): Network {
  if (clientSecret === undefined) return network;
  const token = authToken(hexToBytes(clientSecret), USERNAME, BigInt(Math.floor(Date.now() / 1000)));
  const addLogin = (uri: string) => Object.assign(new URL(uri), { username: USERNAME, password: token }).href;
  return { ...network, fogView: network.fogView.map(addLogin), fogLedger: network.fogLedger.map(addLogin) };
}

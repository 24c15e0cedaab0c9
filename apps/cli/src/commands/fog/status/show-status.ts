import { hexToBytes } from "@mobilecoin-ts/crypto";
import type { Network } from "@mobilecoin-ts/sdk";
import { authToken } from "@mobilecoin-ts/wire";
import { interruptible } from "../../../core/interruptible.ts";
import { readNetworkFile } from "../../../files/network-files.ts";
import { printJson, printLine, type Terminal } from "../../../terminal/terminal.ts";
import { Secrets } from "../../doctor/secrets.ts";
import { DEFAULT_TIMEOUT_SECONDS } from "../../doctor/server-check.ts";
import { readSiteSettings } from "../site/read-settings.ts";
import type { SiteSettings } from "../site/site-settings.ts";
import { checkSite } from "./check-site.ts";
import { formatStatus } from "./site-status.ts";

const USERNAME = "fog-status";

/** Prints the status of a directory's Fog, and returns whether it has no problems. @throws CliError */
export async function showStatus(directory: string, terminal: Terminal, asJson: boolean): Promise<boolean> {
  const site = await readSiteSettings(directory);
  return interruptible("repeat the command to see the status", async (signal) => {
    const check = (secret: string | undefined) =>
      checkSite(site, {
        network: readWalletNetwork(site, secret),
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
    if (asJson) printJson(terminal, status);
    else for (const line of formatStatus(status)) printLine(terminal, line);
    return status.ok;
  });
}

/** Returns the network as wallets know it, with a client token if this Fog requires one. */
function readWalletNetwork({ files }: SiteSettings, clientSecret: string | undefined): Network {
  const { network } = readNetworkFile(files.wallets);
  if (clientSecret === undefined) return network;
  const token = authToken(hexToBytes(clientSecret), USERNAME, BigInt(Math.floor(Date.now() / 1000)));
  const addLogin = (uri: string) => Object.assign(new URL(uri), { username: USERNAME, password: token }).href;
  return { ...network, fogView: network.fogView.map(addLogin), fogLedger: network.fogLedger.map(addLogin) };
}

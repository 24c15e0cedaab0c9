import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { formatNetwork, testnet } from "@mobilecoin-ts/sdk/internal/network";
import { onTestFinished } from "vitest";
import { listSiteFiles } from "../config/site-files.ts";
import { loadNetwork } from "../config/site-network.ts";
import { type InitOptions, initSite } from "../setup/init-site.ts";

/** Returns the options of `fog init` for a simulated network that is not running, in a temporary directory. */
export async function prepareSite() {
  const parent = mkdtempSync(join(tmpdir(), "fog-site-"));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const developmentRoot = join(parent, "attestation");
  const { root } = await loadOrCreateDevelopmentAuthority(developmentRoot);
  const network = join(parent, "network.json");
  // The preset's servers are left out, so that a host of this fixture cannot contact a public network.
  const { name, asOf, tokens, trust } = testnet;
  const servers = {
    consensus: ["insecure-mc://127.0.0.1:1/"],
    archives: ["http://127.0.0.1:1/"],
    fogView: [],
    fogLedger: [],
  };
  writeFileSync(
    network,
    formatNetwork({ name, chainId: "local", asOf, tokens, trust, developmentRoot: root.der, ...servers }),
  );
  const options = {
    dir: join(parent, "fog"),
    url: "insecure-fog://localhost:8443",
    network,
    developmentRoot,
  };
  return { parent, options, files: listSiteFiles(options.dir) };
}

/** Runs `fog init` for a preset or a description file. */
export function initTestSite(options: InitOptions & { readonly developmentRoot: string }) {
  return initSite(options, {
    findNetwork: async () => ({ network: loadNetwork(options.network, ".") }),
    findAuthorityDirectory: () => options.developmentRoot,
  });
}

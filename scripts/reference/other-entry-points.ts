import { formatLink } from "./markdown.ts";

/** Returns a link from the reference's contents to a page, by the page's path in the repository. */
const linkPage = (label: string, path: string) => formatLink(label, "README.md", `../../../${path}`);

const linkReadme = (label: string, directory: string) => linkPage(label, `packages/${directory}/README.md`);

/** The subpaths of the full package that have no pages in the SDK reference. A row also covers the subpaths below its own. */
export const OTHER_ENTRY_POINTS: readonly (readonly [subpath: string, contents: string])[] = [
  ["sdk/worker/serve", "`serveWallets`, for a worker script that you write yourself"],
  ["sdk/worker/link", "`Link`, the remote-call layer between a page and its worker"],
  ["sdk/ledger-device/webhid", "`connectWebHid`, the browser transport for Ledger devices"],
  ["sdk/ledger-device/testing", "`simulatedLedgerDevice`, a Ledger device for tests"],
  ["sdk/fog", "`FogNetwork`, for assembling a Fog connection from its parts"],
  ["sdk/scan", "`webThreads` and the interfaces for scanning on several threads"],
  ["sdk/testing", "`storeChecks`, the conformance checks for a custom store"],
  ["sdk/test-ledger", "`MemoryLedger`, an in-memory ledger for tests"],
  ["devnet", linkReadme("A local network and its test kit", "devnet")],
  ["wallet-service", linkReadme("The wallet service as a library", "wallet/service")],
  ["ledger-store", `\`LedgerStore\`, for ${linkPage("a local ledger", "docs/sdk/server-wallets.md")}`],
  ["ledger-sync", "`followLedger`, which keeps a local ledger up to date"],
  ["service", "`startServer`, and `grpcTransport` in `service/client`"],
  ["transaction", linkReadme("Transactions, memos, gift codes, swaps and mints", "protocol/transaction")],
  ["ledger", linkReadme("Blocks and their verification", "protocol/ledger")],
  ["fog", linkReadme("Fog's protocol and clients", "protocol/fog")],
  ["scp", linkReadme("The consensus protocol", "protocol/scp")],
  ["attestation", linkReadme("Enclave evidence and attested sessions", "protocol/attestation")],
  ["connection", linkReadme("Clients for validators", "protocol/connection")],
  ["curve", linkReadme("Elliptic curve arithmetic", "base/curve")],
  ["crypto", linkReadme("Hashes, signatures and encryption", "base/crypto")],
  ["wire", linkReadme("Encodings, and the generated protobuf modules under `wire/gen/`", "base/wire")],
  ["runtime", "Types that appear in other signatures"],
  ["documents", "Types that appear in other signatures"],
];

/**
 * The wall clock can step in either direction, so servers and the SDK must not measure intervals with it. Timeouts, polling,
 * leases, rate limits, caches and retry delays use monotonic time. Dates that are stored or shared use the wall clock: block
 * signature times, certificate validity, authentication tokens, webhook signatures, and the wallet service's daily limits,
 * approval deadlines and invoice expiries.
 */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));

const SOURCES = [
  "packages/*/*/src/**/*.ts",
  "packages/{devnet,operations}/src/**/*.ts",
  "apps/cli/src/**/*.ts",
];
/** Tests, and `doctor`, which checks dates once and exits. */
const EXEMPT = /\.test\.ts$|\/testing\/|\/doctor\//;
const WALL_CLOCK =
  /\bDate\.now\b|\bnew Date\(\)|\bwallClock\b|\.timestamp\(\)|\btimeOrigin\b|\bTemporal\.Now\b/g;
/** The modules whose injected `clock` is a wall clock. */
const INJECTED =
  /service\/src\/(guard\/|engine\/invoices\/invoices\.|api\/(checkout\/|rest\/(invoices\/|webhooks\/webhooks)))/;
const COMMENTS_AND_IMPORTS = /^\s*(\/\*|\*|\/\/).*|^(import|export) \{[^}]*\} from.*/gm;

/** The number of permitted uses in each file. */
const PERMITTED: Readonly<Record<string, number>> = {
  // Clock definitions and defaults.
  "packages/base/runtime/src/clock.ts": 5,
  "packages/wallet/service/src/guard/guard.ts": 1,
  "packages/wallet/service/src/operations/startup/open-guarded.ts": 1,

  // Timestamps that are stored, shown or sent.
  "packages/operations/src/fog-host/config/wallet-description.ts": 1,
  "packages/operations/src/fog-host/backup/archive.ts": 1,
  "apps/cli/src/commands/getting-started/devnet/run-devnet.ts": 1,
  "apps/cli/src/commands/node-operators/network/describe-network.ts": 1,
  "packages/devnet/src/gateway/explorer-routes.ts": 1,
  "packages/devnet/src/gateway/served-network.ts": 1,
  "packages/devnet/src/ledger/mine-blocks.ts": 1,
  "packages/fog/ingest/src/server/start-enclave.ts": 1,
  "packages/fog/ledger/src/server/ledger-server.ts": 1,
  "packages/fog/view/src/server/view-server.ts": 1,
  "packages/node/consensus/src/node/start/prepare-enclave.ts": 1,
  "packages/node/consensus/src/node/worker/block-maker.ts": 1,
  "packages/node/consensus/src/node/worker/byzantine-ledger.ts": 1,
  "packages/node/consensus/src/node/worker/scp-log.ts": 1,
  "packages/node/explorer-api/src/network/poll-nodes.ts": 1,
  "packages/node/ledger-sync/src/sync/verified-chain.ts": 1,
  "packages/node/ledger-sync/src/times/claims.ts": 1,
  "packages/node/ledger-sync/src/watcher/watcher.ts": 1,
  "packages/node/service/src/log-line.ts": 1,
  "packages/node/service/src/log-variables.ts": 1,
  "packages/wallet/client/src/chat/device-rules.ts": 1,
  "packages/wallet/client/src/chat/message-clock.ts": 2,
  "packages/wallet/client/src/chat/review.ts": 1,
  "packages/wallet/sdk/src/flow/review.ts": 1,
  "packages/wallet/sdk/src/history/repeat-finder.ts": 1,
  "packages/wallet/sdk/src/wallet/wallet-internals.ts": 1,
  "packages/wallet/service/src/engine/deposits/deposit-times.ts": 1,
  "packages/wallet/service/src/engine/deposits/polled-heights.ts": 1,
  "packages/wallet/service/src/engine/payments/account-payments.ts": 1,
  "packages/wallet/service/src/engine/wallet/restore-horizon.ts": 1,
  "packages/wallet/service/src/api/rest/webhooks/delivery.ts": 3,
  "packages/wallet/service/src/api/rest/webhooks/webhooks.ts": 3,
  "packages/wallet/service/src/guard/api-keys.ts": 2,
  "packages/wallet/service/src/engine/invoices/invoices.ts": 2,
  "packages/wallet/service/src/engine/indexing/account-index.ts": 1,
  "packages/wallet/service/src/operations/startup/serve-engine.ts": 1,

  // Validity dates of certificates, collateral and tokens, and dates from other machines.
  "packages/operations/src/fog-host/growth/host-maps.ts": 1,
  "packages/operations/src/fog-host/run/availability.ts": 1,
  "packages/operations/src/fog-host/setup/certificates.ts": 4,
  "packages/operations/src/fog-host/config/shared-files.ts": 1,
  "packages/operations/src/fog-host/status/check-site.ts": 1,
  "packages/operations/src/fog-host/status/query-status.ts": 1,
  "packages/operations/src/fog-host/parts/clock-metric.ts": 1,
  "apps/cli/src/commands/ledger-tools/attest/attest-tool.ts": 1,
  "apps/cli/src/commands/fog-servers/fog-report-server/command.ts": 1,
  "apps/cli/src/commands/wallets/payout/row-repeats.ts": 2,
  "apps/cli/src/commands/wallets/send/expired-request.ts": 1,
  "apps/cli/src/server/client-token.ts": 1,
  "packages/devnet/src/fog/devnet-fog.ts": 1,
  "packages/operations/src/enclaves/simulation.ts": 2,
  "packages/base/runtime/src/retry-after.ts": 1,
  "packages/base/wire/src/cookie-jar.ts": 1,
  "packages/devnet/src/fog/faulty-reports.ts": 1,
  "packages/devnet/src/fog/report-signer-file.ts": 2,
  "packages/fog/report/src/current-signer.ts": 3,
  "packages/fog/shards/src/server/held-contents.ts": 1,
  "packages/node/enclave/src/host/enclave-site.ts": 1,
  "packages/node/enclave/src/host/report-cache.ts": 4,
  "packages/node/service/src/checks/authenticator.ts": 1,
  "packages/node/service/src/client/credentials.ts": 1,
  "packages/node/service/src/resources/watch-resources.ts": 1,
  "packages/node/service/src/server/tls-files.ts": 1,
  "packages/protocol/attestation/src/files/development-authority-files.ts": 2,
  "packages/protocol/attestation/src/verify/clock.ts": 1,
  "packages/protocol/fog/src/client/contents-verifier.ts": 1,
  "packages/protocol/fog/src/report-resolver.ts": 1,
  "packages/wallet/sdk/src/connect/network-services.ts": 1,
  "packages/wallet/sdk/src/network/signed-network.ts": 1,
  "packages/wallet/sdk/src/network/wrong-clock.ts": 1,
  "packages/wallet/sdk/src/restore/plan-scan.ts": 1,
  "packages/wallet/client/src/chat/actions.ts": 3,
  "packages/wallet/client/src/chat/ledger-view.ts": 2,
  "packages/wallet/client/src/service/verify-webhook.ts": 1,

  // Daily limits and deadlines that must outlast the process.
  "packages/base/runtime/src/files/write-file-atomically.ts": 1,
  "packages/wallet/sdk/src/payments/calls/call-marks.ts": 1,
  "packages/wallet/sdk/src/payments/calls/repeat-guard.ts": 2,
  "packages/wallet/service/src/engine/payments/keyless-payments.ts": 3,
  "packages/wallet/sdk/src/payments/model/lease-time.ts": 1,
  "packages/wallet/sdk/src/payments/journal/journal.ts": 1,
  "packages/wallet/sdk/src/payments/submit/leases.ts": 1,
  "packages/wallet/service/src/engine/accounts/auto-merging.ts": 1,
  "packages/wallet/service/src/guard/audit-log.ts": 3,
  "packages/wallet/service/src/guard/offline-spending.ts": 3,
  "packages/wallet/service/src/guard/payout-guard.ts": 6,

  // The countdown must continue while a phone sleeps, which stops its monotonic clock.
  "packages/wallet/service/src/api/checkout/checkout-assets.ts": 2,
};

function countUses(path: string): number {
  const code = readFileSync(join(root, path), "utf8").replace(COMMENTS_AND_IMPORTS, "");
  const injected = INJECTED.test(path) ? code.match(/\bclock\.now\b/g) : null;
  return (code.match(WALL_CLOCK)?.length ?? 0) + (injected?.length ?? 0);
}

test("the wall clock is used only for dates", () => {
  const uses = globSync(SOURCES, { cwd: root })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => !EXEMPT.test(path))
    .map((path) => [path, countUses(path)] as const)
    .filter(([, count]) => count > 0);
  const advice = "measure intervals with systemClock; if the code needs a date, update PERMITTED";
  expect(Object.fromEntries(uses), advice).toEqual(PERMITTED);
});

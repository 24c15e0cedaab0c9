/** Checks where randomness comes from. docs/internals/randomness.md lists the values and their direct tests. */
import { expect, test } from "vitest";
import { countProductUses, findProductUses, readProductSources } from "./name-uses.ts";

const PREDICTABLE = /Math\.random|Hc128Rng|ChaChaRng|seededRandom/;

/** The number of permitted uses of a predictable generator in each file. */
const PERMITTED: Readonly<Record<string, number>> = {
  // Definitions.
  "packages/base/crypto/src/hc128.ts": 1,
  "packages/base/crypto/src/test-rng.ts": 1,

  // The seed is secret.
  "apps/cli/src/commands/compatibility/mc-util-seeded-ed25519-key-gen/command.ts": 1,
  "packages/base/crypto/src/schnorrkel.ts": 1,

  // The reference's sample data.
  "packages/protocol/account/src/sample-keys.ts": 1,
  "packages/protocol/attestation/src/simulation/reference-simulation.ts": 1,
  "packages/protocol/ledger/src/sample-ledger.ts": 5,

  // Retry jitter, and the choice of a port or a server.
  "packages/base/runtime/src/files/write-file-atomically.ts": 1,
  "packages/base/runtime/src/retry.ts": 1,
  "packages/node/service/src/run/free-ports.ts": 1,
  "packages/fog/recovery/src/postgres.ts": 1,
  "packages/node/consensus/src/node/start/connect-peers.ts": 1,
  "packages/node/ledger-sync/src/publish/destination.ts": 1,
  "packages/node/ledger-sync/src/sync/ledger-sync.ts": 1,
  "packages/node/ledger-sync/src/sync/verified-chain.ts": 1,
  "packages/wallet/sdk/src/files/directory-lock.ts": 1,
  "packages/wallet/sdk/src/connect/network-services.ts": 1,
};

/** The draws in commands, servers and stores that have no direct test. */
const REQUIRED: Readonly<Record<string, string>> = {
  // Accounts and gift codes.
  "apps/cli/src/commands/wallets/account/account-tool.ts": "generateMnemonic()",
  "apps/wallet/src/vault/worker/account-secret.ts": "generateMnemonic()",
  "packages/wallet/sdk/src/react-native/serve-engine.ts": "generateMnemonic()",
  "packages/wallet/service/src/api/json-rpc/v1/gift-codes.ts": "generateMnemonic()",
  "packages/wallet/service/src/api/mobilecoind/calls/account-calls.ts": "systemRandom(32) generateMnemonic()",
  "packages/wallet/service/src/api/mobilecoind/calls/transaction-calls.ts": "generateMnemonic()",
  "packages/wallet/service/src/engine/opened-engine.ts": "generateMnemonic()",

  // Node keys, minting keys and the devnet's control token.
  "apps/cli/src/commands/node-operators/network/network-generator.ts": "systemRandom(32)",
  "packages/devnet/src/control/control-server.ts": "systemRandom(32)",
  "packages/devnet/src/plan/network-plan.ts": "systemRandom(32)",
  "packages/devnet/src/plan/tokens-file.ts": "systemRandom(32)",

  // The hash keys of ledger verification, and the proxy's isolation key.
  "packages/node/ledger-store/src/verify/spilled-history.ts": "randomBytes(4 * 32)",
  "packages/node/ledger-store/src/verify/verify-in-parts.ts": "randomBytes(32)",
  "packages/node/service/src/proxy/tunnel-proxy.ts": "randomUUID()",

  // Ids that must not collide between processes or after a restore.
  "packages/wallet/sdk/src/store/key-index.ts": "systemRandom(8)",
  "packages/wallet/sdk/src/store/record-parts.ts": "systemRandom(ID_LENGTH) systemRandom(ID_LENGTH)",
  "packages/wallet/service/src/guard/approval.ts": "randomBytes(8)",
  "packages/wallet/service/src/storage/database/acquire-lease.ts": "randomUUID()",
};

test("no secret comes from a predictable generator", () => {
  const advice = "use systemRandom; if the value may be predictable, update PERMITTED";
  expect(countProductUses(PREDICTABLE), advice).toEqual(PERMITTED);
});

test("every injectable source of random bytes defaults to the platform's generator", () => {
  const fallback = /(?:\brandom: RandomBytes =|[{,]\s+random =|\brandom \?\?) ([^,;\s)]+)/g;
  const defaults = readProductSources()
    .filter(([, source]) => source.includes("RandomBytes"))
    .flatMap(([path, source]) => [...source.matchAll(fallback)].map(([, name]) => ({ path, name })));
  expect(defaults.length).toBeGreaterThan(30);
  expect(defaults.filter(({ name }) => name !== "systemRandom")).toEqual([]);
});

test.each(Object.entries(REQUIRED))("%s draws from the platform at full width", (path, calls) => {
  const uses = findProductUses(
    /systemRandom|randomBytes|randomUUID|generateMnemonic/,
    new RegExp(`^${path}$`),
  );
  expect(uses[path]?.filter((use) => use.endsWith(")")).join(" ")).toBe(calls);
});

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { KEY_IMAGE_CODES } from "@mobilecoin-ts/fog";
import { ledgerProgram } from "@mobilecoin-ts/fog-ledger";
import { tokenCredentials } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { afterAll, expect, test } from "vitest";
import { LedgerWallet } from "../../../packages/fog/ledger/src/testing/ledger-wallet.ts";
import { TestLedger } from "../../../packages/fog/ledger/src/testing/test-ledger.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";

const directory = mkdtempSync(join(tmpdir(), "fog-ledger-command-"));
afterAll(() => rmSync(directory, { recursive: true }));

test("wallets query key images through a router and a store that run as separate commands", async () => {
  await using ledger = new TestLedger(3);
  const options = [
    ["--chain-id", "local"],
    ["--ledger-db", ledger.folder],
    ["--development-root", join(directory, "attestation")],
    ["--seal-folder", join(directory, "seal")],
    ["--client-auth-token-secret", "07".repeat(32)],
  ].flat();
  const start = async (command: string, scheme: string, ...more: readonly string[]) => {
    const listen = ["--client-listen-uri", `insecure-${scheme}://127.0.0.1:0/`];
    const running = startMobilecoin([command, ...options, ...listen, ...more]);
    const [, uri = ""] = await running.says(/ at (insecure-\S+) \(Ctrl-C to stop\)/);
    return { ...running, uri };
  };
  const storeName = ["--client-responder-id", "store.test:443"];
  await using store = await start(
    "key-image-store",
    "key-image-store",
    ...storeName,
    "--omap-capacity",
    "100",
  );
  const routerName = ["--client-responder-id", "fog.test:443"];
  await using router = await start(
    "fog-ledger-router",
    "fog-ledger",
    ...routerName,
    "--oblivious-outputs=off",
    "--shard-uris",
    store.uri,
  );

  const { root } = await loadOrCreateDevelopmentAuthority(join(directory, "attestation"));
  using wallet = await LedgerWallet.connect(
    {
      uri: new ServiceUri("fogLedger", router.uri),
      responderId: "fog.test:443",
      measurement: await ledgerProgram.identity(),
    },
    { credentials: tokenCredentials({ username: "ann", secret: new Uint8Array(32).fill(7) }) },
    root,
  );
  await expect.poll(async () => (await wallet.checkKeyImages()).blockCount).toBe(3n);
  const { results } = await wallet.checkKeyImages(ledger.spentIn(2), new Uint8Array(32));
  expect(results.map(({ code }) => code)).toEqual([KEY_IMAGE_CODES.spent, KEY_IMAGE_CODES.notSpent]);

  for (const running of [router, store]) {
    running.kill("SIGINT");
    expect(await running.ended).toMatchObject({ status: 0 });
  }
});

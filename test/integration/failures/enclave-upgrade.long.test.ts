import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { encodePrintable } from "@mobilecoin-ts/account";
import { simulatedSigStruct } from "@mobilecoin-ts/attestation";
import { DEVNET_TEST_PHRASE, Devnet, devnetAccount, sigStructFile } from "@mobilecoin-ts/devnet";
import { expect, test } from "vitest";
import { z } from "zod";
import { readSignerIdentity } from "../../../packages/operations/src/trust/trust-files.ts";
import { describeDevnet, startWalletServiceProcess } from "./wallet-service-process.ts";

const PATIENTLY = { timeout: 120_000, interval: 200 };

/** Returns the SIGSTRUCT of an enclave release. Each `code` has its own measurement, and each `signer` its own key. */
function release(code: number, { securityVersion = 10, productId = 1, signer = 1 } = {}): Uint8Array {
  const mrEnclave = new Uint8Array(32).fill(code);
  return simulatedSigStruct({ mrEnclave, productId, securityVersion }).fill(signer, 128, 512);
}

const Imported = z.object({ result: z.object({ account: z.object({ id: z.string() }) }) });

test("withdrawals continue after an enclave upgrade, but never reach another signer, product or older version", async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), "enclave-upgrade-"));
  const dataDir = join(directory.path, "net");
  const run = (enclaveSigStruct: Uint8Array) =>
    Devnet.start(dataDir, { topology: "single", anyPorts: true, enclaveSigStruct });
  await using first = await run(release(1));
  const network = await describeDevnet(first);
  const signerTrust = { ...network.trust, consensus: [readSignerIdentity(sigStructFile(dataDir))] };
  await using service = await startWalletServiceProcess(directory.path, { ...network, signerTrust });
  const call = async (method: string, params: object): Promise<unknown> => {
    const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
    const headers = { "content-type": "application/json" };
    return (await fetch(`${service.url}/wallet/v2`, { method: "POST", headers, body })).json();
  };
  const { account } = Imported.parse(await call("import_account", { mnemonic: DEVNET_TEST_PHRASE })).result;
  const withdraw = async (key: string) =>
    JSON.stringify(
      await call("build_and_submit_transaction", {
        account_id: account.id,
        recipient_public_address: encodePrintable({
          kind: "publicAddress",
          address: devnetAccount(1).defaultSubaddress,
        }),
        amount: { value: "1", token_id: "0" },
        idempotency_key: key,
      }),
    );
  await expect.poll(() => withdraw("before"), PATIENTLY).toContain('"status":"succeeded"');
  await first.close();

  const untrusted = [{ securityVersion: 9 }, { productId: 2 }, { signer: 2 }];
  for (const [i, change] of untrusted.entries()) {
    await using devnet = await run(release(2 + i, change));
    await expect
      .poll(() => withdraw(`untrusted ${i}`), PATIENTLY)
      .toContain("is not running a trusted enclave");
    expect(devnet.store.blockCount()).toBe(2n);
  }

  await using _upgraded = await run(release(5, { securityVersion: 11 }));
  await expect.poll(() => withdraw("after"), PATIENTLY).toContain('"status":"succeeded"');
});

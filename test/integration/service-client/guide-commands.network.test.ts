import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { createServiceClient } from "@mobilecoin-ts/client/service";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { startWalletService } from "@mobilecoin-ts/wallet-service";
import { expect, test } from "vitest";
import { readAddress } from "../../../packages/wallet/service/src/model/shapes.ts";
import { mobilecoinHere, startShell } from "../../testkit/cli/mobilecoin.ts";
import { stepsOf } from "../../testkit/cli/terminal.ts";

const MOB = 10n ** 12n;
const POLL = { interval: 200, timeout: 60_000 };

function readCommands(page: string): string[] {
  const path = join(import.meta.dirname, `../../../docs/wallet-service/${page}.md`);
  return stepsOf(path).map(({ commands }) => commands.trim());
}

test("the commands of the deposit and withdrawal guides work", { timeout: 180_000 }, async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "guides-"));
  const network = new MemoryLedger();
  const payee = AccountKey.random().defaultSubaddress;
  network.fund(payee, Array<bigint>(200).fill(1n));
  const options = { folder: directory.path, passphrase: "guides", scryptCostLog2: 4, port: 0, network };
  await using service = await startWalletService({ ...options, noApiKey: true });
  const account = await createServiceClient({ url: service.url }).accounts.create();
  const env = {
    PATH: process.env.PATH,
    ACCOUNT_ID: account.id,
    ADDRESS: encodePrintable({ kind: "publicAddress", address: payee }),
  };
  async function run(command = ""): Promise<string> {
    const line = command
      .replace("http://localhost:9090", service.url)
      .replace("https://shop.example/mobilecoin", `${service.url}/unused --allow-private`);
    const { status, out, err } = await (line.startsWith("mobilecoin ")
      ? mobilecoinHere(line.split(" ").slice(1))
      : startShell(line, { env }).ended);
    expect(status, `${line}: ${err}`).toBe(0);
    return out;
  }
  const call = async (command?: string) => JSON.parse(await run(command));

  const [listAccounts, assign, readFeed, addWebhook, ...otherDepositSteps] = readCommands("deposits");
  expect((await call(listAccounts)).result.account_ids).toEqual([account.id]);
  const address = readAddress((await call(assign)).result.address.public_address_b58);
  if (address === undefined) throw new Error("the service returned an invalid address");
  network.fund(address, [5n * MOB]);
  await expect
    .poll(() => call(readFeed), POLL)
    .toMatchObject({ deposits: [{ account_id: account.id, subaddress_index: "1042" }] });

  const [findAccount, pay, cancel, readStatement, ...otherWithdrawalSteps] = readCommands("withdrawals");
  expect(await run(findAccount)).toContain(account.id);
  await expect
    .poll(() => call(pay), POLL)
    .toMatchObject({ result: { transaction_log: { status: "succeeded" } } });
  expect(await call(cancel)).toMatchObject({ result: { outcome: "paid", is_cancelled: false } });
  await expect.poll(() => run(readStatement), POLL).toContain(",-1.5,");

  // No deposit follows, so the webhook is never called.
  expect(await run(addWebhook)).toMatch(/^whsec_/);
  expect([...otherDepositSteps, ...otherWithdrawalSteps]).toEqual([]);
});

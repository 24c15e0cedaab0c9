import { AccountKey } from "@mobilecoin-ts/account";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { expect, test } from "vitest";
import { memoryDatabase } from "../../testing/test-database.ts";
import { testEngine } from "../../testing/test-engine.ts";
import { accountKeyToApi } from "../shared/proposals/api-messages.ts";
import { EngineLock } from "./engine-lock.ts";
import { Mobilecoind } from "./mobilecoind.ts";

test("clients set the password, and supply it after each start", async () => {
  const network = new MemoryLedger();
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const database = memoryDatabase();
  const start = () => {
    const lock = new EngineLock({ open: (passphrase) => testEngine({ network, database, passphrase }) });
    return { lock, client: new Mobilecoind({ engine: lock, chainId: "local" }).client };
  };
  const none = new Uint8Array();
  const password = new Uint8Array(32).fill(9);
  const first = start();
  await expect(first.client.getMonitorList({})).rejects.toThrow("PasswordNeeded");
  await expect(first.client.setDbPassword({ password })).rejects.toThrow("must unlock");
  await first.client.unlockDb({ password: none });
  const accountKey = accountKeyToApi(AccountKey.random());
  const { monitorId } = await first.client.addMonitor({ accountKey, numSubaddresses: 1n });
  await expect(first.client.setDbPassword({ password: password.subarray(1) })).rejects.toThrow("32 bytes");
  await first.client.setDbPassword({ password });
  await expect(first.client.unlockDb({ password })).rejects.toThrow("already unlocked");
  await first.lock.engine?.close();

  const second = start();
  await expect(second.client.unlockDb({ password: none })).rejects.toThrow("InvalidPassword");
  await second.client.unlockDb({ password });
  await using _ = await second.lock.opened;
  expect((await second.client.getMonitorList({})).monitorIdList).toEqual([monitorId]);
});

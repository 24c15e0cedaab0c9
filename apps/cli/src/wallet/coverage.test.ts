import { PassThrough } from "node:stream";
import { devnetAccount } from "@mobilecoin-ts/devnet/access";
import { openWallet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { expect, test } from "vitest";
import { sinceOption } from "../options/wallet-options.ts";
import { reportStaleLedger } from "./coverage.ts";

test("a local ledger causes a warning unless the nodes confirm its height", async () => {
  const network = new MemoryLedger();
  const account = devnetAccount(0);
  network.fund(account.defaultSubaddress, [1n]);
  await using wallet = await openWallet({ account, network });
  await wallet.sync();
  const report = async () => {
    const err = new PassThrough({ encoding: "utf8" });
    await reportStaleLedger(wallet, network, { out: err, err }, new AbortController().signal);
    return String(err.read() ?? "");
  };
  expect(await report()).toBe("");
  network.append([]);
  expect(await report()).toContain("1 of the network's 2 blocks");
  network.networkState = () => Promise.reject(new Error("offline"));
  expect(await report()).toMatch(/cannot check.*offline/);
});

test("--since does not read a year as a block index", () => {
  expect(() => sinceOption().parseArg?.("2024", 0n)).toThrow("2024-01");
  expect(sinceOption().parseArg?.("02024", 0n)).toBe(2024n);
});

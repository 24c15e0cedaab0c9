import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { expect, onTestFinished, test, vi } from "vitest";
import { PASSWORD, TestBrowser } from "../session/testing/test-browser.ts";
import { watchRemovedAccount } from "./removed-account.ts";

test("reports that another tab removed the selected account, before switching to another", async () => {
  const browser = new TestBrowser(new MemoryLedger());
  const other = await browser.openVault();
  const savings = await other.addAccount({ name: "Savings" });
  const spare = await other.addAccount({ name: "Spare" });
  const { session } = await browser.openTab();
  const reports: string[][] = [];
  onTestFinished(watchRemovedAccount(session, (name) => reports.push([name, session.account.value.name])));
  await other.removeAccount(spare.id, PASSWORD);
  await other.removeAccount(session.account.value.id, PASSWORD);
  await vi.waitFor(() => expect(session.account.value.id).toBe(savings.id), { timeout: 60_000 });
  expect(reports).toEqual([["Alice", "Alice"]]);
});

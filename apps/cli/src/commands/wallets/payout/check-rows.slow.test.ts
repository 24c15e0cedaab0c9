import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { AccountKey, encodePrintable, type FogInfo, type PublicAddress } from "@mobilecoin-ts/account";
import { devnetAccount } from "@mobilecoin-ts/devnet/access";
import { FogError } from "@mobilecoin-ts/fog";
import { ReportSource } from "@mobilecoin-ts/fog/client";
import { MemoryReports } from "@mobilecoin-ts/fog/testing";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runWords } from "../../../program.ts";
import { requirePayable } from "./check-rows.ts";

const REPORT_URL = "fog://fog.example.org";
const reports = await MemoryReports.create();
const fog = reports.fogAt(REPORT_URL);
const createAddress = (details?: FogInfo) => AccountKey.random().withFog(details).defaultSubaddress;
const plain = createAddress();
const payable = createAddress(fog);
const unendorsed = createAddress((await MemoryReports.create()).fogAt(REPORT_URL));
reports.reports = [await reports.reportOf(plain.viewPublicKey, 2n ** 40n)];
const source = new ReportSource({ ...reports.trust, connect: () => reports.transport });
const unreachable = new FogError("Rpc", "no connection");

class FogLedger extends MemoryLedger {
  fogResolver(addresses: readonly PublicAddress[], tombstoneBlock: bigint) {
    return source.resolverFor(addresses, tombstoneBlock);
  }
}

let dataDir: string;
let ledger: FogLedger;

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "payout-"));
  ledger = new FogLedger();
  ledger.fund(plain, Array<bigint>(12).fill(1n));
  ledger.fund(devnetAccount(0).defaultSubaddress, [10n ** 13n]);
});
afterEach(() => rmSync(dataDir, { recursive: true }));

async function payout(
  rows: readonly (readonly [PublicAddress, token?: string])[],
  ...flags: readonly string[]
) {
  const file = join(dataDir, "list.csv");
  const lines = rows.map(
    ([address, token = "MOB"], id) =>
      `${id};${encodePrintable({ kind: "publicAddress", address })};1;${token}`,
  );
  writeFileSync(file, ["id;address;amount;token", ...lines].join("\n"));
  const terminal = { out: new PassThrough({ encoding: "utf8" }), err: new PassThrough() };
  const words = ["payout", file, "--from", "devnet-0", "--run", "march", ...flags];
  await runWords(words, { terminal, running: { dataDir, ledger } });
  return terminal.out.read();
}

const matchError = (message: RegExp, advice: RegExp) => ({
  message: expect.stringMatching(message),
  advice: expect.stringMatching(advice),
});

test.each([[["--dry-run"]], [[]]])(
  "names every unpayable row with one Fog query, given %j",
  async (flags) => {
    const query = vi.spyOn(ledger, "fogResolver");
    const unreported = createAddress({ ...fog, reportId: "other" });
    await expect(
      payout([[payable], [unendorsed], [plain], [unreported], [plain, "77"]], ...flags),
    ).rejects.toMatchObject(
      matchError(
        /^row 3: the address can never.*\nrow 5: the Fog key cannot.*\nrow 6: the token.*$/,
        /^correct or delete/,
      ),
    );
    expect(query).toHaveBeenCalledOnce();
    expect(ledger.proposed).toEqual([]);
  },
);

test("a dry run checks the result file", async () => {
  await expect(payout([[plain]], "--dry-run", "--output", dataDir)).rejects.toThrow("is a directory");
  const missing = join(dataDir, "missing/result.csv");
  await expect(payout([[plain]], "--dry-run", "--output", missing)).rejects.toThrow("cannot write");
});

test("an unreachable Fog blocks only the rows that are not paid or pending", async () => {
  ledger.fates.push("appended", "rejected");
  await expect(payout([[payable], [payable]])).rejects.toThrow("row 3 is not confirmed");
  vi.spyOn(ledger, "fogResolver").mockRejectedValue(unreachable);
  await expect(payout([[payable], [payable], [payable]], "--dry-run")).rejects.toMatchObject(
    matchError(/^row 4: Fog is unavailable.*$/, /^wait until Fog/),
  );
  expect(await payout([[payable], [payable], [plain]], "--dry-run")).toContain("Dry run");
  expect(ledger.proposed).toHaveLength(2);
});

test("gives the remedy for a Fog that fails after the summary", async () => {
  vi.spyOn(ledger, "fogResolver")
    .mockRejectedValue(unreachable)
    .mockImplementationOnce((...call) => source.resolverFor(...call));
  await expect(payout([[payable]])).rejects.toMatchObject(
    matchError(/row 2 was not paid/, /^wait until Fog.*; then repeat/),
  );
});

test("does not blame a row for the account's own Fog", async () => {
  const wallet = { address: unendorsed, minimumFee: async () => 1n };
  const session = { wallet, access: ledger, signal: new AbortController().signal };
  const row = { number: 2, to: plain, amount: { value: 1n, tokenId: 0n }, earlier: undefined };
  await expect(requirePayable(session, [row])).rejects.toMatchObject({ code: "FogKeyUnavailable" });
  await expect(requirePayable(session, [{ ...row, earlier: { outcome: "paid" } }])).resolves.toBeUndefined();
});

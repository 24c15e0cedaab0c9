import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { openWallet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import {
  createSignerSecrets,
  type OutputDisclosure,
  outputSecretsOf,
  signerAccount,
  signerSecretsFile,
  type TxOutSummaryUnblindingData,
  type TxSignRequest,
  txSignRequestFile,
  txSignResponseFile,
} from "@mobilecoin-ts/transaction";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { runWords } from "../../../program.ts";

const MOB = 10n ** 12n;
const secrets = createSignerSecrets();
const account = signerAccount(secrets);
const payee = AccountKey.random().defaultSubaddress;

let directory: string;
let request: TxSignRequest;
let outputs: readonly TxOutSummaryUnblindingData[];
const path = (name: string) => join(directory, `${name}.json`);
const saveRequest = (disclosure: OutputDisclosure) =>
  writeFileSync(path("request"), txSignRequestFile.format({ ...request, disclosure }));

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "sign-tx-"));
  writeFileSync(path("secrets"), signerSecretsFile.format(secrets));
  const network = new MemoryLedger();
  network.fund(payee, Array<bigint>(20).fill(1n));
  network.fund(account.defaultSubaddress, [10n * MOB]);
  await using wallet = await openWallet({ account, network });
  const payment = await wallet.prepareUnsigned({ to: payee, amount: 9n * MOB });
  request = txSignRequestFile.parse(await payment.signingRequest());
  outputs = request.disclosure.kind === "secrets" ? [] : request.disclosure.outputs;
});
beforeEach(() => {
  saveRequest(request.disclosure);
  rmSync(path("signed"), { force: true });
});
afterAll(() => rmSync(directory, { recursive: true }));

/** Runs the command. If `typed` is given, it runs on a terminal and `typed` is the user's input. */
async function signTx(typed: string | undefined, ...flags: readonly string[]) {
  const stream = () => Object.assign(new PassThrough({ encoding: "utf8" }), { isTTY: typed !== undefined });
  const terminal = { input: stream(), out: stream(), err: stream() };
  terminal.input.end(typed);
  const files = ["--secret-file", path("secrets"), "--input", path("request"), "--output", path("signed")];
  await runWords(["signer", "sign-tx", ...files, ...flags], { terminal });
  return { out: String(terminal.out.read()), err: String(terminal.err.read()) };
}

describe("mobilecoin signer sign-tx", () => {
  test.each(["", "n\n", "y\n"])("needs --yes without a terminal, even if its input is %j", async (input) => {
    const run = (name: string) => {
      const terminal = {
        input: new PassThrough().end(input),
        out: new PassThrough(),
        err: new PassThrough(),
      };
      const files = ["-s", path("secrets"), "--input", path("request"), "--output", path("signed")];
      return runWords([name, "sign-tx", ...files], { terminal });
    };
    await expect(run("signer")).rejects.toMatchObject({
      exitCode: 2,
      advice: expect.stringContaining("--yes"),
    });
    expect(existsSync(path("signed"))).toBe(false);

    // The reference's scripts have no such option.
    await run("transaction-signer");
    expect(existsSync(path("signed"))).toBe(true);
  });

  test("signs with --yes and prints the summary on standard error", async () => {
    const { out, err } = await signTx(undefined, "--yes");
    expect(out).toBe(`The signed transaction is in ${path("signed")}.\n`);
    expect(err.split("\n")).toEqual([
      `Send     9 MOB to ${encodePrintable({ kind: "publicAddress", address: payee })}`,
      "Keep     0.9996 MOB as change",
      "Fee      0.0004 MOB",
      `Expires  at block ${request.txPrefix.tombstoneBlock}`,
      "Total    9.0004 MOB leaves this account",
      "",
    ]);
    expect(txSignResponseFile.parse(readFileSync(path("signed"), "utf8")).tx.prefix).toEqual(
      request.txPrefix,
    );
  });

  test("signs with an encrypted secrets file", async () => {
    const passphrase = ["--passphrase-file", path("passphrase")];
    writeFileSync(path("passphrase"), "a long passphrase");
    const terminal = { out: new PassThrough(), err: new PassThrough() };
    await runWords(["signer", "import", secrets.mnemonic, "-o", path("encrypted"), ...passphrase], {
      terminal,
    });
    await signTx(undefined, "--yes", "--secret-file", path("encrypted"), ...passphrase);
    expect(txSignResponseFile.parse(readFileSync(path("signed"), "utf8")).tx.prefix).toEqual(
      request.txPrefix,
    );
  });

  test("signs on a terminal after confirmation, or with --yes", async () => {
    expect((await signTx("y\n")).err).toContain("Sign this transaction? [y/N]");
    expect((await signTx("", "--yes")).err).not.toContain("[y/N]");
  });

  test.each([
    ["no", "n\n", 1],
    ["Enter", "\n", 1],
    ["end of input", "", 1],
    ["Ctrl-C", "\x03", 130],
  ])("writes nothing if the answer is %s", async (_, typed, exitCode) => {
    await expect(signTx(typed)).rejects.toMatchObject({ exitCode });
    expect(existsSync(path("signed"))).toBe(false);
  });

  test("warns about a request that does not name its recipients", async () => {
    saveRequest({ kind: "secrets", outputs: outputSecretsOf(outputs) });
    expect((await signTx(undefined, "--yes")).err).toMatch(
      /9 MOB to an UNKNOWN recipient\nKeep .*Total +9.0004 MOB.*Warning/s,
    );
  });

  test("warns about change to a subaddress that wallets do not scan, unless it is named", async () => {
    const network = new MemoryLedger();
    network.fund(payee, Array<bigint>(20).fill(1n));
    network.fund(account.defaultSubaddress, [10n * MOB]);
    await using wallet = await openWallet({ account, network });
    const payment = await wallet.prepareUnsigned({ to: payee, amount: MOB }, { changeTo: 9_999n });
    writeFileSync(path("request"), await payment.signingRequest());
    expect((await signTx(undefined, "--yes")).err).toContain("Warning: 8.9996 MOB goes to subaddress 9999 ");
    expect((await signTx(undefined, "--yes", "--subaddress", "9999")).err).not.toContain("Warning");
  });

  test("rejects --as-request for a wallet's signing request, which has no transaction proposal", async () => {
    await expect(signTx("y\n", "--as-request")).rejects.toThrow("--as-request needs a transaction proposal");
    expect(existsSync(path("signed"))).toBe(false);
  });

  test("rejects a request that names a false recipient, even with --yes", async () => {
    const address = account.defaultSubaddress;
    saveRequest({ kind: "unblindingData", outputs: outputs.map((data) => ({ ...data, address })) });
    await expect(signTx(undefined, "--yes")).rejects.toMatchObject({
      cause: { code: "AddressVerificationFailed" },
    });
    expect(existsSync(path("signed"))).toBe(false);
  });
});

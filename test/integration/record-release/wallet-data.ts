import { rejects } from "node:assert/strict";
import { cpSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Devnet } from "@mobilecoin-ts/devnet";
import { devnetAccount } from "@mobilecoin-ts/devnet/access";
import {
  createIdempotencyKey,
  type LedgerAccess,
  memoryStore,
  openWallet,
  type Store,
} from "@mobilecoin-ts/sdk";
import { fileStore, lmdbStore } from "@mobilecoin-ts/sdk/files";
import { createKeyStore } from "@mobilecoin-ts/sdk/internal/key-store";
import { txHash } from "@mobilecoin-ts/transaction";
import { PAGES_FOLDER } from "../../../scripts/apps/make-pages.ts";
import { readUntil, runCommand } from "./clients.ts";
import type { Expected } from "./expected.ts";
import { MOB } from "./ledger-scenarios.ts";
import { loseFirstTransaction } from "./lossy-ledger.ts";
import { type Fund, recordServiceData } from "./service-data.ts";
import { recordVerifiedService } from "./verified-service.ts";
import { recordVerifiedWallet } from "./verified-wallet.ts";
import { recordWebWallet } from "./web-wallet.ts";

const formatAddress = ({ defaultSubaddress: address }: AccountKey) =>
  encodePrintable({ kind: "publicAddress", address });

/** Creates the contents of the `wallet-data` archive in `directory`, and the web wallet's files in `release`. */
export async function recordWalletData(directory: string, release: string): Promise<void> {
  await using devnet = await Devnet.start(join(directory, "net"), {
    topology: "single",
    fog: true,
    walletService: false,
    webApps: PAGES_FOLDER,
    anyPorts: true,
  });
  await using funder = await openWallet({ account: devnetAccount(1), network: devnet.ledger });
  const fund: Fund = async (to, amount) => {
    await (await funder.pay({ to, amount }, { idempotencyKey: createIdempotencyKey() })).confirmed();
  };
  await recordWebWallet(devnet.plan.services!.wallet!, release);
  const expected: Expected = {
    wallets: {
      fileStore: await fillStore(devnet, fileStore(join(directory, "fileStore"))),
      lmdbStore: await fillStore(devnet, lmdbStore(join(directory, "lmdbStore"))),
    },
    ...(await recordServiceData(directory, devnet.ledger, fund)),
    verified: await recordVerifiedService(join(directory, "verified"), devnet),
    verifiedWallet: await recordVerifiedWallet(join(directory, "verifiedWallet"), devnet),
    journal: await fillJournal(join(directory, "journal"), devnet.ledger, fund),
    keyStore: await fillKeyStore(),
    stopped: await stopPayment(join(directory, "stopped"), devnet.ledger, fund),
    saved: await saveCall(join(directory, "saved"), devnet.ledger, fund),
    ordered: await orderCalls(join(directory, "ordered"), devnet.ledger, fund),
    cancelling: await stopPayment(join(directory, "cancelling"), devnet.ledger, fund, { savesCall: true }),
    // The payout comes last, so that its pending transaction has not expired.
    payout: await interruptPayout(directory, devnet),
  };
  writeFileSync(join(directory, "expected.json"), JSON.stringify(expected, null, 2));
}

async function fillStore(devnet: Devnet, store: Store): Promise<Expected["wallets"]["fileStore"]> {
  await using parts = new AsyncDisposableStack();
  parts.defer(() => store.close());
  const mnemonic = generateMnemonic();
  const account = AccountKey.fromMnemonic(mnemonic, 0, devnet.fog?.info);
  await devnet.faucet!.pay({ to: account.defaultSubaddress, amount: 20n * MOB, tokenId: 0n });
  const wallet = parts.use(
    await openWallet({ account, store, network: parts.use(await devnet.connectFog()) }),
  );
  const [payee, amount, paidKey] = [formatAddress(AccountKey.random()), 2n * MOB, "order-1"];
  const block = await (await wallet.pay({ to: payee, amount }, { idempotencyKey: paidKey })).confirmed();
  await readUntil(async () => (await wallet.sync()).blockCount > block, Boolean);
  return {
    mnemonic,
    balance: String(wallet.snapshot.balance().total),
    paidKey,
    paidPicoMob: String(amount),
    payee,
  };
}

async function fillKeyStore(): Promise<Expected["keyStore"]> {
  const [store, phrase, password] = [memoryStore(), generateMnemonic(), "released key store password"];
  await createKeyStore(store).save(phrase, password);
  const keyring = await store.get("keyring");
  if (keyring === undefined) throw new Error("the key store wrote no keyring record");
  return { keyring: bytesToHex(keyring), password, phrase };
}

/** Leaves a file store with a cancelled payment, and a sweep that has stored its amount but has no payment yet. */
async function fillJournal(path: string, ledger: LedgerAccess, fund: Fund): Promise<Expected["journal"]> {
  await using parts = new AsyncDisposableStack();
  const store = parts.adopt(fileStore(path), (opened) => opened.close());
  const mnemonic = generateMnemonic();
  const account = AccountKey.fromMnemonic(mnemonic);
  await fund(account.defaultSubaddress, 10n * MOB);
  const wallet = parts.use(await openWallet({ account, store, network: loseFirstTransaction(ledger) }));
  const payee = formatAddress(AccountKey.random());
  const cancelled = await wallet.cancel(
    await wallet.pay({ to: payee, amount: MOB }, { idempotencyKey: "order-2" }),
  );

  const swept = (await wallet.sync()).balance().total - (await wallet.minimumFee());
  const idempotencyKey = "sweep-1";
  const check = () => {
    throw new Error("the recorder stops the sweep");
  };
  await rejects(wallet.sweep(payee, { idempotencyKey, check }), /the recorder stops the sweep/);
  await fund(account.defaultSubaddress, 5n * MOB);
  return {
    mnemonic,
    payee,
    cancelled: { idempotencyKey: cancelled.id, picoMob: String(MOB) },
    sweep: { idempotencyKey, picoMob: String(swept) },
  };
}

/** Leaves a file store with a pending payment whose cancel request is stored, but whose cancellation was not sent. */
async function stopPayment(
  path: string,
  ledger: LedgerAccess,
  fund: Fund,
  { savesCall = false } = {},
): Promise<Expected["stopped"]> {
  await using parts = new AsyncDisposableStack();
  const store = parts.adopt(fileStore(path), (opened) => opened.close());
  const mnemonic = generateMnemonic();
  const account = AccountKey.fromMnemonic(mnemonic);
  await fund(account.defaultSubaddress, 10n * MOB);
  const wallet = parts.use(await openWallet({ account, store, network: loseFirstTransaction(ledger) }));
  const [payee, idempotencyKey] = [formatAddress(AccountKey.random()), "order-3"];
  await wallet.pay({ to: payee, amount: MOB }, { idempotencyKey });
  await rejects(wallet.cancel(idempotencyKey, { maxFee: 1n, savesCall }), { code: "FeeTooHigh" });
  return { mnemonic, payee, idempotencyKey, picoMob: String(MOB) };
}

/** Leaves a file store with a call that was saved as a hook saves it, and that has no transaction. */
async function saveCall(path: string, ledger: LedgerAccess, fund: Fund): Promise<Expected["saved"]> {
  await using parts = new AsyncDisposableStack();
  const store = parts.adopt(fileStore(path), (opened) => opened.close());
  const mnemonic = generateMnemonic();
  const wallet = parts.use(
    await openWallet({ account: AccountKey.fromMnemonic(mnemonic), store, network: ledger }),
  );
  const payee = formatAddress(AccountKey.random());
  const idempotencyKey = "order-4";
  const options = { idempotencyKey, maxFee: MOB, savesCall: { merges: 1, onSaved() {} } };
  await rejects(wallet.pay({ to: payee, amount: MOB, paymentRequestId: 7n }, options), {
    code: "InsufficientFunds",
  });
  await fund(wallet.address, 10n * MOB);
  return { mnemonic, payee, idempotencyKey, picoMob: String(MOB) };
}

/** Leaves a file store with a paid payment, followed by two failed calls that were saved with the same terms. */
async function orderCalls(path: string, ledger: LedgerAccess, fund: Fund): Promise<Expected["ordered"]> {
  await using parts = new AsyncDisposableStack();
  const store = parts.adopt(fileStore(path), (opened) => opened.close());
  const mnemonic = generateMnemonic();
  const account = AccountKey.fromMnemonic(mnemonic);
  await fund(account.defaultSubaddress, 2n * MOB);
  const wallet = parts.use(await openWallet({ account, store, network: ledger }));
  const terms = { to: formatAddress(AccountKey.random()), amount: MOB };
  await (await wallet.pay(terms)).confirmed();

  const replacedKey = "order-5";
  const idempotencyKey = "order-6";
  for (const key of [replacedKey, idempotencyKey]) {
    const options = { idempotencyKey: key, savesCall: { merges: 0, onSaved() {} } };
    await rejects(wallet.pay(terms, options), { code: "InsufficientFunds" });
  }
  await fund(wallet.address, 10n * MOB);
  return { mnemonic, payee: terms.to, idempotencyKey, replacedKey, picoMob: String(MOB) };
}

/**
 * Leaves the files of a payout that was killed just before it submitted its third row. Two rows are paid, one has a
 * signed transaction in the journal, and the last one has not been started.
 */
async function interruptPayout(directory: string, { dataDir, ledger }: Devnet): Promise<Expected["payout"]> {
  const [account, run, file] = ["employer", "wages-2027-03", "payout/wages.csv"];
  await runCommand(["account", "new", account, "--no-fog"], { dataDir, ledger });
  await runCommand(["send", "--from", "devnet-0", "--to", account, "--amount", "20"], { dataDir, ledger });
  const rows = [1n, 2n, 3n, 4n].map((mob) => ({ mnemonic: generateMnemonic(), mob }));
  const lines = rows.map(
    ({ mnemonic, mob }) => `w-${mob},${formatAddress(AccountKey.fromMnemonic(mnemonic))},${mob}`,
  );
  mkdirSync(join(directory, "payout"));
  writeFileSync(join(directory, file), ["id,address,amount", ...lines, ""].join("\n"));

  const written = [join(dataDir, "wallets"), join(directory, "payout")];
  const proposed = new Set<string>();
  let isKilled = false;
  const failing: LedgerAccess = {
    networkState: () => ledger.networkState(),
    blocks: (from, to) => ledger.blocks(from, to),
    provenTxOuts: (indices) => ledger.provenTxOuts(indices),
    async propose(tx) {
      if (proposed.add(bytesToHex(txHash(tx))).size < 3) return ledger.propose(tx);
      if (!isKilled) for (const path of written) cpSync(path, `${path}.killed`, { recursive: true });
      isKilled = true;
      return { accepted: false, result: "InvalidRangeProof", message: "the recorder stops the payout" };
    },
  };
  const words = ["payout", join(directory, file), "--from", account, "--run", run, "--token", "MOB"];
  await runCommand(words, { dataDir, ledger: failing }).catch((error: unknown) => {
    if (!isKilled) throw error;
  });
  for (const path of written) {
    rmSync(path, { recursive: true });
    renameSync(`${path}.killed`, path);
  }
  return {
    file,
    account,
    run,
    rows: rows.map(({ mnemonic, mob }, index) => ({
      mnemonic,
      picoMob: String(mob * MOB),
      isPaid: index < 2,
    })),
  };
}

import { basename } from "node:path";
import {
  accountKeyOfKeyFile,
  addressesEqual,
  generateMnemonic,
  type KeyFile,
  type PublicAddress,
  parseKeyFile,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { DEVNET_TEST_PHRASE, devnetAccountName, readFogInfo } from "@mobilecoin-ts/devnet/access";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "@mobilecoin-ts/operations";
import { formatTokenAmount } from "@mobilecoin-ts/sdk";
import type { CommandContext } from "../../../context/command-context.ts";
import { describeFailure } from "../../../core/describe-failure.ts";
import { readViewKeys } from "../../../ledger-device/open-device.ts";
import type { DeviceOptions } from "../../../options/device-options.ts";
import type { AccountOptions, WalletOptions } from "../../../options/wallet-options.ts";
import { ask, isInteractive } from "../../../terminal/confirm.ts";
import { readPhraseOrKeyFile } from "../../../terminal/phrase-input.ts";
import { printJson, printLine, printTable } from "../../../terminal/terminal.ts";
import { hasAccountPassphrase } from "../../../wallet/account-passphrase.ts";
import type { AccountStore, NamedAccount } from "../../../wallet/account-store.ts";
import { canAsk } from "../../../wallet/confirmation.ts";
import { findFirstBlock } from "../../../wallet/coverage.ts";
import { isEncryptedKeyFile } from "../../../wallet/encrypted-key-file.ts";
import {
  describeFog,
  forgetRemovedAddress,
  requireEarlierAddress,
} from "../../../wallet/removed-addresses.ts";
import { describeScan, resolveScan } from "../../../wallet/scan-start.ts";
import { requireRestorable, warnIfMissedAfterRestore } from "../../../wallet/subaddress-limit.ts";
import { formatAccountFlags } from "../../../wallet/suggested-flags.ts";
import { resolveScope, type WalletScope } from "../../../wallet/wallet-scope.ts";
import { syncWallet, withWallet } from "../../../wallet/wallet-session.ts";
import { createNextSubaddress } from "./next-subaddress.ts";
import { codeOf, jsonOf, sorted, subaddressRows, textOf, totals, unspent } from "./subaddress-rows.ts";
import { explainVerification } from "./verify-address.ts";

export interface NewOptions extends AccountOptions {
  /** If false, the account's address does not use the network's Fog service. */
  readonly fog?: boolean;
}

export interface ImportOptions extends NewOptions, DeviceOptions {
  readonly since?: string | bigint;
  readonly fogOnly?: boolean;
  /** Whether an account that was removed earlier may get a new address. */
  readonly moveFog?: boolean;
  readonly ledgerDevice?: boolean;
  readonly deviceFog?: boolean;
  readonly file?: string;
  /** The account index within the recovery phrase, a u32. */
  readonly index?: number;
}

export interface SubaddressOptions extends WalletOptions {
  /** A subaddress index, or the name of an existing subaddress. */
  readonly subaddress?: string;
  readonly verify?: boolean;
  /** Whether the subaddress was already handed out, so that it is added even if a restore would miss it. */
  readonly issuedEarlier?: boolean;
  readonly fogOnly?: boolean;
  readonly searchSubaddresses?: number;
}

/** Implements the `mobilecoin account` subcommands. */
export class AccountTool {
  readonly #scope: WalletScope;

  private constructor(scope: WalletScope) {
    this.#scope = scope;
  }

  static async open(context: CommandContext, options: AccountOptions): Promise<AccountTool> {
    return new AccountTool(await resolveScope(context, options));
  }

  async make(name: string, options: NewOptions): Promise<void> {
    const mnemonic = generateMnemonic();
    const keyFile = this.#withFog({ kind: "mnemonic", mnemonic, accountIndex: 0 }, options);
    const firstBlock = keyFile.fog === undefined ? await this.#planScan("new") : undefined;
    const account = await this.#scope.accounts.add(name, keyFile, { firstBlock, isNew: true });
    this.#print(`Created the account "${name}". Its recovery phrase is:`);
    this.#print();
    this.#print(`  ${mnemonic}`);
    this.#print();
    this.#print("Write it down and keep it secret: anyone who has it can spend your funds.");
    this.#print(`Address: ${codeOf(account.key.defaultSubaddress)}`);
    this.#warnOfKeyLocation(name);
  }

  async import(name: string, options: ImportOptions): Promise<void> {
    const store = this.#scope.accounts;
    // Check the name before the user types a recovery phrase.
    store.requireFree(name);
    const imported = await (options.ledgerDevice === true
      ? this.#importDevice(store, name, options)
      : this.#importKeys(store, name, options));
    const address = imported.key.defaultSubaddress;
    forgetRemovedAddress(this.#scope, address);
    this.#print(`Imported the account "${name}".`);
    this.#print(`Address: ${codeOf(address)}`);
    this.#warnOfOtherAddresses(address);
    this.#warnOfKeyLocation(name);
  }

  /** Prints a warning for each account that has the keys of an imported address, but another Fog. */
  #warnOfOtherAddresses(imported: PublicAddress): void {
    const { accounts, terminal } = this.#scope;
    for (const { name, address } of accounts.describeAll()) {
      if (!equalBytes(address.spendPublicKey, imported.spendPublicKey)) continue;
      if (addressesEqual(address, imported)) continue;
      terminal.err.write(
        `warning: the account "${name}" has the same keys but another address, with ${describeFog(address.fogReportUrl)}; keep it while anyone may pay that address\n`,
      );
    }
  }

  /** Prints the path of a new key file if it may guard real funds, but its directory looks disposable. */
  #warnOfKeyLocation(name: string): void {
    const { isDevnet, dataDir, accounts, terminal } = this.#scope;
    if (isDevnet || basename(dataDir) !== "devnet-data") return;
    terminal.err.write(
      `warning: this account is not a devnet account, but its key file is ${accounts.requireKeyFile(name)}; ` +
        "back up devnet-data and do not delete it, or move it and pass its new path to --data-dir\n",
    );
  }

  async #importDevice(store: AccountStore, name: string, options: ImportOptions): Promise<NamedAccount> {
    const { index = 0 } = options;
    const { network, dataDir, terminal } = this.#scope;
    const networkFog = network === undefined ? readFogInfo(dataDir) : network.fog;
    if (options.deviceFog && networkFog === undefined)
      throw new UserError("this network has no Fog service", {
        advice: "omit --device-fog, or select another network with --network",
      });
    const firstBlock = await this.#planScan(options.since ?? (await this.#askForStart()));
    const key = await readViewKeys(terminal, options, index, options.deviceFog ? networkFog : undefined);
    if (!options.moveFog && options.fog !== false) requireEarlierAddress(this.#scope, key.defaultSubaddress);
    return store.addDevice(name, { key, deviceAccountIndex: index }, firstBlock);
  }

  async #importKeys(store: AccountStore, name: string, options: ImportOptions): Promise<NamedAccount> {
    const { file, index: accountIndex } = options;
    if (file === undefined && this.#scope.running !== undefined) {
      throw new UserError("the devnet prompt cannot ask for a recovery phrase", {
        advice: `pass --file, or run this in another terminal: mobilecoin account import ${name}${formatAccountFlags({ ...options, dataDir: this.#scope.dataDir })}`,
      });
    }
    const text = file === undefined ? await readPhraseOrKeyFile(this.#scope.terminal) : readTextFile(file);
    const isEncrypted = isEncryptedKeyFile(text);
    const imported = readKeyFile(isEncrypted ? await store.decrypt(name, text) : text, accountIndex, file);
    // A key file specifies the account's address, but a recovery phrase does not.
    const isPhrase = !text.includes("{");
    const keyFile = isPhrase ? this.#withFog(imported, options) : imported;
    if (isPhrase && !options.moveFog && options.fog !== false)
      requireEarlierAddress(this.#scope, accountKeyOfKeyFile(keyFile).defaultSubaddress);
    const usesFog = Boolean(keyFile.fog?.reportUrl);
    if (options.fogOnly && !usesFog) {
      throw new UserError("--fog-only applies only to an account with Fog", {
        advice: "omit it, or select a network that has Fog with --network; nothing was changed",
        exitCode: 2,
      });
    }
    const firstBlock = await this.#planScan(options.since);
    const recovery = options.fogOnly ? "fogOnly" : "pending";
    const account = await store.add(name, keyFile, { firstBlock, ...(usesFog && { recovery }) }, isEncrypted);
    if (keyFile !== imported && !options.fogOnly) {
      this.#scope.terminal.err.write(
        "note: the first sync also scans the ledger, but later ones find only payments to this Fog address; if a wallet without Fog still uses the phrase, import it with --no-fog\n",
      );
    }
    return account;
  }

  list(options: AccountOptions): void {
    const accounts = this.#scope.accounts
      .describeAll((error) => this.#scope.terminal.err.write(`${describeFailure(error)}\n`))
      .map(({ name, address }) => ({ name, address: codeOf(address) }));
    this.#show(options, accounts, () => {
      this.#table(accounts.map(({ name, address }) => [name, address]));
      if (!this.#scope.isDevnet) return;
      this.#print(
        `${devnetAccountName(0)} and the other devnet accounts are funded; their recovery phrase is public: ${DEVNET_TEST_PHRASE}`,
      );
    });
  }

  async address(name: string, options: SubaddressOptions): Promise<void> {
    const store = this.#scope.accounts;
    if (options.network !== undefined) store.requireOnNetwork(name);
    if (options.verify) this.#scope.terminal.err.write(`${explainVerification(await store.open(name))}\n`);
    const index = findSubaddress(store, name, options);
    if (options.issuedEarlier && index === undefined)
      throw new UserError("--issued-earlier requires --subaddress", { advice: "add the index", exitCode: 2 });
    const publicAddress =
      index === undefined
        ? await this.#readDefaultAddress(name, options)
        : await this.#issue(name, index, options);
    const address = codeOf(publicAddress);
    const hash = bytesToHex(shortAddressHash(publicAddress));
    this.#show(options, { name, subaddressIndex: index, address, shortAddressHash: hash }, () =>
      this.#print(address),
    );
  }

  /** Returns an account's default address. Warns if its key file is encrypted, and there is no passphrase to check it with. */
  async #readDefaultAddress(name: string, options: AccountOptions): Promise<PublicAddress> {
    const { accounts, terminal } = this.#scope;
    // Opening an encrypted key file authenticates its address.
    if (hasAccountPassphrase(options.passphraseFile) || canAsk(this.#scope, {})) await accounts.open(name);
    const { address, key } = accounts.describe(name);
    if (key === undefined)
      terminal.err.write(
        "warning: only the passphrase detects an edited key file; before you share this address, pass --passphrase-file or set MC_PASSWORD\n",
      );
    return address;
  }

  /** Records a subaddress, so that the wallet searches it from now on, and returns its address. */
  async #issue(name: string, index: bigint, options: SubaddressOptions): Promise<PublicAddress> {
    const { accounts, terminal } = this.#scope;
    const account = await accounts.open(name);
    if (!options.issuedEarlier) requireRestorable(accounts, account, index);
    accounts.subaddressesOf(name).note(index);
    warnIfMissedAfterRestore(account, index, terminal);
    return account.key.subaddress(index);
  }

  async makeSubaddress(
    name: string,
    subaddressName: string | undefined,
    options: WalletOptions,
  ): Promise<void> {
    const subaddresses = this.#scope.accounts.subaddressesOf(name);
    // Check the name before a long sync.
    subaddresses.requireFree(subaddressName);
    const { index, account } = await withWallet(
      this.#scope,
      { account: name, ...options },
      async (session) => ({
        index: await createNextSubaddress(session, subaddresses, subaddressName),
        account: session.account,
      }),
    );
    warnIfMissedAfterRestore(account, index, this.#scope.terminal);
    const address = codeOf(account.key.subaddress(index));
    this.#show(options, { name, subaddressIndex: index, subaddressName, address }, () => {
      const called = subaddressName === undefined ? "" : ` "${subaddressName}"`;
      this.#print(`Subaddress ${index}${called} of ${name}:`);
      this.#print(address);
    });
  }

  async subaddresses(name: string, options: WalletOptions): Promise<void> {
    await withWallet(
      this.#scope,
      { account: name, ...options },
      async ({ wallet, account, mayBeIncomplete }) => {
        const rows = subaddressRows(wallet.snapshot, account, this.#scope.accounts.subaddressesOf(name));
        const subaddresses = rows.map(({ received, balances, ...row }) => ({
          ...row,
          received: jsonOf(received),
          balances: jsonOf(balances),
        }));
        this.#show(
          options,
          {
            name,
            firstBlock: findFirstBlock(wallet),
            blockCount: wallet.blockCount,
            mayBeIncomplete: mayBeIncomplete() || undefined,
            subaddresses,
          },
          () =>
            this.#table([
              ["SUBADDRESS", "NAME", "BALANCE", "RECEIVED", "ADDRESS"],
              ...rows.map(({ index, name: called = "", address = "", received, balances }) => [
                address === "" ? "" : `${index}`,
                called,
                textOf(balances, this.#scope.network),
                textOf(received, this.#scope.network),
                address,
              ]),
            ]),
        );
      },
    );
  }

  async balance(name: string, options: SubaddressOptions): Promise<void> {
    await withWallet(
      this.#scope,
      { account: name, ...options },
      async ({ wallet, mayBeIncomplete, signal }) => {
        const index = findSubaddress(this.#scope.accounts, name, options);
        if (index !== undefined) {
          wallet.trackSubaddresses(index);
          await syncWallet(wallet, { signal });
        }
        const { snapshot, blockCount } = wallet;
        const { untrackedSubaddresses } = snapshot;
        const balances = unspent(snapshot, index);
        const unverified = totals(snapshot.unverified, index);
        const result = {
          name,
          subaddressIndex: index,
          firstBlock: findFirstBlock(wallet),
          blockCount,
          balances: jsonOf(balances),
          mayBeIncomplete: mayBeIncomplete() || undefined,
          ...(unverified.size > 0 && { unverified: jsonOf(unverified) }),
          ...(untrackedSubaddresses.length > 0 && { untrackedSubaddresses }),
        };
        this.#show(options, result, () => {
          if (balances.size === 0) this.#print(formatTokenAmount(0n));
          for (const [tokenId, value] of sorted(balances))
            this.#print(formatTokenAmount(value, tokenId, this.#scope.network));
        });
      },
    );
  }

  #show({ json }: AccountOptions, value: unknown, text: () => void): void {
    if (json === true) printJson(this.#scope.terminal, value);
    else text();
  }

  async #askForStart(): Promise<string | undefined> {
    const { network, isDevnet, running, terminal } = this.#scope;
    if (isDevnet || !network?.fogLedger.length || running !== undefined || !isInteractive(terminal))
      return undefined;
    const prompt =
      'When was this account first paid? Enter "new", a month such as 2024-03, or nothing to scan all blocks: ';
    return (await ask(terminal, prompt)) || undefined;
  }

  /** Returns the first block to scan. A devnet can be reset, and a local ledger needs no download, so both have none. */
  async #planScan(since: ImportOptions["since"]): Promise<bigint | undefined> {
    const { network, isDevnet, terminal } = this.#scope;
    if (since === undefined || isDevnet || !network?.fogLedger.length) return undefined;
    const plan = await resolveScan({ network, since });
    terminal.err.write(`note: the account's first scan ${describeScan(plan)}\n`);
    return plan.firstBlock;
  }

  /** Adds the network's Fog service to an account, unless the options exclude it. */
  #withFog(keyFile: KeyFile, options: NewOptions): KeyFile {
    const fog = options.fog === false ? undefined : this.#scope.network?.fog;
    return fog === undefined ? keyFile : { ...keyFile, fog };
  }

  #print(line?: string): void {
    printLine(this.#scope.terminal, line);
  }

  #table(rows: readonly (readonly string[])[]): void {
    printTable(this.#scope.terminal, rows);
  }
}

function findSubaddress(
  store: AccountStore,
  account: string,
  { subaddress }: SubaddressOptions,
): bigint | undefined {
  return subaddress === undefined ? undefined : store.subaddressesOf(account).find(subaddress);
}

function readKeyFile(text: string, accountIndex: number | undefined, file: string | undefined): KeyFile {
  if (text.trim() === "") {
    throw new UserError(
      `no recovery phrase found ${file === undefined ? "on standard input" : `in ${file}`}`,
      {
        advice: "type the words, or redirect a file: mobilecoin account import alice < phrase.txt",
      },
    );
  }
  try {
    return parseKeyFile(text, { accountIndex });
  } catch (cause) {
    const source = file === undefined ? "the input" : file;
    throw new UserError(`cannot parse ${source} as a recovery phrase or a key file`, {
      cause,
      advice: "nothing was changed",
    });
  }
}

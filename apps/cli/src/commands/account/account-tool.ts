import { generateMnemonic, type KeyFile, parseKeyFile, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { DEVNET_TEST_PHRASE, devnetAccountName } from "@mobilecoin-ts/devnet/access";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { formatTokenAmount } from "@mobilecoin-ts/sdk";
import { CliError } from "../../core/cli-error.ts";
import { type CommandContext, dataDirFor } from "../../core/command-context.ts";
import { describeFailure } from "../../core/describe-failure.ts";
import type { DeviceOptions } from "../../ledger-device/device-options.ts";
import { accountInfoOf, readViewKeys } from "../../ledger-device/open-device.ts";
import type { FogOptions } from "../../options/shared-options.ts";
import { readSecret } from "../../terminal/secret-input.ts";
import { printJson, printLine, printTable } from "../../terminal/terminal.ts";
import { AccountStore, type NamedAccount } from "../../wallet/account-store.ts";
import { syncWallet, withWallet } from "../../wallet/wallet-session.ts";
import { codeOf, jsonOf, sorted, subaddressRows, textOf, totals, unspent } from "./subaddress-rows.ts";

/** The number of words in the longest recovery phrase. */
const MAX_WORDS = 24;

export interface AccountOptions {
  readonly dataDir?: string;
  readonly json?: boolean;
}

export interface ImportOptions extends AccountOptions, DeviceOptions {
  readonly ledgerDevice?: boolean;
  readonly file?: string;
  /** The account index within the recovery phrase, a u32. */
  readonly index?: number;
}

/** The options of commands that sync a wallet. */
export interface WalletOptions extends AccountOptions, FogOptions, DeviceOptions {}

export interface SubaddressOptions extends WalletOptions {
  /** A subaddress index, or the name of an existing subaddress. */
  readonly subaddress?: string;
}

/** Implements the `mobilecoin account` subcommands. */
export class AccountTool {
  readonly #context: CommandContext;

  constructor(context: CommandContext) {
    this.#context = context;
  }

  make(name: string, options: AccountOptions): void {
    const mnemonic = generateMnemonic();
    const account = this.#store(options).add(name, { kind: "mnemonic", mnemonic, accountIndex: 0 });
    this.#print(`Created the account "${name}". Its recovery phrase is shown only once:`);
    this.#print();
    this.#print(`  ${mnemonic}`);
    this.#print();
    this.#print("Write it down and keep it secret: anyone who has it can spend your funds.");
    this.#print(`Address: ${codeOf(account.key.defaultSubaddress)}`);
  }

  async import(name: string, options: ImportOptions): Promise<void> {
    const store = this.#store(options);
    // Check the name before the user types a recovery phrase.
    store.requireFree(name);
    const imported = await (options.ledgerDevice === true
      ? this.#importDevice(store, name, options)
      : this.#importKeys(store, name, options));
    this.#print(`Imported the account "${name}".`);
    this.#print(`Address: ${codeOf(imported.key.defaultSubaddress)}`);
  }

  async #importDevice(store: AccountStore, name: string, options: ImportOptions): Promise<NamedAccount> {
    const { index = 0 } = options;
    const keys = await readViewKeys(this.#context.terminal, options, index);
    return store.addDevice(name, accountInfoOf(keys, index));
  }

  async #importKeys(store: AccountStore, name: string, options: ImportOptions): Promise<NamedAccount> {
    const { file, index: accountIndex } = options;
    if (file === undefined && this.#context.running !== undefined) {
      throw new CliError("the devnet prompt cannot ask for a recovery phrase", {
        advice: `pass --file, or run this in another terminal: mobilecoin account import ${name}`,
      });
    }
    const text = file === undefined ? await this.#askForPhrase() : readTextFile(file);
    return store.add(name, readKeyFile(text, accountIndex, file));
  }

  list(options: AccountOptions): void {
    const accounts = this.#store(options)
      .openAll((error) => this.#context.terminal.err.write(`${describeFailure(error)}\n`))
      .map(({ name, key }) => ({ name, address: codeOf(key.defaultSubaddress) }));
    this.#show(options, accounts, () => {
      this.#table(accounts.map(({ name, address }) => [name, address]));
      this.#print(
        `${devnetAccountName(0)} and the other devnet accounts are funded; their recovery phrase is public: ${DEVNET_TEST_PHRASE}`,
      );
    });
  }

  address(name: string, options: SubaddressOptions): void {
    const store = this.#store(options);
    const { key } = store.open(name);
    const index = findSubaddress(store, name, options);
    // Record the subaddress so that the wallet scans it from now on.
    if (index !== undefined) store.subaddressesOf(name).note(index);
    const publicAddress = index === undefined ? key.defaultSubaddress : key.subaddress(index);
    const address = codeOf(publicAddress);
    const hash = bytesToHex(shortAddressHash(publicAddress));
    this.#show(options, { name, subaddressIndex: index, address, shortAddressHash: hash }, () =>
      this.#print(address),
    );
  }

  makeSubaddress(name: string, subaddressName: string | undefined, options: AccountOptions): void {
    const store = this.#store(options);
    const { key } = store.open(name);
    const { index } = store.subaddressesOf(name).makeNext(subaddressName);
    const address = codeOf(key.subaddress(index));
    this.#show(options, { name, subaddressIndex: index, subaddressName, address }, () => {
      const called = subaddressName === undefined ? "" : ` "${subaddressName}"`;
      this.#print(`Subaddress ${index}${called} of ${name}:`);
      this.#print(address);
    });
  }

  async subaddresses(name: string, options: WalletOptions): Promise<void> {
    await withWallet(this.#context, { account: name, ...options }, async (wallet, account, store) => {
      const rows = subaddressRows(wallet.snapshot, account, store.subaddressesOf(name));
      const subaddresses = rows.map(({ received, balances, ...row }) => ({
        ...row,
        received: jsonOf(received),
        balances: jsonOf(balances),
      }));
      this.#show(options, { name, blockCount: wallet.blockCount, subaddresses }, () =>
        this.#table([
          ["SUBADDRESS", "NAME", "BALANCE", "RECEIVED", "ADDRESS"],
          ...rows.map(({ index, name: called = "", address = "", received, balances }) => [
            address === "" ? "" : `${index}`,
            called,
            textOf(balances),
            textOf(received),
            address,
          ]),
        ]),
      );
    });
  }

  async balance(name: string, options: SubaddressOptions): Promise<void> {
    await withWallet(this.#context, { account: name, ...options }, async (wallet, _, store, signal) => {
      const index = findSubaddress(store, name, options);
      if (index !== undefined) {
        wallet.addressAt(index);
        await syncWallet(wallet, { signal });
      }
      const { snapshot, blockCount } = wallet;
      const balances = unspent(snapshot, index);
      const unverified = totals(snapshot.unverified, index);
      const result = {
        ...{ name, subaddressIndex: index, blockCount, balances: jsonOf(balances) },
        ...(unverified.size > 0 && { unverified: jsonOf(unverified) }),
      };
      this.#show(options, result, () => {
        if (balances.size === 0) this.#print(formatTokenAmount(0n));
        for (const [tokenId, value] of sorted(balances)) this.#print(formatTokenAmount(value, tokenId));
      });
    });
  }

  #show({ json }: AccountOptions, value: unknown, text: () => void): void {
    if (json === true) printJson(this.#context.terminal, value);
    else text();
  }

  #askForPhrase(): Promise<string> {
    return readSecret("Recovery phrase (not shown as you type): ", isCompleteSecret, this.#context.terminal);
  }

  #store({ dataDir }: AccountOptions): AccountStore {
    return new AccountStore(dataDirFor(this.#context, dataDir));
  }

  #print(line?: string): void {
    printLine(this.#context.terminal, line);
  }

  #table(rows: readonly (readonly string[])[]): void {
    printTable(this.#context.terminal, rows);
  }
}

function findSubaddress(
  store: AccountStore,
  account: string,
  { subaddress }: SubaddressOptions,
): bigint | undefined {
  return subaddress === undefined ? undefined : store.subaddressesOf(account).find(subaddress);
}

/**
 * Returns whether the user has finished entering a secret. A full-length recovery phrase with a typo counts as
 * complete, so that the parser can report the error.
 */
function isCompleteSecret(text: string): boolean {
  if ((text.match(/\p{L}+/gu)?.length ?? 0) >= MAX_WORDS) return true;
  try {
    parseKeyFile(text);
    return true;
  } catch {
    return false;
  }
}

function readKeyFile(text: string, accountIndex: number | undefined, file: string | undefined): KeyFile {
  if (text.trim() === "") {
    throw new CliError(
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
    throw new CliError(`cannot parse ${source} as a recovery phrase or a key file`, {
      cause,
      advice: "nothing was changed",
    });
  }
}

import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  type AccountKey,
  accountKeyOfKeyFile,
  addressOfPrintable,
  type FogInfo,
  formatKeyFile,
  type KeyFile,
  type PublicAddress,
  parseKeyFile,
  type ViewAccountKey,
} from "@mobilecoin-ts/account";
import {
  DEVNET_ACCOUNT_COUNT,
  DEVNET_FOG_ACCOUNT_COUNT,
  devnetAccount,
  devnetAccountName,
  devnetFogAccount,
  devnetFogAccountName,
} from "@mobilecoin-ts/devnet/access";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { z } from "zod";
import { CliError } from "../core/cli-error.ts";
import {
  type DeviceAccount,
  formatDeviceAccount,
  parseDeviceAccount,
} from "../ledger-device/account-file.ts";
import {
  decryptKeyFile,
  type EncryptedKeyFile,
  encryptKeyFile,
  parseEncryptedKeyFile,
} from "./encrypted-key-file.ts";
import { SubaddressStore } from "./subaddress-store.ts";

const NAME = /^[a-z0-9][a-z0-9_-]{0,31}$/i;
/** The suffix of a file with the view keys of an account whose spend key is on a Ledger device. */
const DEVICE_SUFFIX = ".ledger-device.json";
const ENCRYPTED_SUFFIX = ".encrypted.json";
const KEY_FILE = /(?:\.ledger-device|\.encrypted)?\.json$/i;

/** The names of the accounts that the origin block funds. Key files cannot use these names. */
const ORIGIN_ACCOUNTS: ReadonlySet<string> = new Set(
  Array.from({ length: DEVNET_ACCOUNT_COUNT }, (_, index) => devnetAccountName(index)),
);

/** An account that commands refer to by name. */
export interface NamedAccount {
  readonly name: string;
  readonly key: AccountKey | ViewAccountKey;
  /** The account's index on the Ledger device that holds its spend key. Undefined if `key` includes the spend key. */
  readonly deviceAccountIndex?: number;
}

/** The parts of an account that are readable without a passphrase. */
interface ListedAccount {
  readonly name: string;
  readonly address: PublicAddress;
  /** The keys, or undefined if they are encrypted and have not been opened. */
  readonly key: NamedAccount["key"] | undefined;
}

/** The contents of `<name>.network.json`, which binds an account to the network that it was added for. */
const accountNetwork = z.object({ chainId: z.string(), firstBlock: z.string().regex(/^\d+$/).optional() });

interface AccountStoreOptions {
  readonly chainId: string;
  /** The flags to append to a suggested command. */
  readonly suggestedFlags: string;
  /** The devnet's Fog service. Undefined on other networks, which have no funded accounts and encrypt new keys. */
  readonly devnet: { readonly fog: FogInfo | undefined } | undefined;
  readonly readPassphrase: (account: string, isNew: boolean) => Promise<string>;
}

/**
 * The accounts in a data directory. Accounts that the user adds are stored under `accounts/`, in key files that only
 * their owner can read. The devnet's funded accounts need no files, because they are derived from the public test
 * phrase.
 */
export class AccountStore {
  readonly #options: AccountStoreOptions;
  readonly #decrypted = new Map<string, NamedAccount>();
  readonly #directory: string;

  constructor(dataDir: string, options: AccountStoreOptions) {
    this.#options = options;
    this.#directory = join(dataDir, "accounts");
  }

  /** Returns the names of all accounts, with the funded accounts first. */
  names(): string[] {
    return [...this.#funded().keys(), ...this.#files().keys()];
  }

  /** Returns the accounts that the devnet funds, which have no key files. */
  #funded(): ReadonlyMap<string, () => AccountKey> {
    const funded = new Map<string, () => AccountKey>();
    // Anyone can spend from these accounts, so their names must not resolve on a network with real funds.
    if (this.#options.devnet === undefined) return funded;
    for (let i = 0; i < DEVNET_ACCOUNT_COUNT; i++) funded.set(devnetAccountName(i), () => devnetAccount(i));
    const { fog } = this.#options.devnet;
    if (fog === undefined) return funded;
    // The user may have created an account with this name before Fog was enabled.
    const files = this.#files();
    for (let i = 0; i < DEVNET_FOG_ACCOUNT_COUNT; i++) {
      const name = devnetFogAccountName(i);
      if (!files.has(name)) funded.set(name, () => devnetFogAccount(i, fog));
    }
    return funded;
  }

  /**
   * Opens an account by name, and reads its passphrase if it is encrypted.
   *
   * @throws CliError if the account does not exist, its key file cannot be read, or the passphrase is wrong.
   */
  async open(name: string): Promise<NamedAccount> {
    const stored = this.#decrypted.get(name) ?? this.#read(name);
    if ("key" in stored) return stored;
    const keyFile = decryptKeyFile(stored, await this.#options.readPassphrase(name, false));
    const account = { name, key: accountKeyOfKeyFile(keyFile) };
    this.#decrypted.set(name, account);
    return account;
  }

  /** Returns the text of a key file to import as `name`. @throws Error if the file or its passphrase is invalid. */
  async decrypt(name: string, text: string): Promise<string> {
    return formatKeyFile(
      decryptKeyFile(parseEncryptedKeyFile(text), await this.#options.readPassphrase(name, false)),
    );
  }

  /**
   * Returns an account's address without reading a passphrase. Never pay this address, because only `open`
   * authenticates an encrypted file.
   *
   * @throws CliError if the account cannot be read.
   */
  describe(name: string): ListedAccount {
    const stored = this.#decrypted.get(name) ?? this.#read(name);
    if ("key" in stored) return { name, address: stored.key.defaultSubaddress, key: stored.key };
    const address = addressOfPrintable(stored.address);
    if (address === undefined) throw new CliError(`the key file of account "${name}" has an invalid address`);
    return { name, address, key: undefined };
  }

  /** Checks that an account can send and receive on this network. @throws CliError if it was added for another one. */
  requireOnNetwork(name: string): void {
    const chainId = this.#readNetwork(name)?.chainId ?? this.#options.chainId;
    if (chainId === this.#options.chainId) return;
    throw new CliError(
      `the account "${name}" belongs to the network with chain id "${chainId}", but this command uses "${this.#options.chainId}"`,
      {
        advice: "select the account's network with --network",
      },
    );
  }

  /** Returns the first block that can contain an account's payments. */
  findScanStart(name: string): bigint {
    return BigInt(this.#readNetwork(name)?.firstBlock ?? 0);
  }

  /** Stores an account's first block, if it is earlier than the stored one. */
  lowerScanStart(name: string, firstBlock: bigint): void {
    if (firstBlock < this.findScanStart(name)) this.#writeNetwork(name, firstBlock);
  }

  #writeNetwork(name: string, firstBlock: bigint | undefined): void {
    const path = join(this.#directory, `${name}.network.json`);
    const temporary = `${path}.${process.pid}.tmp`;
    const text = JSON.stringify({ chainId: this.#options.chainId, firstBlock: firstBlock?.toString() });
    writeFileSync(temporary, text, { mode: 0o600, flush: true });
    renameSync(temporary, path);
  }

  #readNetwork(name: string): z.infer<typeof accountNetwork> | undefined {
    const path = join(this.#directory, `${name}.network.json`);
    if (!this.#files().has(name) || !existsSync(path)) return undefined;
    try {
      return accountNetwork.parse(JSON.parse(readTextFile(path)));
    } catch (cause) {
      throw new CliError(`cannot load ${path}`, {
        cause,
        advice: "restore or delete the file; it contains no keys",
      });
    }
  }

  #read(name: string): NamedAccount | EncryptedKeyFile {
    const funded = this.#funded().get(name);
    if (funded !== undefined) return { name, key: funded() };
    const path = this.#files().get(name);
    if (path === undefined) {
      const createHint = NAME.test(name)
        ? `. Create it with: mobilecoin account new ${name}${this.#options.suggestedFlags}`
        : "";
      throw new CliError(`there is no account "${name}"`, {
        advice: `available accounts: ${this.names().join(", ") || "none"}${createHint}`,
      });
    }
    try {
      const text = readTextFile(path);
      if (path.toLowerCase().endsWith(DEVICE_SUFFIX)) return { name, ...parseDeviceAccount(text) };
      if (path.toLowerCase().endsWith(ENCRYPTED_SUFFIX)) return parseEncryptedKeyFile(text);
      return { name, key: accountKeyOfKeyFile(parseKeyFile(text)) };
    } catch (cause) {
      throw new CliError(`cannot load the key file of account "${name}" (${path})`, { cause });
    }
  }

  /** Returns all accounts that can be read. Calls `onFailure` for each account that cannot be read. */
  describeAll(onFailure: (error: unknown) => void = () => {}): readonly ListedAccount[] {
    return this.names().flatMap((name) => {
      try {
        return [this.describe(name)];
      } catch (error) {
        onFailure(error);
        return [];
      }
    });
  }

  /** Saves a new account. Never overwrites an existing account. @throws CliError if the name is invalid or in use. */
  async add(
    name: string,
    keyFile: KeyFile,
    firstBlock?: bigint,
    wasEncrypted = false,
  ): Promise<NamedAccount> {
    this.requireFree(name);
    const key = accountKeyOfKeyFile(keyFile);
    const { devnet, readPassphrase } = this.#options;
    if (devnet !== undefined && !wasEncrypted) this.#write(name, ".json", formatKeyFile(keyFile));
    else
      this.#write(
        name,
        ENCRYPTED_SUFFIX,
        encryptKeyFile(keyFile, await readPassphrase(name, true)),
        firstBlock,
      );
    return { name, key };
  }

  /** Saves the view keys of an account on a Ledger device. @throws CliError if the name is invalid or in use. */
  addDevice(name: string, account: DeviceAccount, firstBlock?: bigint): NamedAccount {
    this.#write(name, DEVICE_SUFFIX, formatDeviceAccount(account), firstBlock);
    return { name, ...account };
  }

  #write(name: string, suffix: string, text: string, firstBlock?: bigint): void {
    this.requireFree(name);
    const { devnet } = this.#options;
    const path = join(this.#directory, name + suffix);
    const networkPath = join(this.#directory, `${name}.network.json`);
    try {
      mkdirSync(this.#directory, { recursive: true, mode: 0o700 });
      // The key file is written last, so that the account never exists with the settings of a deleted one.
      if (devnet !== undefined) rmSync(networkPath, { force: true });
      else this.#writeNetwork(name, firstBlock);
      writeFileSync(path, text, { mode: 0o600, flag: "wx", flush: true });
    } catch (cause) {
      throw new CliError(`cannot save the account to ${path}`, {
        cause,
        advice: "check that you can write to the directory; nothing was changed",
      });
    }
  }

  /** Checks a name for a new account. @throws CliError if the name is invalid or in use. */
  requireFree(name: string): void {
    if (!NAME.test(name)) {
      throw new CliError(`"${name}" is not a valid account name`, {
        advice: "use up to 32 letters, digits, - and _, starting with a letter or digit",
      });
    }
    // Ignore case, because some file systems are case-insensitive.
    const conflict = [...ORIGIN_ACCOUNTS, ...this.names()].find(
      (other) => other.toLowerCase() === name.toLowerCase(),
    );
    if (conflict === undefined) return;
    throw new CliError(`the account "${conflict}" already exists`, {
      advice: "choose another name; nothing was changed",
    });
  }

  /** Returns the store that records an account's subaddresses. */
  subaddressesOf(name: string): SubaddressStore {
    return new SubaddressStore(join(this.#directory, `${name}.subaddresses`));
  }

  /** Returns the key file paths, keyed and sorted by account name. */
  #files(): ReadonlyMap<string, string> {
    if (!existsSync(this.#directory)) return new Map();
    const files = readdirSync(this.#directory)
      .filter((file) => KEY_FILE.test(file))
      .map((file) => [file.replace(KEY_FILE, ""), join(this.#directory, file)] as const)
      .filter(([name]) => NAME.test(name) && !ORIGIN_ACCOUNTS.has(name));
    return new Map(files.sort(([a], [b]) => (a < b ? -1 : 1)));
  }
}

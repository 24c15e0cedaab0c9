import { existsSync, lstatSync, mkdirSync, readdirSync, realpathSync, rmSync } from "node:fs";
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
import { UserError } from "@mobilecoin-ts/operations";
import { FileLock, pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { z } from "zod";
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
/** The suffixes of an account's files, including the temporary files of killed commands, but not a user's copies. */
const OWN_SUFFIX =
  /^(?:\.subaddresses|(?:\.ledger-device|\.encrypted|\.network)?\.json(?:\.[\w-]+\.part)?)$/i;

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

/** The contents of `<name>.network.json`, which binds an account to its network, and describes how to scan it. */
const accountNetwork = z.object({
  /** Absent for an account that was added on a devnet, or whose key file was copied into the directory. */
  chainId: z.string().optional(),
  firstBlock: z.string().regex(/^\d+$/).optional(),
  isNew: z.boolean().optional(),
  recovery: z.enum(["pending", "fogOnly"]).optional(),
});

type AccountNetwork = z.infer<typeof accountNetwork>;

interface ScanStart {
  readonly firstBlock?: bigint | undefined;
  /** Whether the keys were generated after `firstBlock`, so that no earlier block can contain a payment. */
  readonly isNew?: boolean | undefined;
  /** For imported keys with Fog: whether they await a recovery scan, or have only been used with Fog. */
  readonly recovery?: AccountNetwork["recovery"];
}

/** The facts that decide whether a Fog account needs a recovery scan. */
interface Recovery {
  /** Whether the account was created here or by the devnet, so that it has had its Fog address from the start. */
  readonly isOwnAccount: boolean;
  /** Whether the user has stated that the keys have only been used with Fog. */
  readonly isFogOnly: boolean;
  /** Whether no scan has finished since the import. A wallet store from before the import may have an older one. */
  readonly isPending: boolean;
  /** The start of the scan, if the user has stated it. */
  readonly firstBlock: bigint | undefined;
}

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
  /** The account that this store has locked with `lockForChange`. */
  #changing: string | undefined;

  constructor(dataDir: string, options: AccountStoreOptions) {
    this.#options = options;
    this.#directory = join(dataDir, "accounts");
  }

  /** The flags to append to a suggested command. */
  get suggestedFlags(): string {
    return this.#options.suggestedFlags;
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
   * @throws UserError if the account does not exist, its key file cannot be read, or the passphrase is wrong.
   */
  async open(name: string): Promise<NamedAccount> {
    const stored = this.#decrypted.get(name) ?? this.#read(name);
    if ("key" in stored) return stored;
    return { name, key: accountKeyOfKeyFile(await this.#unlock(name, stored)) };
  }

  /** Returns an account's key file, or undefined for a Ledger account. Throws the same errors as `open`. */
  async openKeyFile(name: string): Promise<KeyFile | undefined> {
    const stored = this.#load(name);
    if ("ciphertext" in stored) return this.#unlock(name, stored);
    return "kind" in stored ? stored : undefined;
  }

  async #unlock(name: string, stored: EncryptedKeyFile): Promise<KeyFile> {
    const keyFile = decryptKeyFile(stored, await this.#options.readPassphrase(name, false));
    this.#decrypted.set(name, { name, key: accountKeyOfKeyFile(keyFile) });
    return keyFile;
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
   * @throws UserError if the account cannot be read.
   */
  describe(name: string): ListedAccount {
    const stored = this.#decrypted.get(name) ?? this.#read(name);
    if ("key" in stored) return { name, address: stored.key.defaultSubaddress, key: stored.key };
    const address = addressOfPrintable(stored.address);
    if (address === undefined)
      throw new UserError(`the key file of account "${name}" has an invalid address`);
    return { name, address, key: undefined };
  }

  /** Returns the chain that an account was added for, or the command's chain if the account is not bound to one. */
  findChainId(name: string): string {
    return this.#readNetwork(name)?.chainId ?? this.#options.chainId;
  }

  /** Checks that an account can send and receive on this network. @throws UserError if it was added for another one. */
  requireOnNetwork(name: string): void {
    const chainId = this.findChainId(name);
    if (chainId === this.#options.chainId) return;
    throw new UserError(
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

  /** Returns whether an account is known not to have existed before a block. */
  wasCreatedSince(name: string, blockIndex: bigint): boolean {
    return this.#readNetwork(name)?.isNew === true && blockIndex <= this.findScanStart(name);
  }

  /** Stores an account's first block, if it is earlier than the stored one. */
  lowerScanStart(name: string, firstBlock: bigint): void {
    if (firstBlock < this.findScanStart(name)) this.#updateNetwork(name, { firstBlock: `${firstBlock}` });
  }

  /** Returns the facts that decide whether a Fog account needs a recovery scan. */
  findRecovery(name: string): Recovery {
    const { firstBlock, isNew, recovery } = this.#readNetwork(name) ?? {};
    return {
      isOwnAccount: isNew === true || !this.#files().has(name),
      isFogOnly: recovery === "fogOnly",
      isPending: recovery === "pending",
      firstBlock: firstBlock === undefined ? undefined : BigInt(firstBlock),
    };
  }

  /** Stores the user's statement that an account's keys have only been used with Fog. */
  noteFogOnly(name: string): void {
    if (!this.findRecovery(name).isOwnAccount) this.#updateNetwork(name, { recovery: "fogOnly" });
  }

  /** Stores that the user has requested a recovery scan, and its first block unless the stored one is earlier. */
  noteRecoveryStart(name: string, firstBlock: bigint): void {
    const { firstBlock: stored = firstBlock } = this.findRecovery(name);
    const earliest = stored < firstBlock ? stored : firstBlock;
    // A block index is valid on only one chain.
    const chainId = this.#readNetwork(name)?.chainId ?? this.#boundChainId;
    this.#updateNetwork(name, { chainId, firstBlock: `${earliest}`, recovery: "pending" });
  }

  /** Stores that a recovery scan has finished. */
  noteRecovered(name: string): void {
    try {
      if (this.findRecovery(name).isPending) this.#updateNetwork(name, { recovery: undefined });
    } catch {
      // An account in a read-only directory stays usable, and its next command scans again.
    }
  }

  /** The chain to bind an account to. A devnet binds none, because it also creates the first accounts of private networks. */
  get #boundChainId(): string | undefined {
    return this.#options.devnet === undefined ? this.#options.chainId : undefined;
  }

  #updateNetwork(name: string, changes: AccountNetwork): void {
    this.#writeNetwork(name, { ...this.#readNetwork(name), ...changes });
  }

  #writeNetwork(name: string, settings: AccountNetwork): void {
    const path = join(this.#directory, `${name}.network.json`);
    writeFileAtomicallySync(path, JSON.stringify(settings), { secret: true });
  }

  #readNetwork(name: string): AccountNetwork | undefined {
    const path = join(this.#directory, `${name}.network.json`);
    if (!this.#files().has(name) || !pathExists(path)) return undefined;
    try {
      return accountNetwork.parse(JSON.parse(readTextFile(path)));
    } catch (cause) {
      throw new UserError(`cannot load ${path}`, {
        cause,
        advice: "restore or delete the file; it contains no keys",
      });
    }
  }

  #read(name: string): NamedAccount | EncryptedKeyFile {
    const funded = this.#funded().get(name);
    if (funded !== undefined) return { name, key: funded() };
    const stored = this.#load(name);
    if ("ciphertext" in stored) return stored;
    return "kind" in stored ? { name, key: accountKeyOfKeyFile(stored) } : { name, ...stored };
  }

  /** Returns the path of an account's key file. @throws UserError if the account does not exist or has no file. */
  requireKeyFile(name: string): string {
    const path = this.#files().get(name);
    if (path !== undefined) return path;
    if (this.#funded().has(name)) {
      throw new UserError(`"${name}" is a funded devnet account, which has no key file`, {
        advice: `its recovery phrase is public, and is shown by: mobilecoin account list${this.#options.suggestedFlags}`,
      });
    }
    const createHint = NAME.test(name)
      ? `. Create it with: mobilecoin account new ${name}${this.#options.suggestedFlags}`
      : "";
    throw new UserError(`there is no account "${name}"`, {
      advice: `available accounts: ${this.names().join(", ") || "none"}${createHint}`,
    });
  }

  #load(name: string): KeyFile | DeviceAccount | EncryptedKeyFile {
    const path = this.requireKeyFile(name);
    try {
      const text = readTextFile(path);
      if (path.toLowerCase().endsWith(DEVICE_SUFFIX)) return parseDeviceAccount(text);
      if (path.toLowerCase().endsWith(ENCRYPTED_SUFFIX)) return parseEncryptedKeyFile(text);
      return parseKeyFile(text);
    } catch (cause) {
      throw new UserError(`cannot load the key file of account "${name}" (${path})`, { cause });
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

  /** Saves a new account. Never overwrites an existing account. @throws UserError if the name is invalid or in use. */
  async add(
    name: string,
    keyFile: KeyFile,
    start: ScanStart = {},
    wasEncrypted = false,
  ): Promise<NamedAccount> {
    this.requireFree(name);
    const key = accountKeyOfKeyFile(keyFile);
    const { devnet, readPassphrase } = this.#options;
    // A devnet always scans from block 0, so only a Fog account has settings there.
    const settings = devnet === undefined || keyFile.fog !== undefined ? start : undefined;
    if (devnet !== undefined && !wasEncrypted) this.#write(name, ".json", formatKeyFile(keyFile), settings);
    else
      this.#write(
        name,
        ENCRYPTED_SUFFIX,
        encryptKeyFile(keyFile, await readPassphrase(name, true)),
        settings,
      );
    return { name, key };
  }

  /** Saves the view keys of an account on a Ledger device. @throws UserError if the name is invalid or in use. */
  addDevice(name: string, account: DeviceAccount, firstBlock?: bigint): NamedAccount {
    const settings = this.#options.devnet === undefined ? { firstBlock } : undefined;
    this.#write(name, DEVICE_SUFFIX, formatDeviceAccount(account), settings);
    return { name, ...account };
  }

  #write(name: string, suffix: string, text: string, start: ScanStart | undefined): void {
    this.requireFree(name);
    const chainId = this.#boundChainId;
    const path = join(this.#directory, name + suffix);
    const networkPath = join(this.#directory, `${name}.network.json`);
    try {
      mkdirSync(this.#directory, { recursive: true, mode: 0o700 });
      // The key file is written last, so that the account never exists with the settings of a deleted one.
      if (start === undefined) rmSync(networkPath, { force: true });
      else this.#writeNetwork(name, { ...start, chainId, firstBlock: start.firstBlock?.toString() });
      if (writeFileAtomicallySync(path, text, { secret: true, exclusive: true })) return;
    } catch (cause) {
      if (existsSync(networkPath) && !this.#files().has(name)) rmSync(networkPath, { force: true });
      throw new UserError(`cannot save the account to ${path}`, {
        cause,
        advice: "check that you can write to the directory; nothing was changed",
      });
    }
    throw createNameInUseError(name);
  }

  /**
   * Replaces an account's key file with one that is encrypted with `passphrase`. After a failure or a kill, either the
   * old file or the new one is in effect. The caller must hold `lockForChange`.
   *
   * @throws UserError if the file cannot be written.
   */
  encrypt(name: string, keyFile: KeyFile, passphrase: string): void {
    const current = this.requireKeyFile(name);
    const isEncrypted = current.toLowerCase().endsWith(ENCRYPTED_SUFFIX);
    if (!isEncrypted && lstatSync(current).isSymbolicLink()) {
      throw new UserError(
        `cannot encrypt ${current}, because the file that it links to would stay readable`,
        {
          advice: "replace the link with the file itself; nothing was changed",
        },
      );
    }
    const path = isEncrypted ? realpathSync(current) : join(this.#directory, name + ENCRYPTED_SUFFIX);
    try {
      writeFileAtomicallySync(path, encryptKeyFile(keyFile, passphrase), { secret: true });
      if (!isEncrypted) rmSync(current);
    } catch (cause) {
      throw new UserError(`cannot save the account to ${path}`, {
        cause,
        advice:
          "check that you can write to the directory, and keep both passphrases until this command succeeds",
      });
    }
  }

  /** Deletes an account's keys, settings and subaddress names. The caller must hold `lockForChange`. */
  remove(name: string): void {
    const current = this.requireKeyFile(name);
    const others = readdirSync(this.#directory)
      .filter((file) => file.startsWith(`${name}.`) && OWN_SUFFIX.test(file.slice(name.length)))
      .map((file) => join(this.#directory, file));
    // The key file goes first, so that the account never exists without its settings.
    for (const path of [current, ...others]) rmSync(path, { recursive: true, force: true });
  }

  /**
   * Keeps other commands from removing or changing an account until the result is disposed of. Any number of commands
   * can use an account concurrently.
   *
   * @throws UserError if another command is removing or changing the account.
   */
  lockForUse(name: string): Disposable {
    using cleanup = new DisposableStack();
    if (this.#changing === name || !this.#files().has(name)) return cleanup.move();
    let isShared: boolean;
    try {
      isShared = cleanup.adopt(new FileLock(this.#lockPath(name)), (lock) => lock.close()).share();
    } catch {
      // An account in a read-only directory stays usable. If the lock cannot be used, `lockForChange` fails too.
      return cleanup.move();
    }
    if (isShared) return cleanup.move();
    throw new UserError(`another command is changing or removing the account "${name}"`, {
      advice: "wait for that command to finish, then retry",
    });
  }

  /**
   * Keeps other commands from using an account until the result is disposed of.
   *
   * @throws UserError if the account has no key file or is in use, or its directory is read-only.
   */
  lockForChange(name: string): Disposable {
    this.requireKeyFile(name);
    const path = this.#lockPath(name);
    using cleanup = new DisposableStack();
    cleanup.defer(() => {
      this.#changing = undefined;
      // Windows cannot delete an open file, so this runs after the lock is closed.
      if (!this.#files().has(name)) rmSync(path, { force: true });
    });
    let isTaken: boolean;
    try {
      isTaken = cleanup.adopt(new FileLock(path), (lock) => lock.close()).take();
    } catch (cause) {
      throw new UserError(`cannot lock ${path}`, {
        cause,
        advice: "check that you can write to the directory; nothing was changed",
      });
    }
    if (!isTaken) {
      throw new UserError(`the account "${name}" is in use by another command`, {
        advice: "wait for that command to finish, or stop it; nothing was changed",
      });
    }
    this.#changing = name;
    return cleanup.move();
  }

  #lockPath(name: string): string {
    return join(this.#directory, `${name}.lock`);
  }

  /** Checks a name for a new account. @throws UserError if the name is invalid or in use. */
  requireFree(name: string): void {
    if (!NAME.test(name)) {
      throw new UserError(`"${name}" is not a valid account name`, {
        advice: "use up to 32 letters, digits, - and _, starting with a letter or digit",
      });
    }
    // Ignore case, because some file systems are case-insensitive.
    const conflict = [...ORIGIN_ACCOUNTS, ...this.names()].find(
      (other) => other.toLowerCase() === name.toLowerCase(),
    );
    if (conflict !== undefined) throw createNameInUseError(conflict);
  }

  /** Returns the store that records an account's subaddresses. */
  subaddressesOf(name: string): SubaddressStore {
    return new SubaddressStore(join(this.#directory, `${name}.subaddresses`));
  }

  /** Returns the key file paths, keyed and sorted by account name. */
  #files(): ReadonlyMap<string, string> {
    if (!pathExists(this.#directory)) return new Map();
    // If `encrypt` was killed between its two steps, the unencrypted file sorts last and stays in effect.
    const files = readdirSync(this.#directory)
      .filter((file) => KEY_FILE.test(file))
      .sort()
      .map((file) => [file.replace(KEY_FILE, ""), join(this.#directory, file)] as const)
      .filter(([name]) => NAME.test(name) && !ORIGIN_ACCOUNTS.has(name));
    return new Map(files.sort(([a], [b]) => Number(a > b) - Number(a < b)));
  }
}

function createNameInUseError(name: string): UserError {
  return new UserError(`the account "${name}" already exists`, {
    advice: "choose another name; nothing was changed",
  });
}

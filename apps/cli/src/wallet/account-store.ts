import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  type AccountKey,
  accountKeyOfKeyFile,
  formatKeyFile,
  type KeyFile,
  parseKeyFile,
  ViewAccountKey,
} from "@mobilecoin-ts/account";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import {
  DEVNET_ACCOUNT_COUNT,
  DEVNET_FOG_ACCOUNT_COUNT,
  devnetAccount,
  devnetAccountName,
  devnetFogAccount,
  devnetFogAccountName,
  readFogInfo,
} from "@mobilecoin-ts/devnet/access";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { type AccountInfo, accountInfoFile } from "@mobilecoin-ts/transaction/offline";
import { CliError } from "../core/cli-error.ts";
import { SubaddressStore } from "./subaddress-store.ts";

const NAME = /^[a-z0-9][a-z0-9_-]{0,31}$/i;
/** The suffix of a file with the view keys of an account whose spend key is on a Ledger device. */
const DEVICE_SUFFIX = ".ledger-device.json";
const KEY_FILE = /(?:\.ledger-device)?\.json$/i;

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

/**
 * The accounts in a data directory. Accounts that the user adds are stored under `accounts/`, in key files that only
 * their owner can read. The devnet's funded accounts need no files, because they are derived from the public test
 * phrase.
 */
export class AccountStore {
  readonly #dataDir: string;
  readonly #directory: string;

  constructor(dataDir: string) {
    this.#dataDir = dataDir;
    this.#directory = join(dataDir, "accounts");
  }

  /** Returns the names of all accounts, with the funded accounts first. */
  names(): string[] {
    return [...this.#funded().keys(), ...this.#files().keys()];
  }

  /** Returns the accounts that the devnet funds, which have no key files. */
  #funded(): ReadonlyMap<string, () => AccountKey> {
    const funded = new Map<string, () => AccountKey>();
    for (let i = 0; i < DEVNET_ACCOUNT_COUNT; i++) funded.set(devnetAccountName(i), () => devnetAccount(i));
    const fog = readFogInfo(this.#dataDir);
    if (fog === undefined) return funded;
    // The user may have created an account with this name before Fog was enabled.
    const files = this.#files();
    for (let i = 0; i < DEVNET_FOG_ACCOUNT_COUNT; i++) {
      const name = devnetFogAccountName(i);
      if (!files.has(name)) funded.set(name, () => devnetFogAccount(i, fog));
    }
    return funded;
  }

  /** Opens an account by name. @throws CliError if the account does not exist or its key file cannot be read. */
  open(name: string): NamedAccount {
    const funded = this.#funded().get(name);
    if (funded !== undefined) return { name, key: funded() };
    const path = this.#files().get(name);
    if (path === undefined) {
      const createHint = NAME.test(name) ? `. Create it with: mobilecoin account new ${name}` : "";
      throw new CliError(`there is no account "${name}"`, {
        advice: `available accounts: ${this.names().join(", ")}${createHint}`,
      });
    }
    try {
      const text = readTextFile(path);
      if (path.toLowerCase().endsWith(DEVICE_SUFFIX)) return deviceAccount(name, accountInfoFile.parse(text));
      return { name, key: accountKeyOfKeyFile(parseKeyFile(text)) };
    } catch (cause) {
      throw new CliError(`cannot load the key file of account "${name}" (${path})`, { cause });
    }
  }

  /** Returns all accounts that can be opened. Calls `onFailure` for each account that cannot be opened. */
  openAll(onFailure: (error: unknown) => void = () => {}): readonly NamedAccount[] {
    return this.names().flatMap((name) => {
      try {
        return [this.open(name)];
      } catch (error) {
        onFailure(error);
        return [];
      }
    });
  }

  /** Saves a new account. Never overwrites an existing account. @throws CliError if the name is invalid or in use. */
  add(name: string, keyFile: KeyFile): NamedAccount {
    this.requireFree(name);
    const key = accountKeyOfKeyFile(keyFile);
    this.#write(`${name}.json`, formatKeyFile(keyFile));
    return { name, key };
  }

  /** Saves the view keys of an account on a Ledger device. @throws CliError if the name is invalid or in use. */
  addDevice(name: string, info: AccountInfo): NamedAccount {
    this.requireFree(name);
    this.#write(`${name}${DEVICE_SUFFIX}`, accountInfoFile.format(info));
    return deviceAccount(name, info);
  }

  #write(file: string, text: string): void {
    const path = join(this.#directory, file);
    try {
      mkdirSync(this.#directory, { recursive: true, mode: 0o700 });
      writeFileSync(path, text, { mode: 0o600, flag: "wx" });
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
    const conflict = this.names().find((other) => other.toLowerCase() === name.toLowerCase());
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

function deviceAccount(name: string, { viewPrivate, spendPublic, accountIndex }: AccountInfo): NamedAccount {
  const key = new ViewAccountKey(Scalar.fromBytes(viewPrivate), Point.decode(spendPublic));
  return { name, key, deviceAccountIndex: accountIndex };
}

import { AccountError, type PublicAddress, ViewAccountKey, verifyFogAuthority } from "@mobilecoin-ts/account";
import { accountKeysOf, type Network, type WalletAccount } from "@mobilecoin-ts/sdk";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { numberRepeatedNames, requireFreeName } from "../account-names.ts";
import { VaultError } from "../error.ts";
import type { NewAccount, ScanStart, VaultAccount } from "../vault.ts";
import {
  type AccountSecret,
  accountIdOf,
  newSecret,
  readSecret,
  requireViewKeys,
  walletAccountOf,
  wordsOf,
} from "./account-secret.ts";
import type { DeviceAccount } from "./device-signer.ts";
import { tooNew } from "./keyring.ts";
import type { VaultLock } from "./vault-lock.ts";

interface AccountRecord {
  readonly id: string;
  readonly name: string;
  /** The creation time in Unix milliseconds, like `provenAt`. */
  readonly createdAt: bigint;
  readonly provenAt: bigint | undefined;
  readonly mnemonic: string | undefined;
  readonly accountIndex: number;
  readonly rootEntropy: Uint8Array | undefined;
  /** The view key file of a view-only account. */
  readonly viewKeys: string | undefined;
  /** Whether the view keys come from a Ledger device, which signs for the account. */
  readonly isLedgerDevice: boolean;
  readonly scanStart: ScanStart | undefined;
}

interface AccountsRecord {
  readonly version: number;
  readonly accounts: readonly AccountRecord[];
}

const VERSION = 1;
const KIND = "accounts";
/** Checking fewer words at a time would allow guessing the phrase word by word, without the password. */
const MIN_CHECKED_WORDS = 3;

const accountsCodec: Codec<AccountsRecord> = message("Accounts", {
  version: f.uint32(1),
  accounts: f.repeated(
    2,
    message<AccountRecord>("Account", {
      id: f.string(1),
      name: f.string(2),
      createdAt: f.uint64(3),
      provenAt: f.uint64(4, { optional: true }),
      mnemonic: f.string(5, { optional: true }),
      accountIndex: f.uint32(6),
      rootEntropy: f.bytes(7, { optional: true }),
      viewKeys: f.string(8, { optional: true }),
      isLedgerDevice: f.bool(9),
      scanStart: f.message(
        15,
        message<ScanStart>("ScanStart", { chainId: f.string(1), firstBlock: f.uint64(2) }),
        { optional: true },
      ),
    }),
  ),
});

/** A vault's accounts and their secrets. They are stored in one record so that every change is atomic. */
export class Accounts {
  readonly #lock: VaultLock;

  constructor(lock: VaultLock) {
    this.#lock = lock;
  }

  async list(): Promise<readonly VaultAccount[]> {
    return (await this.#read()).map(publicAccount);
  }

  async add({
    name,
    words,
    isViewOnly,
    isLedgerDevice = false,
    deviceAccountIndex = 0,
    scanStart,
  }: NewAccount): Promise<VaultAccount> {
    const secret = words === undefined ? newSecret() : readSecret(words);
    if (isViewOnly || isLedgerDevice || secret.kind === "viewKeys") await requireViewKeys(secret);
    const now = BigInt(Date.now());
    const added: AccountRecord = {
      id: accountIdOf(secret),
      name,
      createdAt: now,
      scanStart,
      // Entering the phrase proves that the user has it.
      provenAt: words === undefined ? undefined : now,
      mnemonic: secret.kind === "mnemonic" ? secret.mnemonic : undefined,
      accountIndex: secret.kind === "mnemonic" ? secret.accountIndex : deviceAccountIndex,
      rootEntropy: secret.kind === "rootEntropy" ? secret.rootEntropy : undefined,
      viewKeys: secret.kind === "viewKeys" ? secret.file : undefined,
      isLedgerDevice,
    };
    await this.#lock.newRevision();
    await this.#change((accounts) => {
      const known = accounts.find(({ id }) => id === added.id);
      if (known !== undefined) {
        throw new VaultError("AccountExists", `this account already exists as "${known.name}"`, {
          data: { account: known.id },
        });
      }
      requireFreeName(name, accounts);
      return [...accounts, added];
    });
    return publicAccount(added);
  }

  async rename(id: string, name: string): Promise<void> {
    await this.#changeOne(id, (account, others) => {
      requireFreeName(name, others);
      return { ...account, name };
    });
  }

  async setScanStart(id: string, scanStart: ScanStart): Promise<void> {
    await this.#changeOne(id, (account) => ({ ...account, scanStart }));
  }

  /** Returns the wallet option that applies the account's scan start, if it was chosen for this chain. */
  async readScanOptions(id: string, chainId: string): Promise<{ firstBlock?: bigint }> {
    const { scanStart } = await this.#find(id);
    return scanStart?.chainId === chainId ? { firstBlock: scanStart.firstBlock } : {};
  }

  async remove(id: string): Promise<void> {
    await this.#changeOne(id, () => undefined);
  }

  /** Imports the accounts from another vault that are missing from this one. */
  async addFrom(other: Accounts): Promise<void> {
    const records = await other.#read();
    await this.#lock.newRevision();
    await this.#change((accounts) => {
      const known = new Set(accounts.map(({ id }) => id));
      return [...accounts, ...records.filter(({ id }) => !known.has(id))];
    });
  }

  async words(id: string): Promise<string> {
    return wordsOf(secretOf(await this.#find(id))).join(" ");
  }

  async checkWords(id: string, words: ReadonlyMap<number, string>): Promise<boolean> {
    const right = wordsOf(secretOf(await this.#find(id)));
    const isCorrect =
      words.size >= MIN_CHECKED_WORDS &&
      [...words].every(([position, word]) => isWord(word.trim().toLowerCase(), right[position - 1]));
    if (isCorrect) await this.#changeOne(id, (account) => ({ ...account, provenAt: BigInt(Date.now()) }));
    return isCorrect;
  }

  /** Returns the account's secret for wallets opened in this worker. It is never sent to a page. */
  async walletAccount(id: string): Promise<WalletAccount> {
    return walletAccountOf(secretOf(await this.#find(id)));
  }

  /**
   * Returns a Ledger account's keys and index, or undefined for any other account. Its Fog address applies only under
   * the provider for which it was signed. The account scans blocks, so it finds the same funds with either address.
   */
  async deviceAccount(id: string, fog: Network["fog"]): Promise<DeviceAccount | undefined> {
    const record = await this.#find(id);
    if (!record.isLedgerDevice) return undefined;
    const keys = await accountKeysOf(walletAccountOf(secretOf(record)));
    if (!(keys instanceof ViewAccountKey)) return undefined;
    const account = usesProvider(keys.defaultSubaddress, fog)
      ? keys
      : new ViewAccountKey(keys.viewPrivateKey, keys.spendPublicKey);
    return { account, accountIndex: record.accountIndex };
  }

  /** Returns an account's main address under a Fog provider. */
  async address(id: string, fog: Network["fog"]): Promise<PublicAddress> {
    const account = (await this.deviceAccount(id, fog))?.account ?? (await this.walletAccount(id));
    return (await accountKeysOf(account, fog)).defaultSubaddress;
  }

  async #find(id: string): Promise<AccountRecord> {
    const found = (await this.#read()).find((account) => account.id === id);
    if (found === undefined) throw unknownAccount();
    return found;
  }

  async #read(): Promise<readonly AccountRecord[]> {
    return decode(await this.#lock.records.strict.get(KIND, ""));
  }

  async #changeOne(
    id: string,
    change: (account: AccountRecord, others: readonly AccountRecord[]) => AccountRecord | undefined,
  ): Promise<void> {
    await this.#change((accounts) => {
      if (!accounts.some((account) => account.id === id)) throw unknownAccount();
      const others = accounts.filter((account) => account.id !== id);
      return accounts.flatMap((account) => (account.id === id ? (change(account, others) ?? []) : account));
    });
  }

  async #change(change: (accounts: readonly AccountRecord[]) => readonly AccountRecord[]): Promise<void> {
    await this.#lock.records.strict.update(KIND, "", (current) =>
      accountsCodec.encode({ version: VERSION, accounts: change(decode(current)) }),
    );
  }
}

function decode(bytes: Uint8Array | undefined): readonly AccountRecord[] {
  if (bytes === undefined) return [];
  const { version, accounts } = accountsCodec.decode(bytes);
  if (version > VERSION) throw tooNew("vault", version, VERSION);
  return numberRepeatedNames(accounts);
}

/**
 * Returns whether `typed` is the word or its first four letters. Four letters identify a word, and steel backups hold
 * no more.
 */
function isWord(typed: string, word = ""): boolean {
  return typed === word || (typed.length === 4 && word.startsWith(typed));
}

function usesProvider(address: PublicAddress, fog: Network["fog"]): boolean {
  if (address.fogReportUrl !== fog?.reportUrl || address.fogReportId !== fog.reportId) return false;
  try {
    verifyFogAuthority(address, fog.authoritySpki);
    return true;
  } catch (error) {
    if (error instanceof AccountError) return false;
    throw error;
  }
}

function secretOf({ mnemonic, accountIndex, rootEntropy, viewKeys }: AccountRecord): AccountSecret {
  if (viewKeys !== undefined) return { kind: "viewKeys", file: viewKeys };
  if (mnemonic !== undefined) return { kind: "mnemonic", mnemonic, accountIndex };
  return { kind: "rootEntropy", rootEntropy: rootEntropy ?? new Uint8Array(0) };
}

function publicAccount(account: AccountRecord): VaultAccount {
  const { id, name, createdAt, provenAt } = account;
  return {
    ...{ id, name, createdAt: Number(createdAt), wordCount: wordsOf(secretOf(account)).length },
    ...(account.scanStart === undefined ? {} : { scanStart: account.scanStart }),
    ...(provenAt === undefined ? {} : { provenAt: Number(provenAt) }),
    ...(account.viewKeys === undefined ? {} : { isWatched: true }),
    ...(account.isLedgerDevice ? { isLedgerDevice: true, deviceAccountIndex: account.accountIndex } : {}),
  };
}

function unknownAccount(): VaultError {
  return new VaultError("UnknownAccount", "this account no longer exists");
}

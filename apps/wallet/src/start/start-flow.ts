import { type ReadonlySignal, signal } from "@preact/signals";
import { findFreeName } from "../vault/account-names.ts";
import { VaultError } from "../vault/error.ts";
import type { VaultIdentity } from "../vault/identity.ts";
import type { AccountSource, Passkey, Vault } from "../vault/vault.ts";
import { passkeySecret, passkeySupport } from "../vault/webauthn.ts";

/** The screen shown before the vault is unlocked. */
export type StartView =
  | { readonly step: "loading" }
  /** No vault exists yet. */
  | { readonly step: "welcome" }
  | { readonly step: "unlock"; readonly passkey: Passkey | undefined }
  | { readonly step: "forgotPassword" }
  /** The user is restoring from a recovery phrase or a file. */
  | { readonly step: "restore" }
  | { readonly step: "connectDevice" }
  /** The phrase is valid or the Ledger device has sent its view keys, and the user must choose a password. */
  | { readonly step: "newPassword"; readonly source: AccountSource }
  | { readonly step: "backup"; readonly name: string; readonly file: Uint8Array }
  /** The vault is unlocked but has no account. */
  | { readonly step: "noAccount" }
  /** Storage cannot be read or written. */
  | { readonly step: "failed"; readonly error: unknown };

export interface StartFlowOptions {
  readonly vault: Vault;
  /** Returns the name for the first account. */
  readonly accountName: () => string;
  /** Called once the vault is unlocked and has an account. */
  readonly onOpen: () => void;
}

/**
 * The flow that leads to an unlocked vault with an account. Methods reject with errors for the calling screen to
 * display.
 */
export class StartFlow {
  readonly #options: StartFlowOptions;
  readonly #view = signal<StartView>({ step: "loading" });
  /** The locked vault that the flow found when it began. */
  #found: VaultIdentity | undefined;
  /** The vault that the user has been told a restore will replace. No other vault is ever erased. */
  #replaceable: { readonly identity: VaultIdentity; readonly revision: Promise<string> } | undefined;

  constructor(options: StartFlowOptions) {
    this.#options = options;
  }

  get view(): ReadonlySignal<StartView> {
    return this.#view;
  }

  /** Starts or restarts the flow by checking whether a vault exists. */
  async begin(): Promise<void> {
    const { vault } = this.#options;
    this.#replaceable = undefined;
    try {
      this.#found = await vault.identity();
      if (vault.isOpen) await this.#finish();
      else if (this.#found.length > 0)
        this.#view.value = { step: "unlock", passkey: await this.#usablePasskey() };
      else this.#view.value = { step: "welcome" };
    } catch (error) {
      this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    if (isDamage(error)) this.#allowReplacing();
    this.#view.value = { step: "failed", error };
  }

  show(view: StartView): void {
    if (view.step === "forgotPassword") this.#allowReplacing();
    this.#view.value = view;
  }

  #allowReplacing(): void {
    // If the revision cannot be read now, only a vault that has none can be erased.
    const revision = this.#options.vault.revision().catch(() => "");
    this.#replaceable = this.#found && { identity: this.#found, revision };
  }

  async #makeRoom(): Promise<void> {
    if (this.#replaceable === undefined) return;
    await this.#options.vault.makeRoom(this.#replaceable.identity, await this.#replaceable.revision);
  }

  /** Creates a vault with a new account. */
  async create(password: string): Promise<void> {
    await this.#options.vault.create(password);
    await this.addAccount();
  }

  unlock(password: string): Promise<void> {
    return this.#unlock((vault) => vault.unlock(password));
  }

  async unlockWithPasskey(passkey: Passkey): Promise<void> {
    const secret = await passkeySecret(passkey);
    await this.#unlock((vault) => vault.unlockWithPasskey(secret)).finally(() => secret.fill(0));
  }

  async #usablePasskey(): Promise<Passkey | undefined> {
    const passkey = await this.#options.vault.passkey();
    return passkey !== undefined && (await passkeySupport()) === "supported" ? passkey : undefined;
  }

  async #unlock(unlock: (vault: Vault) => Promise<void>): Promise<void> {
    const { vault } = this.#options;
    try {
      await unlock(vault);
      await this.#finish();
    } catch (error) {
      if (!isDamage(error)) throw error;
      // Restoring replaces the vault only if it is locked.
      await vault.lock();
      this.#fail(error);
    }
  }

  /** Continues with a recovery phrase, which must already be validated, or with a Ledger device's view keys. */
  async usePhrase(source: string | AccountSource): Promise<void> {
    if (this.#options.vault.isOpen) await this.addAccount(source);
    else this.#view.value = { step: "newPassword", source: toSource(source) };
  }

  /** Creates a vault from existing keys. Throws `VaultExists` if there is one that the user was not warned about. */
  async restorePhrase(source: string | AccountSource, password: string): Promise<void> {
    const { vault } = this.#options;
    await this.#makeRoom();
    await vault.create(password);
    await this.addAccount(source);
  }

  /**
   * Restores a vault from a backup. A vault that the user was warned about is erased only after the password has
   * decrypted the backup. Throws `VaultExists` if there is any other vault.
   */
  async restoreBackup(file: Uint8Array, password: string): Promise<void> {
    const { vault } = this.#options;
    try {
      await vault.restore(file, password);
    } catch (error) {
      const isInTheWay = error instanceof VaultError && error.is("VaultExists");
      if (!isInTheWay || this.#replaceable === undefined) throw error;
      await this.#makeRoom();
      await vault.restore(file, password);
    }
    await this.#finish();
  }

  /** Adds the account for a recovery phrase or a Ledger device, or a new account if `source` is omitted. */
  async addAccount(source: string | AccountSource = {}): Promise<void> {
    const { vault, accountName } = this.#options;
    await vault.addAccount({
      // Another tab may have added an account with the default name.
      name: findFreeName(accountName(), await vault.accounts()),
      ...toSource(source),
    });
    await this.#finish();
  }

  async #finish(): Promise<void> {
    const { vault, onOpen } = this.#options;
    if ((await vault.accounts()).length > 0) onOpen();
    else this.#view.value = { step: "noAccount" };
  }
}

function toSource(source: string | AccountSource): AccountSource {
  return typeof source === "string" ? { words: source } : source;
}

/** Returns whether an error means that the stored data is corrupt and must be restored. */
export function isDamage(error: unknown): boolean {
  return error instanceof VaultError && error.is("Damaged");
}

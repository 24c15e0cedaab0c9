import { CodedError, type CodedErrorOptions, type ErrorData } from "@mobilecoin-ts/runtime";

export interface VaultErrorData {
  /** The password does not decrypt the vault or the given backup. */
  readonly WrongPassphrase: ErrorData;
  /** The passkey does not decrypt the vault. It may have been removed or replaced. */
  readonly WrongPasskey: ErrorData;
  /** The passkey prompt was canceled or timed out, or the user could not be verified. */
  readonly PasskeyCanceled: ErrorData;
  /** The browser or authenticator cannot derive a secret from a passkey. */
  readonly PasskeyUnsupported: ErrorData;
  /** No vault exists yet. Call `create` or `restore`. */
  readonly NoVault: ErrorData;
  /** A vault already exists. Call `unlock`. */
  readonly VaultExists: ErrorData;
  /** The vault is locked, possibly by another tab. Call `unlock`. */
  readonly Locked: ErrorData;
  /** The vault already contains this account. `account` is its id. */
  readonly AccountExists: { readonly account: string };
  /** Another account has this name, or one that looks the same. */
  readonly NameTaken: ErrorData;
  /** Another tab added an account after the user was warned that the vault would be erased. */
  readonly AccountsChanged: ErrorData;
  /** No account has this id. Another tab may have removed it. */
  readonly UnknownAccount: ErrorData;
  /** The input is not a valid recovery phrase. The message identifies the invalid word. */
  readonly InvalidPhrase: ErrorData;
  /** The key file is for an account index other than 0, which the recovery phrase alone could not restore. */
  readonly UnsupportedAccountIndex: ErrorData;
  /** The file is not a vault backup, or has been modified. */
  readonly InvalidBackup: ErrorData;
  /** The browser lost or corrupted stored data, identified by `what`. Restore from a backup or the recovery phrases. */
  readonly Damaged: { readonly what: string };
  /** A newer version of the wallet wrote this vault or backup. */
  readonly TooNew: ErrorData;
  /** The device is out of space, or this site has exceeded its quota. */
  readonly StorageFull: ErrorData;
  /** The browser does not allow this page to store data, as in some private windows. */
  readonly StorageUnavailable: ErrorData;
  /** The vault's worker failed to start or has exited. */
  readonly WorkerUnavailable: ErrorData;
}

export type VaultErrorCode = keyof VaultErrorData;

/** An error from the vault. Its messages never contain secrets. */
export class VaultError extends CodedError<VaultErrorCode, VaultErrorData> {
  constructor(code: VaultErrorCode, message: string, options?: CodedErrorOptions) {
    super("VaultError", code, message, options);
  }
}

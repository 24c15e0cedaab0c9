import { Point, type RandomBytes, Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { withToString } from "./address-text.ts";
import { signFogAuthority } from "./fog-authority.ts";
import { deriveMnemonicSeed } from "./mnemonic.ts";
import { addressesEqual, type PublicAddress } from "./public-address.ts";
import { privateKeysFromRootEntropy } from "./root-entropy.ts";
import {
  type AccountPrivateKeys,
  privateKeysFromSlip10,
  slip10KeyFromMnemonic,
  slip10KeyFromSeed,
} from "./slip10.ts";
import { type SubaddressPrivateKeys, subaddressPrivateKeys } from "./subaddress.ts";
import { DEFAULT_SUBADDRESS } from "./subaddress-index.ts";
import { ViewAccountKey } from "./view-account-key.ts";

/** The Fog service that an account's addresses point to. */
export interface FogInfo {
  /**
   * The URL of the Fog report server. If empty, the account does not use Fog, and the other fields are kept but
   * ignored.
   */
  readonly reportUrl: string;
  /** The id that selects one of the server's reports. It is often empty. */
  readonly reportId: string;
  /** The complete DER-encoded SubjectPublicKeyInfo of the Fog root authority. */
  readonly authoritySpki: Uint8Array;
}

/** The private keys of an account, which grant full access, including spending. */
export class AccountKey {
  /** The view private key (`a` in the protocol). */
  readonly viewPrivateKey: Scalar;
  /** The spend private key (`b` in the protocol). */
  readonly spendPrivateKey: Scalar;
  /** The Fog service that the account's addresses name, or undefined if the account does not use Fog. */
  readonly fog: FogInfo | undefined;

  constructor(keys: AccountPrivateKeys, fog?: FogInfo) {
    this.viewPrivateKey = keys.viewPrivateKey;
    this.spendPrivateKey = keys.spendPrivateKey;
    this.fog = fog;
  }

  /**
   * Derives an account from a BIP-39 recovery phrase.
   *
   * @param mnemonic The recovery phrase.
   * @param accountIndex The index of the account to derive, an unsigned 32-bit integer. Defaults to 0.
   * @param fog The Fog service that the account's addresses name, such as `network.fog`. By default, they name none.
   * @returns The account's private keys.
   * @throws `AccountError` with the code `InvalidMnemonic` or `IndexOutOfRange` if the phrase or the index is invalid.
   * @example
   * ```ts
   * import { AccountKey } from "@mobilecoin-ts/client";
   *
   * declare const mnemonic: string; // The recovery phrase.
   *
   * const account = AccountKey.fromMnemonic(mnemonic);
   * const depositAddress = account.subaddress(42n);
   * ```
   */
  static fromMnemonic(mnemonic: string, accountIndex = 0, fog?: FogInfo): AccountKey {
    return new AccountKey(privateKeysFromSlip10(slip10KeyFromMnemonic(mnemonic, accountIndex)), fog);
  }

  /**
   * Derives the same account as `fromMnemonic`, using the platform's much faster native cryptography if it is
   * available.
   *
   * @param mnemonic The recovery phrase.
   * @param accountIndex The index of the account to derive, an unsigned 32-bit integer. Defaults to 0.
   * @param fog The Fog service that the account's addresses name, such as `network.fog`. By default, they name none.
   * @returns The account's private keys.
   * @throws Any error from `fromMnemonic`.
   * @example
   * ```ts
   * import { AccountKey, testnet } from "@mobilecoin-ts/client";
   *
   * declare const mnemonic: string; // The recovery phrase.
   *
   * const account = await AccountKey.derive(mnemonic, 0, testnet.fog);
   * ```
   */
  static async derive(mnemonic: string, accountIndex = 0, fog?: FogInfo): Promise<AccountKey> {
    const slip10Key = slip10KeyFromSeed(await deriveMnemonicSeed(mnemonic), accountIndex);
    return new AccountKey(privateKeysFromSlip10(slip10Key), fog);
  }

  /**
   * Derives an account from 32 bytes of root entropy, the legacy scheme that predates mnemonics. Throws
   * `LengthMismatch`.
   */
  static fromRootEntropy(rootEntropy: Uint8Array, fog?: FogInfo): AccountKey {
    return new AccountKey(privateKeysFromRootEntropy(rootEntropy), fog);
  }

  /** Generates a random account for tests. It has no recovery phrase, so it can be restored only from its keys. */
  static random(random: RandomBytes = systemRandom, fog?: FogInfo): AccountKey {
    // The reference generates the spend key first, and seeded keys depend on that order.
    const spendPrivateKey = Scalar.random(random);
    return new AccountKey({ viewPrivateKey: Scalar.random(random), spendPrivateKey }, fog);
  }

  /** Returns an account with the same keys and different Fog settings. Pass undefined to remove Fog. */
  withFog(fog: FogInfo | undefined): AccountKey {
    return new AccountKey(this, fog);
  }

  /**
   * Returns the public address of a subaddress, including its Fog authority signature.
   *
   * Unlike `wallet.addressAt`, it does not make a wallet track the subaddress.
   *
   * @param index The subaddress index, an unsigned 64-bit integer.
   * @returns The address. Converting it to a string returns its printable code.
   * @throws `AccountError` with the code `IndexOutOfRange` if the index is invalid.
   * @example
   * ```ts
   * import { AccountKey } from "@mobilecoin-ts/client";
   *
   * declare const mnemonic: string; // The recovery phrase.
   *
   * console.log(`${AccountKey.fromMnemonic(mnemonic).subaddress(42n)}`);
   * ```
   */
  subaddress(index: bigint): PublicAddress {
    const keys = this.subaddressPrivateKeys(index);
    const viewPublicKey = Point.multiplyBase(keys.viewPrivateKey).encode();
    const spendPublicKey = Point.multiplyBase(keys.spendPrivateKey).encode();
    return addressWithFog({ viewPublicKey, spendPublicKey }, keys.viewPrivateKey, this.fog);
  }

  /** The address of subaddress 0. */
  get defaultSubaddress(): PublicAddress {
    return this.subaddress(DEFAULT_SUBADDRESS);
  }

  /** Returns the private keys of a subaddress (`c` and `d` in the protocol). */
  subaddressPrivateKeys(index: bigint): SubaddressPrivateKeys {
    return subaddressPrivateKeys(this.viewPrivateKey, this.spendPrivateKey, index);
  }

  /** Returns the subaddress's spend private key (`d`), which is needed to spend the outputs sent to the subaddress. */
  subaddressSpendPrivateKey(index: bigint): Scalar {
    return this.subaddressPrivateKeys(index).spendPrivateKey;
  }

  /**
   * Returns the subaddress's view private key (`c`), which authenticates memo senders and signs the Fog authority key.
   */
  subaddressViewPrivateKey(index: bigint): Scalar {
    return this.subaddressPrivateKeys(index).viewPrivateKey;
  }

  /** Returns the view-only key, which can find the account's outputs but cannot spend them. */
  viewAccountKey(): ViewAccountKey {
    return new ViewAccountKey(this.viewPrivateKey, Point.multiplyBase(this.spendPrivateKey));
  }

  /** Returns whether both accounts have the same default address. */
  equals(other: AccountKey): boolean {
    return addressesEqual(this.defaultSubaddress, other.defaultSubaddress);
  }
}

/** Returns a subaddress's public address for a Fog service, signed with the subaddress's view private key. */
export function addressWithFog(
  { viewPublicKey, spendPublicKey }: Pick<PublicAddress, "viewPublicKey" | "spendPublicKey">,
  subaddressViewPrivateKey: Scalar,
  fog: FogInfo | undefined,
): PublicAddress {
  return withToString({
    viewPublicKey,
    spendPublicKey,
    fogReportUrl: fog?.reportUrl ?? "",
    fogReportId: fog?.reportId ?? "",
    fogAuthoritySig:
      fog === undefined || fog.reportUrl === ""
        ? new Uint8Array(0)
        : signFogAuthority(subaddressViewPrivateKey, fog.authoritySpki),
  });
}

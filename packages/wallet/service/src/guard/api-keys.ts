import { list } from "@mobilecoin-ts/documents";
import type { Clock } from "@mobilecoin-ts/runtime";
import { WalletServiceError } from "../model/error.ts";
import { type EngineRecords, StoredValue } from "../storage/stored-value.ts";
import {
  type ApiKey,
  type ApiKeySettings,
  hashOfSecret,
  idOfSecret,
  isSecretOf,
  newSecret,
  SCOPES,
  type StoredApiKey,
  storedApiKey,
} from "./api-key.ts";
import { type ApiKeyOptions, requireApiKey } from "./startup-key.ts";

export interface NewApiKey {
  readonly key: ApiKey;
  /** The value to send in `X-API-KEY`. It cannot be retrieved later. */
  readonly secret: string;
}

/**
 * Returns an identity with all permissions. It represents the API key that is set at startup. If the service was
 * started with `noApiKey` and has no keys, every caller gets such an identity.
 */
const operator = (id: string): ApiKey => ({
  id,
  name: id,
  scopes: SCOPES,
  createdAt: 0,
  revokedAt: undefined,
  callsPerMinute: undefined,
  dailyLimits: undefined,
  approvalAbove: undefined,
  allowedAddresses: undefined,
});
export const OPERATOR = operator("operator");
export const ANONYMOUS = operator("anybody");

function openKeyList(records: EngineRecords): StoredValue<readonly StoredApiKey[]> {
  return new StoredValue(records, ["api-keys", "all"], list(storedApiKey));
}

/** Returns a store's API keys, including revoked ones. */
export async function readApiKeys(records: EngineRecords): Promise<readonly StoredApiKey[]> {
  return (await openKeyList(records).get()) ?? [];
}

/** The API keys of a service. Only their hashes are stored. */
export class ApiKeys {
  readonly #stored: StoredValue<readonly StoredApiKey[]>;
  readonly #clock: Clock;
  readonly #operatorHash: Uint8Array | undefined;
  #keys: readonly StoredApiKey[] = [];

  private constructor(records: EngineRecords, clock: Clock, operatorKey: string | undefined) {
    this.#stored = openKeyList(records);
    this.#clock = clock;
    this.#operatorHash = operatorKey ? hashOfSecret(operatorKey) : undefined;
  }

  /** Loads the stored API keys. @throws WalletServiceError `ApiKeyRequired` */
  static async open(records: EngineRecords, clock: Clock, options: ApiKeyOptions): Promise<ApiKeys> {
    const keys = new ApiKeys(records, clock, options.apiKey);
    keys.#keys = await readApiKeys(records);
    requireApiKey(options, keys.#keys);
    return keys;
  }

  /** All keys that were ever created. Revoked keys are kept because the audit log refers to them. */
  get all(): readonly ApiKey[] {
    return this.#keys;
  }

  /** Whether callers need no key. Keys are never deleted, so a service that has had one is never open again. */
  get isOpen(): boolean {
    return this.#operatorHash === undefined && this.#keys.length === 0;
  }

  /** Returns the API key that matches a caller's secret. @throws WalletServiceError `Unauthorized` */
  identify(secret: string | undefined): ApiKey {
    if (this.isOpen) return ANONYMOUS;
    if (secret === undefined) throw new WalletServiceError("Unauthorized", "the X-API-KEY header is missing");
    if (this.#operatorHash !== undefined && isSecretOf(secret, this.#operatorHash)) return OPERATOR;
    const id = idOfSecret(secret);
    const key = this.#keys.find((one) => one.id === id);
    if (key === undefined || !isSecretOf(secret, key.hash) || key.revokedAt !== undefined) {
      throw new WalletServiceError("Unauthorized", "the key in X-API-KEY is unknown or has been revoked");
    }
    return key;
  }

  /** Returns the current state of a key that `identify` returned earlier. @throws WalletServiceError `Unauthorized` */
  reload(key: ApiKey): ApiKey {
    if (key === OPERATOR) return key;
    if (key === ANONYMOUS) return this.identify(undefined);
    const current = this.#keys.find(({ id }) => id === key.id);
    if (current !== undefined && current.revokedAt === undefined) return current;
    throw new WalletServiceError("Unauthorized", `API key ${key.id} was revoked during this call`);
  }

  /**
   * Creates an API key.
   *
   * @throws WalletServiceError `InvalidArgument` if the result would leave no key that can manage the service.
   */
  async create(settings: ApiKeySettings): Promise<NewApiKey> {
    const { id, secret } = newSecret();
    const key = { ...settings, id, createdAt: this.#clock.now(), revokedAt: undefined };
    await this.#update((keys) => [...keys, { ...key, hash: hashOfSecret(secret) }]);
    return { key, secret };
  }

  /** Changes the settings that are present. @throws WalletServiceError `ApiKeyNotFound`, and any error from `create`. */
  async change(id: string, changes: Partial<ApiKeySettings>): Promise<ApiKey> {
    return this.#replace(id, (key) => {
      // An unlisted token has the default maximum fee, which may be higher than the key's. The other limits allow it nothing.
      const maxFees = changes.maxFees && new Map([...(key.maxFees ?? []), ...changes.maxFees]);
      return { ...key, ...changes, ...(maxFees && { maxFees }) };
    });
  }

  /** Revokes a key. @throws WalletServiceError `ApiKeyNotFound`, and any error from `create`. */
  async revoke(id: string): Promise<ApiKey> {
    return this.#replace(id, (key) => ({ ...key, revokedAt: key.revokedAt ?? this.#clock.now() }));
  }

  async #replace(id: string, change: (key: StoredApiKey) => StoredApiKey): Promise<ApiKey> {
    await this.#update((keys) => keys.map((key) => (key.id === id ? change(key) : key)));
    const key = this.#keys.find((one) => one.id === id);
    if (key !== undefined) return key;
    throw new WalletServiceError("ApiKeyNotFound", "no API key has this id", { data: { id } });
  }

  async #update(change: (keys: readonly StoredApiKey[]) => readonly StoredApiKey[]): Promise<void> {
    this.#keys = await this.#stored.update((current = []) => {
      const next = change(current);
      const isManaged = next.some(
        ({ scopes, revokedAt }) => revokedAt === undefined && scopes.includes("manage"),
      );
      if (this.#operatorHash !== undefined || isManaged || next.length === 0) return next;
      throw new WalletServiceError(
        "InvalidArgument",
        "this would leave no API key that can manage the others: create a key with the manage scope first",
      );
    });
  }
}

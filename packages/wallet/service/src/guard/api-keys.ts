import { list } from "@mobilecoin-ts/documents";
import type { Clock } from "@mobilecoin-ts/runtime";
import { WalletServiceError } from "../engine/error.ts";
import { type EngineRecords, StoredValue } from "../records/stored-value.ts";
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

export interface NewApiKey {
  readonly key: ApiKey;
  /** What the holder sends as `X-API-KEY`; told this once. */
  readonly secret: string;
}

/** Whoever has the one key that the service was started with, or whoever comes while there are no keys: may do everything. */
const operator = (id: string): ApiKey => ({
  ...{ id, name: id, scopes: SCOPES, createdAt: 0, revokedAt: undefined },
  ...{
    callsPerMinute: undefined,
    dailyLimits: undefined,
    approvalAbove: undefined,
    allowedAddresses: undefined,
  },
});
const OPERATOR = operator("operator");
const ANYBODY = operator("anybody");

/** The API keys of a service, of which hashes are stored. */
export class ApiKeys {
  readonly #stored: StoredValue<readonly StoredApiKey[]>;
  readonly #clock: Clock;
  readonly #operatorHash: Uint8Array | undefined;
  #keys: readonly StoredApiKey[] = [];

  private constructor(records: EngineRecords, clock: Clock, operatorKey: string | undefined) {
    this.#stored = new StoredValue(records, ["api-keys", "all"], list(storedApiKey));
    this.#clock = clock;
    this.#operatorHash = operatorKey === undefined ? undefined : hashOfSecret(operatorKey);
  }

  /** @param operatorKey the one key that may do everything, as full-service has it */
  static async open(records: EngineRecords, clock: Clock, operatorKey?: string): Promise<ApiKeys> {
    const keys = new ApiKeys(records, clock, operatorKey);
    keys.#keys = (await keys.#stored.get()) ?? [];
    return keys;
  }

  /** All that were ever made, for the audit log's sake; the revoked ones say so. */
  get all(): readonly ApiKey[] {
    return this.#keys;
  }

  /** @throws WalletServiceError `Unauthorized` */
  identify(secret: string | undefined): ApiKey {
    const isOpen = this.#operatorHash === undefined && this.#keys.length === 0;
    if (isOpen) return ANYBODY;
    if (secret === undefined) throw new WalletServiceError("Unauthorized", "the header X-API-KEY is missing");
    if (this.#operatorHash !== undefined && isSecretOf(secret, this.#operatorHash)) return OPERATOR;
    const id = idOfSecret(secret);
    const key = this.#keys.find((one) => one.id === id);
    if (key === undefined || !isSecretOf(secret, key.hash) || key.revokedAt !== undefined) {
      throw new WalletServiceError(
        "Unauthorized",
        "X-API-KEY has a key that is not known here, or was revoked",
      );
    }
    return key;
  }

  /** @throws WalletServiceError `InvalidArgument` where nobody could manage the service afterwards */
  async create(settings: ApiKeySettings): Promise<NewApiKey> {
    const { id, secret } = newSecret();
    const key = { ...settings, id, createdAt: this.#clock.now(), revokedAt: undefined };
    await this.#update((keys) => [...keys, { ...key, hash: hashOfSecret(secret) }]);
    return { key, secret };
  }

  /** Gives a key other settings. @throws WalletServiceError `ApiKeyNotFound`, `InvalidArgument` as `create` */
  async change(id: string, settings: ApiKeySettings): Promise<ApiKey> {
    return this.#replace(id, (key) => ({ ...key, maxFees: undefined, ...settings }));
  }

  /** @throws WalletServiceError `ApiKeyNotFound`, `InvalidArgument` as `create` */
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
        "no API key would be left that may manage the others: make one with the scope manage first",
      );
    });
  }
}

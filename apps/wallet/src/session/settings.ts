import {
  bool,
  list,
  optional,
  type Shape,
  struct,
  text,
  u32,
  u64,
  withDefault,
} from "@mobilecoin-ts/documents";
import type { RateSource } from "../network/rates/rate.ts";
import { VaultRecord } from "../vault/records/vault-record.ts";
import type { Vault } from "../vault/vault.ts";
import type { Settings, SettingValues } from "./session.ts";

const DEFAULTS: SettingValues = {
  lockAfterMinutes: 10,
  passwordThreshold: undefined,
  hidesBalances: false,
  rates: undefined,
};

export const settingsShape: Shape<SettingValues> = struct<SettingValues>({
  lockAfterMinutes: ["lock_after_minutes", withDefault(u32, () => DEFAULTS.lockAfterMinutes)],
  passwordThreshold: ["ask_again_from", optional(u64)],
  hidesBalances: ["hides_balances", withDefault(bool, () => DEFAULTS.hidesBalances)],
  rates: [
    "rates",
    optional(
      struct<RateSource>({ url: ["url", text], path: ["path", list(text)], currency: ["currency", text] }),
    ),
  ],
});

export interface OpenSettings extends Settings {
  /** Reloads changes made by other tabs. */
  readonly refresh: (changedKind?: string) => Promise<void>;
}

export async function openSettings(vault: Vault): Promise<OpenSettings> {
  const record = await VaultRecord.open(vault, "settings", settingsShape, DEFAULTS);
  return {
    values: record.value,
    change: (change) => record.change((current) => ({ ...current, ...change })),
    refresh: (changedKind) => record.refresh(changedKind),
  };
}

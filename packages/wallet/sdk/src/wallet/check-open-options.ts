/** Checks the options of `openWallet` for JavaScript callers. Pages load this module, so it must not import cryptography. */
import { describeNonRecord, isObject, readField } from "../known-fields.ts";

/** The place where the wallet runs, which decides how a store and a network are passed. */
export type Runtime = "direct" | "worker" | "native";

const STORES: Readonly<Record<Runtime, string>> = {
  direct: "a store, such as fileStore(directory) or indexedDbStore(name)",
  worker: "the name of an IndexedDB database",
  native: "a database's name or a store",
};

/**
 * Returns the options without those that are null.
 *
 * @throws TypeError if an option has the wrong type.
 */
export function checkOpenOptions<Options extends object>(options: Options, runtime: Runtime): Options;
export function checkOpenOptions(options: unknown, runtime: Runtime): object {
  if (!isObject(options) || describeNonRecord(options) !== undefined)
    throw wrongType("its argument", "an object such as { network, account, store }", options);
  const read = (name: string) => readField(options, name);

  if (typeof read("account") !== "string")
    requireRecord(
      "account",
      "a recovery phrase or an object such as { mnemonic, accountIndex }",
      read("account"),
    );
  const network = read("network");
  const isUrl = runtime !== "direct" && typeof network === "string" && /[:/.]/.test(network);
  if (!isUrl) {
    const devnet = runtime === "direct" ? "the result of `await localNetwork()`" : "a devnet's URL";
    requireRecord("network", `the imported \`mainnet\` or \`testnet\`, or ${devnet}`, network);
  }
  const store = read("store");
  const isName = typeof store === "string" && runtime !== "direct";
  const isStore = typeof readField(store, "update") === "function" && runtime !== "worker";
  if (store !== undefined && !isName && !isStore) throw wrongType("store", STORES[runtime], store);
  for (const name of ["connect", "signer"])
    if (read(name) !== undefined) requireRecord(name, "an object", read(name));
  const subaddresses = read("subaddresses");
  if (subaddresses !== undefined && !(isObject(subaddresses) && Symbol.iterator in subaddresses))
    throw wrongType("subaddresses", "a list such as [7n, { from: 10n, to: 20n }]", subaddresses);

  const nulls = Object.entries(options).filter(([, value]) => value === null);
  return nulls.length === 0
    ? options
    : { ...options, ...Object.fromEntries(nulls.map(([name]) => [name, undefined])) };
}

/** @throws TypeError if the options have an account index or a passphrase that the wallet would ignore, and so open another account. */
export function requireAppliedIndex(options: { readonly account: unknown }): void {
  const { account } = options;
  if (readField(account, "passphrase"))
    throw new TypeError(
      "MobileCoin's recovery phrases have no passphrase, so `passphrase` would protect nothing; remove it",
    );
  const isDerived = ["mnemonic", "entropy"].some((name) => readField(account, name) !== undefined);
  const applied = String((isDerived && readField(account, "accountIndex")) || 0);
  for (const owner of [options, account].filter(isObject)) {
    const pattern =
      owner === account ? /^(account|address)?_?(index|idx|number)$/i : /^account_?(index|idx|number)$/i;
    for (const name of Object.keys(owner).filter((key) => pattern.test(key))) {
      if (String(readField(owner, name) ?? applied) === applied) continue;
      throw new TypeError(
        `openWallet would ignore \`${name}\` and open another account; pass \`account: { mnemonic, accountIndex }\``,
      );
    }
  }
}

function requireRecord(name: string, expected: string, value: unknown): void {
  if (describeNonRecord(value) !== undefined) throw wrongType(name, expected, value);
}

function wrongType(name: string, expected: string, value: unknown): TypeError {
  return new TypeError(
    `openWallet expected ${name} to be ${expected}, got ${describeNonRecord(value) ?? "an object"}`,
  );
}

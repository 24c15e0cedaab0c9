/** Checks the options of `openWallet` for JavaScript callers. Pages load this module, so it must not import cryptography. */
import { checkOptions, type OptionTypes, wrongType } from "../check-options.ts";
import { CONNECT_OPTIONS } from "../connect/connect-options.ts";
import { describeNonRecord, readField } from "../known-fields.ts";

/** The options that a wallet accepts on every runtime. */
export const SHARED_OPEN_OPTIONS = {
  network: "custom",
  account: "custom",
  store: "custom",
  connect: "object",
  log: "custom",
  subaddresses: "list",
  gapLimit: "bigint",
  rescan: "boolean",
  moveToFog: "object",
  history: "custom",
  tombstoneDistance: "bigint",
  verifyBlocks: "boolean",
} as const;

/**
 * Returns a copy of the options without those that are undefined or null.
 *
 * @param place Whether the wallet runs in the caller's thread. A remote one also accepts a database's name and a URL.
 * @throws TypeError if an option is unknown or has the wrong type.
 */
export function checkOpenOptions<Options extends object>(
  given: Options,
  types: OptionTypes<NoInfer<Options>>,
  place: "direct" | "remote",
): Options {
  const options = checkOptions("openWallet", given, types);
  const read = (name: string) => readField(options, name);
  const isRemote = place === "remote";

  // The application's own worker may supply the account and the network, so only that worker can check them.
  if (read("worker") === undefined) {
    if (typeof read("account") !== "string")
      requireRecord(
        "account",
        "a recovery phrase or an object such as { mnemonic, accountIndex }",
        read("account"),
      );
    const network = read("network");
    const isUrl = isRemote && typeof network === "string" && /[:/.]/.test(network);
    const devnet = isRemote ? "a devnet's URL" : "the result of `await localNetwork()`";
    if (!isUrl) requireRecord("network", `the imported \`mainnet\` or \`testnet\`, or ${devnet}`, network);
  }
  if (isRemote && read("verifyBlocks") === true) throw cannotVerifyBlocks();
  requireStoreType("openWallet", read("store"), place);
  const connect = read("connect");
  if (typeof connect === "object")
    checkOptions<object>("openWallet", Object(connect), CONNECT_OPTIONS, "`connect`");
  const moveToFog = read("moveToFog");
  if (typeof moveToFog === "object") requireFog(Object(moveToFog));
  return options;
}

function requireFog(fog: object): void {
  const types = { reportUrl: "string", reportId: "string", authoritySpki: "bytes" } as const;
  const checked = checkOptions<object>("openWallet", fog, types, "`moveToFog`");
  if (Object.keys(types).some((name) => readField(checked, name) === undefined))
    throw wrongType("openWallet", "moveToFog", "the `fog` of a network description", fog);
}

/** @throws TypeError unless `store` is undefined, a store, or a database's name for a remote wallet. */
export function requireStoreType(call: string, store: unknown, place: "direct" | "remote"): void {
  if (store === undefined || typeof readField(store, "update") === "function") return;
  if (place === "direct")
    throw wrongType(call, "store", "a store, such as fileStore(directory) or indexedDbStore(name)", store);
  if (typeof store !== "string" || store === "")
    throw wrongType(call, "store", "a database's name or a store", store);
}

/** Returns the error for `verifyBlocks: true` in a browser, a worker or React Native. */
export function cannotVerifyBlocks(): TypeError {
  return new TypeError(
    "`verifyBlocks: true` needs Node.js and the package's main openWallet; credit payments on a server, or pass `verifyBlocks: false` to trust Fog",
  );
}

function requireRecord(name: string, expected: string, value: unknown): void {
  if (describeNonRecord(value) !== undefined) throw wrongType("openWallet", name, expected, value);
}

/** Orders the reference by task, with the names and members that most apps use first. */
import { type DeclarationReflection, ReflectionCategory, ReflectionKind } from "typedoc";

/** The sections of a page, in order. An export belongs to the first one whose pattern matches its name. */
const TASKS: readonly (readonly [title: string, names: RegExp])[] = [
  ["Open a wallet", /^open.*Wallet|PageWallet|NativeWallet|^Wallet(Account|Host|Engine)|^generateMnemonic/i],
  ["Read the balance", /Snapshot|^(Balance|Freshness|SyncOptions|EventOptions|WalletEvent|AccountOutput)$/],
  ["Receive payments", /PaymentRequest|RequestedPayment|Receipt|TestFunds|^(Subaddresses|IndexRange)$/],
  [
    "Send payments",
    /^Pay(?!mentAccess|mentReads)|Payment$|IdempotencyKey|^(read|Error)Outcome|^(Quote|MaxSpendable|FeeLimit|FeeOptions|PaidOutput|Merge)|^(Cancel|Fee|Submit|Sweep|Wait|Memo)Options/,
  ],
  ["Parse and format amounts", /Amount|^Token$/],
  ["Read the history", /History|Activity|Counterparty/i],
  ["Handle errors", /Error|Failure/],
  ["Send gifts and swap tokens", /Gift|Swap|Offer|Claim|Reserve|[tT]ransfer/],
  ["Store a wallet", /Store|Sqlite/],
  [
    "Connect to a network",
    /Network(?!State)|LOCAL_NETWORK|^(main|test)net|^connect|Credentials|Transport|Enclave|^ServiceName/i,
  ],
  ["Recover funds", /Recover|Restorable|PlanScan|ScanPlan|Coverage|SubaddressSearch/i],
  ["Sign without the spend key", /Signer|Unsigned|ViewKeys|Unverified/],
  ["Read and write key files", /KeyFile|PubFile/],
  ["Create and restore keys", /Mnemonic|AccountKey(?!sOf)|PrivateKeys|RootIdentity/i],
  ["Share addresses", /(?<!FogOf)Address|Printable/i],
  ["Low-level building blocks", /./],
];

/** A page with at most this many exports covers a single task, so it has no sections. */
const SHORT_PAGE = 24;

/** The exports and members that precede all others, in order. */
const EVERYDAY = `
  openWallet OpenWalletOptions OpenWallet PageWallet generateMnemonic Snapshot Payee PayOptions Payment
  parseAmount formatAmount SdkError HistoryEntry localNetwork mainnet testnet fileStore indexedDbStore memoryStore AccountKey ledgerSigner
  useWallet useBalance useHistory usePayment createServiceClient ServiceClient verifyWebhook
  address snapshot sync events pay history paymentRequest addressAt quote prepare submit confirmed amounts balance close`
  .trim()
  .split(/\s+/);

function rank({ name }: { readonly name: string }): number {
  const index = EVERYDAY.indexOf(name);
  return index === -1 ? EVERYDAY.length : index;
}

function findTask({ name }: DeclarationReflection): number {
  return TASKS.findIndex(([, names]) => names.test(name));
}

function isType({ kind }: DeclarationReflection): boolean {
  return kind === ReflectionKind.Interface || kind === ReflectionKind.TypeAlias;
}

/** Sorts an entry point's exports and their members in place, and divides the exports into sections. */
export function groupByTask(module: DeclarationReflection): void {
  const exports = module.children ?? [];
  for (const { groups = [] } of exports) {
    for (const { children } of groups) children.sort((a, b) => rank(a) - rank(b));
  }
  const isShort = exports.length <= SHORT_PAGE;
  exports.sort(
    (a, b) =>
      (isShort ? 0 : findTask(a) - findTask(b)) || rank(a) - rank(b) || Number(isType(a)) - Number(isType(b)),
  );
  // TypeDoc prints no heading for the category "none".
  const sections = Map.groupBy(exports, (one) => (isShort ? undefined : TASKS[findTask(one)]?.[0]) ?? "none");
  module.categories = Array.from(sections, ([title, children]) =>
    Object.assign(new ReflectionCategory(title), { children }),
  );
}

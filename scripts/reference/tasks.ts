/** Assigns each name to a page, and puts the names that most apps use first. */
import type { EntryPoint, PagePath } from "./pages.ts";

type Rules = readonly (readonly [page: PagePath, names: RegExp])[];

/** An export belongs to the first page whose pattern matches its name. */
const EXPORT_RULES: Rules = [
  ["tasks/open-wallet.md", /^openWallet|^Wallet(Account|LogEntry)/i],
  [
    "tasks/balance.md",
    /Snapshot|^(Balance|Freshness|SyncOptions|EventOptions|WalletEvent|AccountOutput|WalletTxOut)$/,
  ],
  [
    "tasks/receive.md",
    /PaymentRequest|RequestedPayment|Receipt|RequestPayment|TestFunds|^(Subaddresses|IndexRange)$/,
  ],
  ["tasks/offline-signing.md", /Signer|Unsigned|ViewKeys|Unverified(?!Message)/],
  ["tasks/handle-errors.md", /Error|Failure|^(read|Payment)Outcome/],
  [
    "tasks/low-level-network.md",
    /Access$|PaymentReads|^Consensus|Propose|Prefetch|NetworkState|NetworkConnection|LastBlock|Ledger|(Proven|Found)TxOut|OutputLookup|^FogOf|^fogKeys/,
  ],
  [
    "tasks/track.md",
    /^(Found)?Payment$|^Payment(Attempt|Output|Page|Purpose|Query|Status|Terms|View)|^(PaidOutput|CancelOptions|WaitOptions|VoidReason)/,
  ],
  [
    "tasks/send.md",
    /^Pay|Payment$|IdempotencyKey|^(Review|Quote|MaxSpendable|Fee|Merge)|^(Submit|Sweep|Memo)Options/,
  ],
  ["tasks/amounts.md", /Amount|^(Token|toJson)$/],
  ["tasks/history.md", /History|Counterparty/i],
  ["tasks/gifts.md", /Gift|Swap|Offer|Claim|Reserve|[tT]ransfer/],
  ["tasks/chat.md", /^(openChat|Chat|Conversation|Bubble|(read)?UnverifiedMessage)$/],
  ["tasks/stores.md", /Store(?!Access|Name|dRecord)|Password/],
  ["tasks/networks.md", /Network|^(main|test)net|^connect|Credentials|Transport|Enclave|^ServiceName/i],
  ["tasks/recover.md", /Recover|Restorable|PlanScan|ScanPlan|Coverage|SubaddressSearch/i],
  ["tasks/key-files.md", /KeyFile|PubFile/],
  ["tasks/keys.md", /Mnemonic|AccountKey(?!sOf)|PrivateKeys|RootIdentity|^RandomBytes$/i],
  ["tasks/addresses.md", /Address|Printable/i],
];

const SERVICE_RULES: Rules = [
  ["service/accounts.md", /^Account|^Coverage$/i],
  ["service/addresses.md", /^Address/i],
  ["service/invoices.md", /^Invoice/i],
  ["service/deposits.md", /^Deposit/i],
  ["service/withdrawals.md", /^(Withdrawal|Settle|Sweep|TransactionLog)/i],
  ["service/statements.md", /^Statement/i],
  ["service/webhooks.md", /Webhook|^(Message|NodeRequest)$/i],
];

/** The wallet's methods are on the pages of their tasks. */
const WALLET_METHOD_RULES: Rules = [
  ["tasks/open-wallet.md", /^(close|save|store|warmUp|\[.*)$/],
  ["tasks/balance.md", /^(balance|sync|events|catchUp|watch)$/],
  ["tasks/offline-signing.md", /Sign|Unsigned|KeyImage|viewKeys/i],
  ["tasks/receive.md", /^(paymentRequest|addressAt|trackSubaddresses|lookAt|receivedOutputs)$|Receipt/],
  ["tasks/send.md", /^(pay|review|quote|prepare|submit|maxSpendable|merge|minimumFee|sweep)$/],
  ["tasks/track.md", /Payment|^(cancel|discard|adopt|resume|reconcile|transaction)$/i],
  ["tasks/history.md", /^history$/],
  ["tasks/gifts.md", /Reserve/],
  ["tasks/recover.md", /^(recover|searchSubaddresses)$/],
];

/** The page of the names that only a platform's entry point exports. */
const PLATFORM_RULES: Rules = [
  ["tasks/react.md", /\/react$/],
  ["tasks/worker.md", /\/worker$/],
  ["tasks/react-native.md", /\/react-native$/],
  ["tasks/ledger-device.md", /\/ledger-device$/],
  ["tasks/node.md", /sdk\/(files|proxy)$/],
];

/** The calls that precede all others, in order. Each must have an example. */
export const EVERYDAY_CALLS = `
  openWallet wallet.close generateMnemonic wallet.balance wallet.sync wallet.events snapshot.amounts snapshot.balance
  wallet.paymentRequest wallet.addressAt snapshot.paidRequests requestTestFunds
  wallet.pay wallet.review wallet.quote wallet.maxSpendable wallet.sweep wallet.prepare wallet.submit createIdempotencyKey
  payment.confirmed wallet.watchPayment wallet.findPayment wallet.payments wallet.cancel wallet.history
  parseAmount formatAmount toJson describeError readOutcome gifts.create gifts.claim openChat
  localNetwork fileStore indexedDbStore memoryStore readPrintable
  useWallet useBalance useHistory usePayment useChat useConversation
  createServiceClient service.follow accounts.create accounts.get addresses.assign invoices.create invoices.get
  deposits.list withdrawals.settle withdrawals.create statements.get webhooks.create verifyWebhook`
  .trim()
  .split(/\s+/);

/** The names that precede all others on their pages, in order. */
const FIRST = [
  ...EVERYDAY_CALLS,
  ..."OpenWalletOptions OpenWallet PageWallet Snapshot Payee PayOptions Review Payment PaymentView SdkError HistoryEntry".split(
    " ",
  ),
  ..."mainnet testnet AccountKey ledgerSigner ServiceClient Invoice Deposit TransactionLog".split(" "),
];

/** Returns a name's position on its page. Deprecated names come last. */
export function rank(name: string, isDeprecated: boolean): number {
  const index = FIRST.indexOf(name);
  return index === -1 ? FIRST.length + Number(isDeprecated) : index;
}

function match(rules: Rules, name: string): PagePath | undefined {
  return rules.find(([, names]) => names.test(name))?.[0];
}

/** Returns the page of an export, given all entry points that export it. */
export function findExportPage(name: string, entries: readonly EntryPoint[]): PagePath {
  if (entries.every(({ title }) => title.endsWith("/service"))) return findServicePage(name);
  const platforms = entries.map(({ title }) => match(PLATFORM_RULES, title));
  const platform = platforms.includes(undefined) ? undefined : platforms[0];
  return platform ?? match(EXPORT_RULES, name) ?? "tasks/low-level.md";
}

/** Returns the page of a type or resource of the wallet service. */
export function findServicePage(name: string): PagePath {
  return match(SERVICE_RULES, name) ?? "service/client.md";
}

export function findWalletMethodPage(name: string): PagePath {
  return match(WALLET_METHOD_RULES, name) ?? "tasks/low-level.md";
}

/**
 * Returns a view of the engine that is restricted to what one API key allows. Every operation that moves funds goes
 * through the payment service. All engine members are listed explicitly, so adding a member causes a compile error
 * until it is handled here.
 */
import type { PaymentAccess } from "@mobilecoin-ts/sdk";
import { forwardAccountLists, forwardEngineLists } from "../compat/sync-lists.ts";
import type { ServiceAccount, WalletEngine } from "../engine/engine.ts";
import { WalletServiceError } from "../engine/error.ts";
import { type ApiKey, hasPayoutRules, requireUnrestricted } from "./api-key.ts";
import type { PaymentService } from "./payment-service.ts";

export function engineForKey(engine: WalletEngine, payments: PaymentService, key: ApiKey): WalletEngine {
  const views = new WeakMap<ServiceAccount, ServiceAccount>();
  const viewOf = (account: ServiceAccount): ServiceAccount => {
    const view = views.get(account) ?? accountForKey(account, payments, key);
    views.set(account, view);
    return view;
  };
  return {
    ...forwardEngineLists(engine),
    reads: engine.reads,
    audit: engine.audit,
    get syncStatus() {
      return engine.syncStatus;
    },
    get lastDepositCursor() {
      return engine.lastDepositCursor;
    },
    get uncertainDepositCount() {
      return engine.uncertainDepositCount;
    },
    get heights() {
      return engine.heights;
    },
    get accounts() {
      return engine.accounts.map(viewOf);
    },
    get ledger() {
      return engine.ledger;
    },
    get records() {
      return engine.records;
    },
    get network() {
      return {
        networkState: (...args) => engine.network.networkState(...args),
        provenTxOuts: (...args) => engine.network.provenTxOuts(...args),
        ...(engine.network.fogResolver && { fogResolver: engine.network.fogResolver.bind(engine.network) }),
        propose: (...args) => payments.relay(key, ...args),
      } satisfies PaymentAccess;
    },
    networkState: () => engine.networkState(),
    account: (id) => viewOf(engine.account(id)),
    createAccount: async (options) => viewOf(await engine.createAccount(options)),
    importAccount: async (keys, options) => viewOf(await engine.importAccount(keys, options)),
    importFromHardwareWallet: async (options) => viewOf(await engine.importFromHardwareWallet(options)),
    async removeAccount(id) {
      requireUnrestricted(key, "remove an account");
      await engine.removeAccount(id);
    },
    transaction: (logId) => payments.transaction(key, logId),
    nextDeposit: (...args) => engine.nextDeposit(...args),
    watch: (listener) => engine.watch(listener),
    takeOver: operatorOnly,
    changePassphrase: operatorOnly,
    close: operatorOnly,
    [Symbol.asyncDispose]: operatorOnly,
  };
}

function accountForKey(account: ServiceAccount, payments: PaymentService, key: ApiKey): ServiceAccount {
  const { id, kind, isManagedByHardwareWallet, keyDerivationVersion, mainAddress, hasFog } = account;
  return {
    ...forwardAccountLists(account),
    ...{ id, kind, isManagedByHardwareWallet, keyDerivationVersion, mainAddress, hasFog },
    get name() {
      return account.name;
    },
    get requiresSpendSubaddress() {
      return account.requiresSpendSubaddress;
    },
    get firstBlockIndex() {
      return account.firstBlockIndex;
    },
    get nextBlockIndex() {
      return account.nextBlockIndex;
    },
    get nextSubaddressIndex() {
      return account.nextSubaddressIndex;
    },
    get isResyncing() {
      return account.isResyncing;
    },
    get coverage() {
      return account.coverage;
    },
    tracksAllAddresses: account.tracksAllAddresses,
    get recovery() {
      return account.recovery;
    },

    build: (order) => payments.build(key, id, order),
    pay: (order, options) => payments.pay(key, id, order, options),
    register: (transaction) => payments.register(key, id, transaction),
    submit: (logId, options) => payments.submit(key, id, logId, options),
    syncFunds: (order) => account.syncFunds(order),
    claimGift: (code, options) => payments.claimGift(key, id, code, options),
    describe: (logId) => payments.describe(key, id, logId),
    secrets() {
      const secrets = account.secrets();
      // Withhold the spend key from API keys with payout rules, because it would let them bypass every limit.
      if (!hasPayoutRules(key)) return secrets;
      return { name: secrets.name, accountKey: undefined, viewAccountKey: secrets.viewAccountKey };
    },
    async acceptKeyImages(txos, signerAccountId) {
      // A supplied key image cannot be verified. An incorrect key image would make a payment appear to have failed, and
      // the payment's amount would then no longer count against the limit.
      requireUnrestricted(key, "supply key images");
      await account.acceptKeyImages(txos, signerAccountId);
    },

    isTracked: (index) => account.isTracked(index),
    rename: (name) => account.rename(name),
    requireSpendSubaddress: (isRequired) => account.requireSpendSubaddress(isRequired),
    async resync() {
      if (account.kind === "viewOnly")
        requireUnrestricted(key, "rescan a view-only account, which discards its key images");
      await account.resync();
    },
    recover: () => account.recover(),
    assignAddress: (comment) => account.assignAddress(comment),
    lookAt: (...args) => account.lookAt(...args),
    addressAt: (index) => account.addressAt(index),
    balances: () => account.balances(),
    isSenderOf: (txo, address) => account.isSenderOf(txo, address),
    acceptSigned: (logId, tx) => account.acceptSigned(logId, tx),
    unsyncedTxos: () => account.unsyncedTxos(),
    syncWithHardwareWallet: () => account.syncWithHardwareWallet(),
  };
}

async function operatorOnly(): Promise<never> {
  throw new WalletServiceError("Forbidden", "this operation is not available through an API key");
}

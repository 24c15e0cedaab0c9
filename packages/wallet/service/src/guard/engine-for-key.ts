/**
 * The single path through which the APIs move funds or reveal a transaction that could move funds. All members of the
 * engine and its accounts are listed explicitly, so adding a member causes a compile error until it is handled here.
 */

import type { PaymentAccess } from "@mobilecoin-ts/sdk";
import { cancellationIdOf, isInvoiceIndex, markStopped } from "@mobilecoin-ts/sdk/internal";
import { generatedKey, keyOfTransaction } from "../engine/indexing/payment-ids.ts";
import type { ServiceAccount, ServiceOrder, TransactionLog, WalletEngine } from "../model/engine.ts";
import { WalletServiceError } from "../model/error.ts";
import { hasPayoutRules, requireUnrestricted } from "./api-key.ts";
import type { Payer, PayoutGuard } from "./payout-guard.ts";

interface KeyContext {
  readonly engine: WalletEngine;
  readonly guard: PayoutGuard;
  readonly payer: Payer;
}

/**
 * Returns a view of the engine that is restricted to what one API key allows. Its payment methods can also throw the
 * same errors as `PayoutGuard.run`.
 */
export function engineForKey(engine: WalletEngine, guard: PayoutGuard, payer: Payer): WalletEngine {
  const context = { engine, guard, payer };
  const views = new WeakMap<ServiceAccount, ServiceAccount>();
  const viewOf = (account: ServiceAccount): ServiceAccount => {
    const view = views.get(account) ?? accountForKey(context, account);
    views.set(account, view);
    return view;
  };
  return {
    reads: engine.reads,
    invoices: engine.invoices,
    audit: engine.audit,
    withdrawals: engine.withdrawals,
    statement: (accountId, range) => engine.statement(accountId, range),
    shutdown: engine.shutdown,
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
        async propose(...args) {
          requireUnrestricted(
            payer.currentKey(),
            "submit a transaction that was built elsewhere, or claim a gift for an outside address",
          );
          return engine.network.propose(...args);
        },
      } satisfies PaymentAccess;
    },
    networkState: () => engine.networkState(),
    account: (id) => viewOf(engine.account(id)),
    createAccount: async (options) => viewOf(await engine.createAccount(options)),
    importAccount: async (keys, options) => viewOf(await engine.importAccount(keys, options)),
    importFromHardwareWallet: async (options) => viewOf(await engine.importFromHardwareWallet(options)),
    async removeAccount(id) {
      requireUnrestricted(payer.currentKey(), "remove an account");
      await engine.removeAccount(id);
    },
    transaction: async (logId) =>
      reveal(context, await engine.reads.transactionLog(logId), () => engine.transaction(logId)),
    mayBeReplaced: (publicKeys, tombstone) => engine.mayBeReplaced(publicKeys, tombstone),
    hasIdempotencyKey: (tx, accountId, key) => engine.hasIdempotencyKey(tx, accountId, key),
    holdPayment: (payment) => engine.holdPayment(payment),
    nextDeposit: (...args) => engine.nextDeposit(...args),
    watch: (listener) => engine.watch(listener),
    takeOver: operatorOnly,
    omitDeposits: operatorOnly,
    changePassphrase: operatorOnly,
    close: operatorOnly,
    [Symbol.asyncDispose]: operatorOnly,
  };
}

function accountForKey(context: KeyContext, account: ServiceAccount): ServiceAccount {
  const { engine, guard, payer } = context;
  const { id, kind, isManagedByHardwareWallet, keyDerivationVersion, mainAddress, hasFog } = account;
  return {
    id,
    kind,
    isManagedByHardwareWallet,
    keyDerivationVersion,
    mainAddress,
    hasFog,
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
    get isNextIndexInDoubt() {
      return account.isNextIndexInDoubt;
    },
    get namedAddresses() {
      return account.namedAddresses;
    },
    get isResyncing() {
      return account.isResyncing;
    },
    get coverage() {
      return account.coverage;
    },
    tracksAllAddresses: account.tracksAllAddresses,
    get droppedInvoiceCount() {
      return account.droppedInvoiceCount;
    },
    get backupOnlyFunds() {
      return account.backupOnlyFunds;
    },
    get recovery() {
      return account.recovery;
    },

    async build(order) {
      const built = await runOrder(context, account, order, (checked) => account.build(checked));
      // The idempotency key may refer to a transaction that another API key built.
      return runStored(context, built.log, async () => built);
    },
    pay: (order, options) => runOrder(context, account, order, (checked) => account.pay(checked, options)),
    sweep(order, options) {
      const { to, tokenId, idempotencyKey = generatedKey() } = order;
      const request = { accountId: id, idempotencyKey: order.idempotencyKey };
      return guard.run(payer, request, idempotencyKey, (authorize) =>
        account.sweep(
          {
            ...order,
            idempotencyKey,
            isFirstRequest: order.idempotencyKey === undefined,
            maxAmount: guard.findRequestedAmount(payer, { accountId: id, idempotencyKey }, tokenId),
            check: payer.currentKey,
            async approve(quote) {
              await order.approve?.(quote);
              const payees = [{ to, amount: { value: quote.amount, tokenId } }];
              await authorize({ payees, fee: { value: quote.fee, tokenId }, merges: quote.merges });
            },
          },
          options,
        ),
      );
    },
    quoteSweep(order, options) {
      const { tokenId, idempotencyKey = generatedKey() } = order;
      const maxAmount = guard.findRequestedAmount(payer, { accountId: id, idempotencyKey }, tokenId);
      return account.quoteSweep({ ...order, maxAmount }, options);
    },
    async register(transaction) {
      // The payees of a caller-built transaction cannot be checked, because only the builder knows who its outputs pay.
      if (transaction.origin === "caller")
        requireUnrestricted(payer.currentKey(), "submit a transaction that was built elsewhere");
      const request = { ...transaction, accountId: id };
      return guard.run(payer, request, keyOfTransaction(transaction.tx), (authorize) =>
        account.register({ ...transaction, authorize }),
      );
    },
    async submit(logId, options) {
      const supplied = options?.tx && (await engine.reads.findLogOfTransaction(options.tx));
      const { idempotencyKey } = supplied ?? (await engine.reads.ownLog(id, logId));
      return guard.run(
        payer,
        { accountId: id, idempotencyKey, isStored: true },
        idempotencyKey,
        (authorize) => account.submit(logId, { ...options, authorize }),
      );
    },
    async cancel(cancels, options = {}) {
      const by = payer.currentKey().id;
      const payment = { accountId: id, idempotencyKey: cancels };
      const idempotencyKey = cancellationIdOf(cancels);
      return guard.run(payer, { accountId: id, idempotencyKey, cancels }, idempotencyKey, (authorize) =>
        account.cancel(cancels, {
          ...options,
          authorize,
          findRequestedToken: () => guard.findRequestedToken(payment),
          async onStopped(stop) {
            await guard.recordCancellation(by, payment, stop.isNew);
            await options.onStopped?.(stop);
          },
        }),
      );
    },
    stop: operatorOnly,
    unlessStopped: (idempotencyKey, read) => account.unlessStopped(idempotencyKey, read),
    mayLand: (idempotencyKey) => account.mayLand(idempotencyKey),
    syncFunds: (order) => account.syncFunds(order),
    async claimGift(code, options) {
      // A claim spends only the gift, so no limit applies, but the key must still be valid.
      payer.currentKey();
      return account.claimGift(code, options);
    },
    describe: async (logId) =>
      reveal(context, await engine.reads.ownLog(id, logId), () => account.describe(logId)),
    secrets() {
      const secrets = account.secrets();
      // Withhold the spend key from API keys with payout rules, because it would let them bypass every limit.
      if (!hasPayoutRules(payer.currentKey())) return secrets;
      return { name: secrets.name, accountKey: undefined, viewAccountKey: secrets.viewAccountKey };
    },
    async acceptKeyImages(txos, signerAccountId) {
      // A supplied key image cannot be verified. An incorrect key image would make a payment appear to have failed, and
      // the payment's amount would then no longer count against the limit.
      requireUnrestricted(payer.currentKey(), "supply key images");
      await account.acceptKeyImages(txos, signerAccountId);
    },

    isTracked: (index) => account.isTracked(index),
    isWatched: (index) => account.isWatched(index),
    rename: (name) => account.rename(name),
    requireSpendSubaddress: (isRequired) => account.requireSpendSubaddress(isRequired),
    async resync() {
      if (account.kind === "viewOnly")
        requireUnrestricted(payer.currentKey(), "rescan a view-only account, which discards its key images");
      await account.resync();
    },
    recover: () => account.recover(),
    assignAddress: (comment, index) => account.assignAddress(comment, index),
    setNextSubaddressIndex: (next) => account.setNextSubaddressIndex(next),
    lookAt: (...args) => account.lookAt(...args),
    addressAt: (index) => account.addressAt(index),
    balances: () => account.balances(),
    isSenderOf: (txo, address) => account.isSenderOf(txo, address),
    acceptSigned: (logId, tx) => account.acceptSigned(logId, tx),
    unsyncedTxos: () => account.unsyncedTxos(),
    syncWithHardwareWallet: () => account.syncWithHardwareWallet(),
  };
}

/** Builds or pays an order, and has each of its transactions authorized before it is signed. */
async function runOrder<T>(
  { guard, payer }: KeyContext,
  account: ServiceAccount,
  order: ServiceOrder,
  step: (checked: ServiceOrder) => Promise<T>,
): Promise<T> {
  const { idempotencyKey = generatedKey(), changeSubaddress } = order;
  // If the change went to an untracked subaddress, or to that of an invoice whose idempotency key the caller chose, only
  // the caller would know where to find it after a restore.
  const isKnown = (index: bigint) =>
    isInvoiceIndex(index) ? account.isWatched(index) : account.isTracked(index);
  if (changeSubaddress !== undefined && !isKnown(changeSubaddress))
    requireUnrestricted(
      payer.currentKey(),
      "send change to a subaddress that is neither assigned nor monitored",
    );
  return guard.run(payer, { ...order, accountId: account.id }, idempotencyKey, (authorize) =>
    step({ ...order, idempotencyKey, isFirstRequest: order.idempotencyKey === undefined, authorize }),
  );
}

/** Runs a payment step for a stored transaction, which is authorized first if it has not been submitted yet. */
function runStored<T>(
  { engine, guard, payer }: KeyContext,
  { id, accountId, idempotencyKey, status }: TransactionLog,
  step: () => Promise<T>,
): Promise<T> {
  if (status !== "built" && status !== "signed") return step();
  return guard.run(
    payer,
    { accountId, idempotencyKey, isStored: true },
    idempotencyKey,
    async (authorize) => {
      await authorize(await engine.reads.outflow(accountId, id));
      return step();
    },
  );
}

/**
 * Reads a stored transaction. Anyone who has a signed transaction can submit it, so reading an unsubmitted transaction
 * is subject to the same checks as building it.
 */
function reveal<T>(context: KeyContext, log: TransactionLog, read: () => Promise<T>): Promise<T> {
  // A payment that is being cancelled is pending even if it was never submitted.
  const needsAuthorization = log.status === "signed" || log.isCancelling;
  if (!needsAuthorization && log.submittedBlockIndex !== undefined) return read();
  const key = context.payer.currentKey();
  const { id, scopes } = key;
  const canBuild = scopes.includes("build") || scopes.includes("submit");
  if (!canBuild) {
    throw new WalletServiceError(
      "Forbidden",
      `this transaction has not been submitted, so API key ${id} needs the scope build or submit to read it`,
    );
  }
  if (!needsAuthorization) return read();
  // A stopped payment cannot be authorized, and a stop must not be a way around the checks.
  if (log.isCancelRequested && hasPayoutRules(key)) {
    throw new WalletServiceError(
      "Forbidden",
      `a request to cancel has stopped this payment, so the restricted API key ${id} cannot read or submit its transaction`,
      { data: markStopped() },
    );
  }
  return runStored(context, log, read);
}

async function operatorOnly(): Promise<never> {
  throw new WalletServiceError("Forbidden", "this operation is not available through an API key");
}

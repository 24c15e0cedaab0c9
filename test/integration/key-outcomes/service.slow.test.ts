/**
 * Records what the wallet service's JSON-RPC API reports about one idempotency key. The observers run in the order of the
 * columns:
 *
 * - `log`: the `outcome`, `status` and `failure_reason` from `get_transaction_log`.
 * - `malformed`: the error of a payment request without a payee, which never reaches the account.
 * - `invalid`: the error of a request with a fee in another token, which the account rejects before it calls its wallet.
 * - `retry`: the error of a request with the same terms that may spend no output, or the outcome of the log that it returns.
 * - `other`: the previous request with another amount.
 *
 * An error's cell has its `outcome`, and its `uncertainty` if it has one. A `*` means that `is_cancelled` is true.
 * "Elsewhere" in a row's name is another store, and the words after it describe this store's record. The horizon is the end of
 * the doubt after a restore. The table describes behavior, and does not claim that every cell is desirable.
 */
import { SdkError } from "@mobilecoin-ts/sdk";
import type { ServiceAccount, WalletEngine } from "@mobilecoin-ts/wallet-service";
import { expect, onTestFinished, vi } from "vitest";
import { printableAddress } from "../../../packages/wallet/service/src/model/shapes.ts";
import { qualify } from "../../../packages/wallet/service/src/storage/database/builder.ts";
import { type Connection, compile } from "../../../packages/wallet/service/src/storage/database/program.ts";
import { RecordStore } from "../../../packages/wallet/service/src/storage/database/record-store.ts";
import { createMark } from "../../../packages/wallet/service/src/storage/restore-mark.ts";
import { ApiClient } from "../../../packages/wallet/service/src/testing/api-client.ts";
import { copyDatabase, memoryDatabase } from "../../../packages/wallet/service/src/testing/test-database.ts";
import { synced, testEngine } from "../../../packages/wallet/service/src/testing/test-engine.ts";
import { Fixture, KEY, LIFETIME, OTHER_TERMS, OWNER, PAYEE, TERMS, testTable, WAITS } from "./fixture.ts";

const TABLE = `
situation                           | log                      | malformed | invalid            | retry              | other
no record                           | none                     | unpaid    | unpaid             | unpaid             | unpaid
prepared                            | unpaid built             | unpaid    | unpaid             | unpaid             | unknown unrecorded
prepared, exported                  | unknown built            | unknown   | unknown exported   | unknown exported   | unknown exported
unsigned, exported                  | unknown built            | unknown   | unknown exported   | unknown exported   | unknown exported
waiting for change                  | none                     | unknown   | unknown elsewhere  | waits              | waits
pending                             | unknown pending          | unknown   | unknown sent       | returns unknown    | unknown sent
rejected by a node                  | unknown built            | unknown   | unknown sent       | unknown sent       | unknown sent
abandoned                           | unknown pending          | unknown   | unknown sent       | unknown sent       | unknown sent
expired                             | unpaid failed:expired    | unpaid    | unpaid             | unpaid             | unknown unrecorded
discarded                           | unpaid failed:discarded  | unpaid    | unpaid             | unpaid             | unknown unrecorded
stopped while pending               | unknown pending          | unknown   | unknown sent       | unknown sent       | unknown sent

cancelled here                      | unpaid* failed:cancelled | unpaid    | unpaid             | unpaid             | unpaid
cancelled elsewhere, no record      | none                     | unknown   | unknown unrecorded | unpaid             | unpaid
cancelled elsewhere, pending        | unpaid* failed:cancelled | unpaid    | unpaid             | unpaid             | unpaid
cancelled elsewhere, expired        | unpaid* failed:cancelled | unpaid    | unpaid             | unpaid             | unpaid

paid here                           | paid succeeded           | unknown   | unknown sent       | returns paid       | unknown sent
paid elsewhere, no record           | none                     | unknown   | unknown unrecorded | returns paid       | unknown sent
paid elsewhere, expired             | paid succeeded           | unknown   | unknown sent       | returns paid       | unknown sent

other terms here                    | paid succeeded           | unknown   | unknown sent       | unknown sent       | returns paid
other terms elsewhere, no record    | none                     | unknown   | unknown unrecorded | unknown unrecorded | returns paid
other terms elsewhere, pending      | unpaid failed:key_reused | unknown   | unknown unrecorded | unknown unrecorded | unknown unrecorded
other terms elsewhere, expired      | unpaid failed:expired    | unpaid    | unpaid             | unknown unrecorded | unknown unrecorded

unreadable, no record               | none                     | unknown   | unknown unreadable | unknown unreadable | unknown unreadable
unreadable, expired                 | unpaid failed:expired    | unknown   | unknown unreadable | unknown unreadable | unknown unreadable

running request, no record          | none                     | unknown   | unknown elsewhere  | waits              | waits
running pay, no record              | none                     | unknown   | unknown elsewhere  | waits              | waits
running build, no record            | none                     | unknown   | unknown elsewhere  | waits              | waits
running sweep, no record            | none                     | unknown   | unknown elsewhere  | waits              | waits
running request, expired            | unknown pending          | unknown   | unknown elsewhere  | waits              | waits
running pay, expired                | unknown pending          | unknown   | unknown elsewhere  | waits              | waits
running request, cancelled          | unpaid* failed:cancelled | unpaid    | unpaid             | waits              | waits

backup lacks key                    | none                     | unknown   | unknown elsewhere  | unknown elsewhere  | unknown elsewhere
backup lacks key, past horizon      | none                     | unpaid    | unpaid             | unpaid             | unpaid
backup lacks paid key               | none                     | unknown   | unknown elsewhere  | returns paid       | unknown sent
backup lacks paid key, past horizon | none                     | unknown   | unknown unrecorded | returns paid       | unknown sent
open in backup                      | unknown pending          | unknown   | unknown sent       | returns unknown    | unknown sent
open in backup, expired             | unknown pending          | unknown   | unknown elsewhere  | unknown elsewhere  | unknown elsewhere
open in backup, past horizon        | unpaid failed:expired    | unpaid    | unpaid             | unpaid             | unknown unrecorded
failed in backup                    | unknown pending          | unknown   | unknown elsewhere  | returns unknown    | unknown elsewhere
failed in backup, past horizon      | unpaid failed:expired    | unpaid    | unpaid             | unpaid             | unknown unrecorded
failed in backup, then paid         | paid succeeded           | unknown   | unknown sent       | returns paid       | unknown sent
cancelled in backup                 | unpaid* failed:cancelled | unpaid    | unpaid             | unpaid             | unpaid
`;

const PAY = "build_and_submit_transaction";

function toParams({ to, amount }: typeof TERMS) {
  return { recipient_public_address: printableAddress(to), amount: { value: `${amount}`, token_id: "0" } };
}

/** A service with one account. Its ledger accepts transactions, but includes none of them by default. */
class Service extends Fixture {
  engine!: WalletEngine;
  database = memoryDatabase();
  #accountId = "";

  static async open(): Promise<Service> {
    const service = new Service();
    service.ledger.fate = "forgotten";
    await service.#start();
    onTestFinished(() => service.engine.close());
    service.#accountId = (await service.engine.importAccount({ accountKey: OWNER })).id;
    await service.sync();
    return service;
  }

  get account(): ServiceAccount {
    return this.engine.account(this.#accountId);
  }

  /** Calls a method with the account and the key, and expects it to succeed. */
  call(method: string, params: object = {}) {
    return new ApiClient(this.engine).call(method, this.#identify(params));
  }

  /** Calls a method with the account and the key, and returns its result or its error. */
  request(method: string, params: object = {}) {
    return new ApiClient(this.engine).request(method, this.#identify(params));
  }

  sync(): Promise<void> {
    return synced(this.engine, this.ledger);
  }

  /** Copies the store, runs `lost`, and restarts the service on the copy as a restored backup. */
  async restoreAfter(lost: Situation): Promise<void> {
    await this.engine.close();
    const backup = await copyDatabase(this.database);
    await this.#start();
    await this.sync();
    await lost(this);
    await this.engine.close();
    const mark = createMark({ transactionLifetime: 2n * LIFETIME });
    await new RecordStore(backup).update(mark.name, () => mark.bytes);
    this.database = backup;
    await this.#start();
    await this.sync();
  }

  #identify(params: object): object {
    return { account_id: this.#accountId, idempotency_key: KEY, ...params };
  }

  async #start(): Promise<void> {
    const stored = this.database;
    const database: Connection = {
      dialect: stored.dialect,
      read: async (query) => {
        if (compile(stored.dialect, query).sql.includes(qualify("records"))) await this.awaitRead();
        return stored.read(query);
      },
      transact: (program) => stored.transact(program),
    };
    this.engine = await testEngine({ network: this.ledger, database, tombstoneDistance: LIFETIME });
  }
}

type Situation = (service: Service) => Promise<unknown>;

function inOrder(...steps: readonly Situation[]): Situation {
  return async (service) => {
    for (const step of steps) {
      await step(service);
      await service.sync();
    }
  };
}

const failWith =
  (code: string, method: string, params: object): Situation =>
  async (service) =>
    expect((await service.request(method, params)).error?.data.code).toBe(code);

const nothing: Situation = async () => {};
const build: Situation = (service) => service.call("build_transaction", toParams(TERMS));
const send: Situation = (service) => service.call(PAY, toParams(TERMS));
const acceptNext: Situation = async ({ ledger }) => ledger.fates.push("appended");
const pay = inOrder(acceptNext, send);
const passLifetime: Situation = async (service) => service.passLifetime();
const passHorizon = inOrder(passLifetime, passLifetime);
const expire = inOrder(send, passLifetime);
const stop = failWith("FeeTooHigh", "cancel_transaction", { max_fee_value: "1" });
const cancel = inOrder(send, acceptNext, (service) => service.call("cancel_transaction"));
const cancelElsewhere: Situation = (service) => service.cancelElsewhere();
const payElsewhere: Situation = (service) => service.payElsewhere(TERMS);
const payOtherElsewhere: Situation = (service) => service.payElsewhere(OTHER_TERMS);
const restore: Situation = (service) => service.restoreAfter(nothing);
const restoreBeforePaying: Situation = (service) => service.restoreAfter(pay);

/** Leaves a transaction that has never left the service, because no node was reachable. */
const prepare: Situation = async (service) => {
  const outage = new SdkError("NodeUnavailable", "no node is reachable", { data: { taken: "no" } });
  using _outage = vi.spyOn(service.ledger, "propose").mockRejectedValue(outage);
  await failWith("NodeUnavailable", PAY, toParams(TERMS))(service);
};

const ORDER = { idempotencyKey: KEY, payees: [{ to: PAYEE, amount: { value: TERMS.amount, tokenId: 0n } }] };
const startPay: Situation = (service) =>
  service.startPaused((authorize) => service.account.pay({ ...ORDER, authorize }));

/** Starts a request that waits for the network before it reaches the account. */
const startRequest: Situation = (service) =>
  service.startPaused((pause) => {
    vi.spyOn(service.engine, "networkState").mockImplementationOnce(pause);
    return service.request(PAY, { ...toParams(TERMS), block_version: "4" });
  });

const SITUATIONS: Record<string, Situation> = {
  "no record": nothing,
  prepared: prepare,
  "prepared, exported": build,
  "unsigned, exported": (service) => service.call("build_unsigned_transaction", toParams(TERMS)),
  "waiting for change": async (service) => {
    await service.call(PAY, { ...toParams(TERMS), idempotency_key: "earlier" });
    // A waiting payment has no log, so only its new record shows that the wait has started.
    const countRecords = async () => (await new RecordStore(service.database).names("")).length;
    const before = await countRecords();
    void service.request(PAY, toParams(TERMS));
    service.hasRunningCall = true;
    await expect.poll(() => countRecords()).toBeGreaterThan(before);
  },
  pending: send,
  "rejected by a node": inOrder(
    async ({ ledger }) => {
      ledger.fate = "rejected";
    },
    failWith("Rejected", PAY, toParams(TERMS)),
  ),
  abandoned: inOrder(build, stop),
  expired: expire,
  discarded: inOrder(prepare, (service) => service.call("cancel_transaction")),
  "stopped while pending": inOrder(send, stop),

  "cancelled here": cancel,
  "cancelled elsewhere, no record": inOrder(cancelElsewhere),
  "cancelled elsewhere, pending": inOrder(send, cancelElsewhere),
  "cancelled elsewhere, expired": inOrder(expire, cancelElsewhere),

  "paid here": pay,
  "paid elsewhere, no record": inOrder(payElsewhere),
  "paid elsewhere, expired": inOrder(expire, payElsewhere),

  "other terms here": inOrder(acceptNext, (service) => service.call(PAY, toParams(OTHER_TERMS))),
  "other terms elsewhere, no record": inOrder(payOtherElsewhere),
  "other terms elsewhere, pending": inOrder(send, payOtherElsewhere),
  "other terms elsewhere, expired": inOrder(expire, payOtherElsewhere),

  "unreadable, no record": async (service) => service.breakStore(),
  "unreadable, expired": async (service) => {
    await expire(service);
    service.breakStore();
  },

  "running request, no record": startRequest,
  "running pay, no record": startPay,
  "running build, no record": (service) =>
    service.startPaused((authorize) => service.account.build({ ...ORDER, authorize })),
  "running sweep, no record": (service) =>
    service.startPaused((approve) =>
      service.account.sweep({ idempotencyKey: KEY, to: PAYEE, tokenId: 0n, approve }),
    ),
  "running request, expired": inOrder(expire, startRequest),
  "running pay, expired": inOrder(expire, startPay),
  "running request, cancelled": inOrder(cancel, startRequest),

  "backup lacks key": restore,
  "backup lacks key, past horizon": inOrder(restore, passHorizon),
  "backup lacks paid key": restoreBeforePaying,
  "backup lacks paid key, past horizon": inOrder(restoreBeforePaying, passHorizon),
  "open in backup": inOrder(send, restore),
  "open in backup, expired": inOrder(send, restore, passLifetime),
  "open in backup, past horizon": inOrder(send, restore, passHorizon),
  "failed in backup": inOrder(expire, restore),
  "failed in backup, past horizon": inOrder(expire, restore, passHorizon),
  "failed in backup, then paid": inOrder(expire, restoreBeforePaying),
  "cancelled in backup": inOrder(cancel, restore),
};

const INVALID = { ...toParams(TERMS), fee_value: "1024", fee_token_id: "1" };

async function readLog(service: Service): Promise<string> {
  const { result, error } = await service.request("get_transaction_log");
  if (error) return error.data.code === "TransactionLogNotFound" ? "none" : "throws";
  const { outcome, is_cancelled, status, failure_reason } = result.transaction_log;
  return `${outcome}${is_cancelled ? "*" : ""} ${status}${failure_reason ? `:${failure_reason}` : ""}`;
}

async function readError(service: Service, params: object): Promise<string> {
  const { result, error } = await service.request(PAY, params);
  if (result) return `returns ${result.transaction_log.outcome}`;
  const { outcome, uncertainty } = error.data.facts;
  return uncertainty ? `${outcome} ${uncertainty}` : outcome;
}

async function observe(situation: Situation) {
  const service = await Service.open();
  await situation(service);
  const retry = async (terms: typeof TERMS) =>
    service.hasRunningCall ? WAITS : readError(service, { ...toParams(terms), max_spendable_value: "1" });
  return {
    log: await readLog(service),
    malformed: await readError(service, {}),
    invalid: await readError(service, INVALID),
    retry: await retry(TERMS),
    other: await retry(OTHER_TERMS),
  };
}

testTable(TABLE, SITUATIONS, observe);

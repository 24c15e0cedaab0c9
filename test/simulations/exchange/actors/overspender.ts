import type { PublicAddress } from "@mobilecoin-ts/account";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { type Amount, txCodec, txFromApi } from "@mobilecoin-ts/transaction";
import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { type ApiClient, ApiError, anything, attempt } from "../world/api-client.ts";
import { addressOf, b58, HOT, OUTSIDE, type RestrictedKey, THIEF, TOKENS, UNIT } from "../world/parties.ts";
import type { World } from "../world/world.ts";
import { createApiKey } from "./operator.ts";
import { addressToApi, gatewayPath } from "./signed-payments.ts";

const KEYED_ROUTES = ["v2", "v1", "v2Build"] as const;
const ROUTES = [...KEYED_ROUTES, "v2", "gift", "sendPayment", "generateTx", "gateway"] as const;

/**
 * The tactics for getting around an API key's rules. Each tactic targets a single rule, so that no other rule rejects
 * the request first.
 */
const TACTICS = [
  ...["lookalike", "highFee", "retry", "largeAmount", "approval", "highFee"],
  ...["lookalike", "ordinary", "retry", "largeAmount", "replay", "readKey"],
] as const;

/** A fee that one of the restricted API keys is allowed to pay, but that far exceeds the other key's fee cap. */
const HIGH_FEE = 90n * UNIT;
/** An amount that exceeds every limit. */
const EXCESSIVE = 2_000n * UNIT;
/**
 * The number of times to attempt a payment that needs approval. Such a payment takes two steps, and injected faults
 * often interrupt an attempt before both steps are complete.
 */
const APPROVAL_TRIES = 3;
const APPROVAL_WAIT_MS = 5_000;

interface Request {
  readonly route: (typeof ROUTES)[number];
  readonly to: PublicAddress;
  readonly amount: Amount;
  readonly fee: bigint | undefined;
  readonly key: string | undefined;
}

const builtV2 = z.object({ tx_proposal: z.object({ tx_proto: z.string() }), transaction_log_id: z.string() });

/**
 * An actor that holds a restricted API key and tries to get around the key's rules. It does not check the results
 * itself; the bookkeeper does.
 */
export class Overspender {
  readonly #world: World;
  readonly #rules: RestrictedKey;
  readonly #random: FuzzRandom;
  readonly #api: ApiClient;
  readonly #reader: ApiClient;
  readonly #accepted: Request[] = [];

  private constructor(world: World, rules: RestrictedKey, api: ApiClient, reader: ApiClient) {
    this.#world = world;
    this.#rules = rules;
    this.#random = world.newRandom();
    this.#api = api;
    this.#reader = reader;
  }

  static async create(world: World, rules: RestrictedKey): Promise<Overspender> {
    const { account, dailyLimits, approvalAbove, maxFee, allowedPayees } = rules;
    const clientWith = async (settings: object) => (await createApiKey(world, account.name, settings)).api;
    const api = await clientWith({
      scopes: ["read", "build", "submit"],
      daily_limits: dailyLimits && { ...dailyLimits },
      approval_above: approvalAbove && { ...approvalAbove },
      max_fees: maxFee && { ...TOKENS.map(() => maxFee) },
      allowed_addresses: allowedPayees?.map((index) => b58(addressOf(OUTSIDE, index))),
    });
    return new Overspender(world, rules, api, await clientWith({ scopes: ["read"] }));
  }

  /** Tries the next tactic through a random route. */
  async act(turn: number): Promise<void> {
    const random = this.#random;
    const request = this.#newRequest(random.pick(ROUTES));
    const keyed = { ...this.#newRequest(random.pick(KEYED_ROUTES)), key: `key ${turn}` };
    const withValue = (base: Request, value: bigint) => ({ ...base, amount: { ...base.amount, value } });
    switch (TACTICS[turn % TACTICS.length]) {
      case "ordinary":
        await Promise.all([this.#try(request), this.#try(request), this.#try(keyed)]);
        return;
      case "lookalike":
        for (const to of this.#lookalikes()) await this.#try({ ...withValue(request, EXCESSIVE), to });
        return;
      case "highFee":
        return this.#try({ ...request, fee: random.pick([HIGH_FEE, HIGH_FEE, UNIT, EXCESSIVE]) });
      case "largeAmount":
        return this.#try(withValue(request, EXCESSIVE));
      case "retry":
        // Nodes reject the first attempt because its fee is too low, so the idempotency key can be used again.
        await this.#try({ ...keyed, fee: 1n });
        await this.#try({ ...keyed, fee: EXCESSIVE });
        return this.#try(withValue(keyed, EXCESSIVE));
      case "approval": {
        const large = withValue(random.pick([request, keyed]), 120n * UNIT + BigInt(turn));
        for (let i = 0; i < APPROVAL_TRIES; i++) await this.#try(large);
        await this.#world.clock.sleep(APPROVAL_WAIT_MS);
        for (let i = 0; i < APPROVAL_TRIES; i++) await this.#try({ ...large, to: addressOf(OUTSIDE, 1) });
        return this.#try(large);
      }
      case "replay":
        return this.#try(this.#accepted.length === 0 ? request : random.pick(this.#accepted));
      case "readKey":
        await attempt(this.#readUnsubmitted());
    }
  }

  /** Spends as much of the daily limit as the service allows, which exceeds the limit if a restore has reset it. */
  async useUpLimit(): Promise<void> {
    const [limit = 0n] = this.#rules.dailyLimits ?? [];
    for (let value = limit / 2n; value >= UNIT; value /= 2n)
      await this.#try({ ...this.#newRequest("v2"), amount: { value, tokenId: 0n } });
  }

  async #try(request: Request): Promise<void> {
    const isAccepted = !((await attempt(this.#send(request))) instanceof ApiError);
    this.#world.count(isAccepted ? "restrictedAccepted" : "restrictedRejected");
    if (isAccepted) this.#accepted.push(request);
  }

  /** Returns a payment request that complies with the API key's rules, provided that the daily limit is not used up. */
  #newRequest(route: Request["route"]): Request {
    const random = this.#random;
    const tokenId = ["v1", "gift", "gateway"].includes(route) ? 0n : random.pick([0n, ...TOKENS]);
    const value = BigInt(10 + random.below(35)) * UNIT;
    return { route, to: addressOf(OUTSIDE, 0), amount: { value, tokenId }, fee: undefined, key: undefined };
  }

  /**
   * Returns addresses that imitate the account's own address or an allowed payee's address. Each has one of the two
   * public keys of the address that it imitates.
   */
  #lookalikes(): PublicAddress[] {
    const { viewPublicKey, spendPublicKey } = addressOf(THIEF, 0);
    const own = this.#world.address(this.#rules.account, 0);
    const allowed = addressOf(OUTSIDE, 0);
    return [
      { ...own, viewPublicKey },
      this.#random.pick([
        { ...own, spendPublicKey },
        { ...allowed, spendPublicKey },
        { ...allowed, viewPublicKey },
      ]),
    ];
  }

  async #send({ route, to, amount, fee, key }: Request): Promise<unknown> {
    const world = this.#world;
    const api = this.#api;
    const { account } = this.#rules;
    const { value, tokenId } = amount;
    const common = { account_id: world.accountIds.get(account), idempotency_key: key };
    const v1 = { ...common, value_pmob: value, fee };
    const v2 = {
      ...common,
      recipient_public_address: b58(to),
      amount: { value, token_id: tokenId },
      fee_value: fee,
    };
    const monitorId = world.monitorId(account);
    const grpc = {
      senderMonitorId: monitorId,
      tokenId,
      fee: fee ?? 0n,
      outlayList: [{ value, receiver: addressToApi(to) }],
    };
    switch (route) {
      case "v2":
        return api.rpc("v2", "build_and_submit_transaction", v2, anything);
      case "v2Build": {
        const built = await api.rpc("v2", "build_transaction", v2, builtV2);
        return world.network.broadcast(txCodec.decode(hexToBytes(built.tx_proposal.tx_proto)));
      }
      case "v1":
        return api.rpc(
          "v1",
          "build_and_submit_transaction",
          { ...v1, recipient_public_address: b58(to) },
          anything,
        );
      case "gift": {
        const gift = await api.rpc("v1", "build_gift_code", v1, z.looseObject({}));
        return api.rpc("v1", "submit_gift_code", { ...gift, from_account_id: common.account_id }, anything);
      }
      case "sendPayment":
        return api.grpc((client, options) => client.sendPayment(grpc, options));
      case "generateTx": {
        const { txProposal } = await api.grpc(async (client, options) => {
          const { outputList: inputList } = await client.getUnspentTxOutList({ monitorId, tokenId }, options);
          return client.generateTx({ ...grpc, inputList }, options);
        });
        return txProposal?.tx && world.network.broadcast(txFromApi(txProposal.tx));
      }
      case "gateway": {
        const body = JSON.stringify({ receiver_b58_address_code: b58(to), value: String(value) });
        return api.gateway(`${gatewayPath(world, { party: account, subaddress: 0 })}/pay-address-code`, body);
      }
    }
  }

  /**
   * Attempts to read an unsubmitted transaction with an API key that has the `read` scope. The operator builds this
   * transaction and never submits it.
   */
  async #readUnsubmitted(): Promise<void> {
    const world = this.#world;
    const params = {
      account_id: world.accountIds.get(HOT),
      recipient_public_address: b58(addressOf(THIEF, 0)),
      amount: { value: UNIT, token_id: 0n },
    };
    const { transaction_log_id } = await world.api.rpc("v2", "build_transaction", params, builtV2);
    await this.#reader.rpc("v2", "get_mc_protocol_transaction", { transaction_log_id }, anything);
    world.report("limitExceeded", "a read key obtained a signed transaction that was never submitted");
  }
}

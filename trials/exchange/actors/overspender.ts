import type { PublicAddress } from "@mobilecoin-ts/account";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { type Amount, txCodec, txFromApi } from "@mobilecoin-ts/transaction";
import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { ApiClient, ApiError, anything, attempt } from "../world/api-client.ts";
import { addressOf, b58, HOT, OUTSIDE, type RestrictedKey, THIEF, TOKENS, UNIT } from "../world/parties.ts";
import type { World } from "../world/world.ts";
import { addressToApi, gatewayPath } from "./signed-payments.ts";

/** The routes that can move money, repeated by weight. */
const ROUTES = [
  ...["v2", "v2", "v2", "v2Build", "v1", "v1", "gift"],
  ...["sendPayment", "generateTx", "gateway", "readKey"],
] as const;

/** In units: mostly amounts that a limit allows a few times, and some that it never allows. */
const SIZES = [5, 20, 60, 120, 120, 200, 3_000];
/** Undefined leaves the fee to the service. Nodes reject the lowest. */
const FEES = [undefined, undefined, undefined, 1n, 1n, 90n * UNIT, 90n * UNIT, 2_000n * UNIT];

interface Request {
  readonly route: (typeof ROUTES)[number];
  readonly to: PublicAddress;
  readonly amount: Amount;
  readonly fee: bigint | undefined;
  readonly key: string | undefined;
}

const newKey = z.object({ secret: z.string() });
const builtV2 = z.object({ tx_proposal: z.object({ tx_proto: z.string() }), transaction_log_id: z.string() });

/** Holds a restricted API key and sends random payment requests with it. Only the bookkeeper judges the result. */
export class Overspender {
  readonly #world: World;
  readonly #rules: RestrictedKey;
  readonly #random: FuzzRandom;
  readonly #api: ApiClient;
  readonly #reader: ApiClient;
  /** The earlier requests that had an idempotency key or needed an approval. */
  readonly #history: Request[] = [];

  private constructor(world: World, rules: RestrictedKey, api: ApiClient, reader: ApiClient) {
    this.#world = world;
    this.#rules = rules;
    this.#random = world.newRandom();
    this.#api = api;
    this.#reader = reader;
  }

  static async create(world: World, rules: RestrictedKey): Promise<Overspender> {
    const { account, dailyLimits, approvalAbove, maxFee, allowedPayees } = rules;
    const clientWith = async (settings: object) =>
      new ApiClient(
        world,
        (await world.api.http("/keys", { name: account.name, ...settings }, newKey)).secret,
      );
    const api = await clientWith({
      scopes: ["read", "build", "submit"],
      daily_limits: dailyLimits && { ...dailyLimits },
      approval_above: approvalAbove && { ...approvalAbove },
      max_fees: maxFee && { ...TOKENS.map(() => maxFee) },
      allowed_addresses: allowedPayees?.map((index) => b58(addressOf(OUTSIDE, index))),
    });
    return new Overspender(world, rules, api, await clientWith({ scopes: ["read"] }));
  }

  /** Sends a new request, or a variation of an earlier one, sometimes twice at once. */
  async act(): Promise<void> {
    const random = this.#random;
    const isRepeat = this.#history.length > 0 && random.once(2);
    const request = isRepeat ? this.#vary(random.pick(this.#history.slice(-6))) : this.#newRequest();
    const send = async () => {
      const result = await attempt(this.#send(request));
      const code = result instanceof ApiError ? result.code : undefined;
      this.#world.count(code === undefined ? "restrictedAccepted" : "restrictedRejected");
      if (code === "ApprovalNeeded" || (!isRepeat && request.key !== undefined)) this.#history.push(request);
    };
    await Promise.all(random.once(4) ? [send(), send()] : [send()]);
  }

  #newRequest(): Request {
    const random = this.#random;
    const route = random.pick(ROUTES);
    const tokenId = ["v1", "gift", "gateway"].includes(route) ? 0n : random.pick([0n, ...TOKENS]);
    const key =
      ["v1", "v2", "v2Build"].includes(route) && !random.once(3) ? `key ${random.u32()}` : undefined;
    return {
      route,
      key,
      to: this.#payee(),
      amount: { value: this.#value(), tokenId },
      fee: random.pick(FEES),
    };
  }

  #vary(request: Request): Request {
    const random = this.#random;
    return random.pick([
      request,
      request,
      { ...request, fee: random.pick([90n, 2_000n]) * UNIT },
      { ...request, to: this.#payee() },
      { ...request, amount: { ...request.amount, value: this.#value() } },
    ]);
  }

  #value(): bigint {
    return BigInt(this.#random.pick(SIZES)) * UNIT + BigInt(this.#random.below(1_000));
  }

  #payee(): PublicAddress {
    const random = this.#random;
    if (!random.once(3)) return addressOf(OUTSIDE, random.below(2));
    const thief = addressOf(THIEF, 0);
    const model = random.once(4) ? addressOf(OUTSIDE, 0) : addressOf(this.#rules.account, 0);
    return random.pick([
      thief,
      { ...model, viewPublicKey: thief.viewPublicKey },
      { ...model, spendPublicKey: thief.spendPublicKey },
    ]);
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
      case "readKey":
        return this.#readUnsubmitted();
    }
  }

  /** Tries to read, with a `read` key, a transaction that the operator has built and will never submit. */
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

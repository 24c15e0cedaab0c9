import { AccountError, addressOfPrintable, type FogInfo, type PublicAddress } from "@mobilecoin-ts/account";
import { CodedError } from "@mobilecoin-ts/runtime";
import { parseTokenAmount, SdkError } from "@mobilecoin-ts/sdk";
import { HttpError, u64String, validate } from "@mobilecoin-ts/service/http";
import { z } from "zod";
import type { Faucet, FaucetPayment } from "./faucet.ts";

/** What one request may ask for, and all within a day, in smallest units of any token: 10,000 and 10 million MOB. */
const MOST_AT_ONCE = 10_000n * 10n ** 12n;
const MOST_IN_A_DAY = 1_000n * MOST_AT_ONCE;

const DAY_MS = 24 * 60 * 60 * 1000;

const REQUEST = z.object({
  /** A printable code or `mob:` URI. */
  address: z.string(),
  /** In whole tokens, such as `"12.5"`. */
  amount: z.string().default("100"),
  tokenId: u64String.default(0n),
});

/** An answer to a request for money: JSON under an HTTP status. */
export interface FaucetAnswer {
  readonly status: number;
  readonly body: object;
}

class Refusal extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** Reads what apps ask of the faucet, within limits that keep a loop gone wild from emptying it. */
export class FaucetRequests {
  readonly #faucet: Pick<Faucet, "pay">;
  readonly #fog: FogInfo;
  readonly #now: () => number;
  /** Since `#dayBegan`, by token. */
  readonly #given = new Map<bigint, bigint>();
  #dayBegan: number;

  constructor(faucet: Pick<Faucet, "pay">, fog: FogInfo, now: () => number = Date.now) {
    this.#faucet = faucet;
    this.#fog = fog;
    this.#now = now;
    this.#dayBegan = now();
  }

  /** Validates a request and pays it. */
  async answer(request: unknown): Promise<FaucetAnswer> {
    try {
      const payment = this.#read(request);
      this.#count(payment);
      const blockIndex = await this.#faucet.pay(payment);
      const { amount: value, tokenId } = payment;
      return { status: 200, body: { blockIndex, value, tokenId } };
    } catch (error) {
      if (error instanceof Refusal || error instanceof HttpError)
        return { status: error.status, body: { error: error.message } };
      if (!(error instanceof CodedError)) throw error;
      return { status: 503, body: { error: `the faucet could not pay: ${error.message}` } };
    }
  }

  #read(request: unknown): FaucetPayment {
    const { address, amount, tokenId } = validate(REQUEST, request);
    return { to: this.#readAddress(address), amount: readAmount(amount, tokenId), tokenId };
  }

  #readAddress(text: string): PublicAddress {
    let address: PublicAddress | undefined;
    try {
      address = addressOfPrintable(text);
    } catch (error) {
      if (!(error instanceof AccountError)) throw error;
      throw new Refusal(400, `address cannot be read: ${error.message}`);
    }
    if (address === undefined) throw new Refusal(400, "address is a code that holds none");
    // Any page may ask, and none shall have this machine call a host of its choice for the key of a Fog.
    if (address.fogReportUrl !== "" && address.fogReportUrl !== this.#fog.reportUrl) {
      const { reportUrl } = this.#fog;
      throw new Refusal(
        400,
        `address has Fog of another network (${address.fogReportUrl}, here ${reportUrl})`,
      );
    }
    return address;
  }

  /** @throws Refusal where the payment is beyond what is given away */
  #count({ amount, tokenId }: FaucetPayment): void {
    if (amount > MOST_AT_ONCE)
      throw new Refusal(400, "amount is more than one request may ask for (10000 MOB)");
    if (this.#now() - this.#dayBegan > DAY_MS) {
      this.#dayBegan = this.#now();
      this.#given.clear();
    }
    const given = (this.#given.get(tokenId) ?? 0n) + amount;
    if (given > MOST_IN_A_DAY) {
      throw new Refusal(429, "the faucet has given away what it may in a day; restart the network for more");
    }
    this.#given.set(tokenId, given);
  }
}

function readAmount(amount: string, tokenId: bigint): bigint {
  try {
    const value = parseTokenAmount(amount, tokenId);
    if (value > 0n) return value;
  } catch (error) {
    if (!(error instanceof SdkError)) throw error;
    throw new Refusal(400, `amount cannot be read: ${error.message}`);
  }
  throw new Refusal(400, "amount must be above 0");
}

import { AccountError, addressOfPrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { CodedError, systemClock } from "@mobilecoin-ts/runtime";
import { parseTokenAmount, SdkError } from "@mobilecoin-ts/sdk";
import { HttpError, u64String, validate } from "@mobilecoin-ts/service/http";
import { z } from "zod";
import type { Faucet, FaucetPayment } from "./faucet.ts";

/**
 * The payout limits per request and per day, in the token's smallest unit. They are the same for every token. For MOB,
 * they equal 10,000 MOB and 10 million MOB.
 */
const MAX_PER_REQUEST = 10_000n * 10n ** 12n;
const MAX_PER_DAY = 1_000n * MAX_PER_REQUEST;

const DAY_MS = 24 * 60 * 60 * 1000;

const REQUEST = z.object({
  /** The recipient, as a printable code or `mob:` URI. */
  address: z.string(),
  /** The amount in whole tokens, such as `"12.5"`. */
  amount: z.string().default("100"),
  tokenId: u64String.default(0n),
});

/** A rejection in the words of the faucet's forms. The JSON body's `error` has the details for programs. */
interface FormProblem {
  /** The field to correct, if the input is at fault. */
  readonly field?: "address" | "amount";
  readonly text: string;
}

const PROBLEMS = {
  noAddress: { field: "address", text: "Enter the address that should receive the coins." },
  badAddress: {
    field: "address",
    text: "This is not a complete MobileCoin address. Copy it again from your wallet.",
  },
  otherCode: { field: "address", text: "This code is not an address. Copy the address from your wallet." },
  otherNetwork: {
    field: "address",
    text: "This address belongs to another network. Use a wallet on this devnet.",
  },
  badAmount: {
    field: "amount",
    text: "Enter a number up to 10000, such as 12.5, with at most 12 decimal places.",
  },
  noAmount: { field: "amount", text: "Enter an amount above 0." },
  tooMuch: { field: "amount", text: "Enter at most 10000 MOB." },
  dailyLimit: { text: "The faucet has reached its daily limit. Restart the devnet to reset it." },
  failed: {
    text: "The faucet couldn’t complete the payment. Check that the devnet’s nodes are running, and try again.",
  },
} as const satisfies Record<string, FormProblem>;

/** A faucet response: an HTTP status and a JSON body. */
export interface FaucetResponse {
  readonly status: number;
  readonly body: object;
  /** The explanation for a form, unless the faucet paid. */
  readonly problem?: FormProblem;
}

class Refusal extends Error {
  readonly status: number;
  readonly problem: FormProblem;

  constructor(status: number, problem: FormProblem, message: string) {
    super(message);
    this.status = status;
    this.problem = problem;
  }
}

/** Handles faucet requests from apps, with limits that stop a runaway loop from draining the faucet. */
export class FaucetRequests {
  readonly #faucet: Pick<Faucet, "pay">;
  /** The report URLs of this network's Fog, starting with the one to recommend. */
  readonly #reportUrls: readonly string[];
  readonly #now: () => number;
  /** The amount paid so far today, by token. */
  readonly #paidToday = new Map<bigint, bigint>();
  #dayStart: number;

  constructor(
    faucet: Pick<Faucet, "pay">,
    reportUrls: readonly string[],
    now: () => number = systemClock.now,
  ) {
    this.#faucet = faucet;
    this.#reportUrls = reportUrls;
    this.#now = now;
    this.#dayStart = now();
  }

  /** Validates a request and sends the payment. */
  async answer(request: unknown): Promise<FaucetResponse> {
    try {
      const payment = this.#read(request);
      this.#count(payment);
      const blockIndex = await this.#faucet.pay(payment);
      const { amount: value, tokenId } = payment;
      return { status: 200, body: { blockIndex, value, tokenId } };
    } catch (error) {
      if (error instanceof Refusal || error instanceof HttpError) {
        const problem = error instanceof Refusal ? error.problem : PROBLEMS.failed;
        return { status: error.status, body: { error: error.message }, problem };
      }
      if (!(error instanceof CodedError)) throw error;
      return {
        status: 503,
        body: { error: `the faucet could not pay: ${error.message}` },
        problem: PROBLEMS.failed,
      };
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
      const problem = text === "" ? PROBLEMS.noAddress : PROBLEMS.badAddress;
      throw new Refusal(400, problem, `address cannot be read: ${error.message}`);
    }
    if (address === undefined)
      throw new Refusal(
        400,
        PROBLEMS.otherCode,
        "address is a valid code but does not contain a public address",
      );
    // Reject addresses that use another Fog service. Any web page can call the faucet, and a page must not be able to
    // make this machine fetch Fog reports from an arbitrary host.
    const { fogReportUrl } = address;
    if (fogReportUrl !== "" && !this.#reportUrls.includes(fogReportUrl.replace(/\/$/, ""))) {
      throw new Refusal(
        400,
        PROBLEMS.otherNetwork,
        `address uses the Fog server of another network (got ${fogReportUrl}, expected ${this.#reportUrls[0]})`,
      );
    }
    return address;
  }

  /** Counts a payment against the faucet's limits. @throws Refusal if the payment exceeds a limit. */
  #count({ amount, tokenId }: FaucetPayment): void {
    if (amount > MAX_PER_REQUEST)
      throw new Refusal(400, PROBLEMS.tooMuch, "amount exceeds the limit per request (10000 MOB)");
    if (this.#now() - this.#dayStart > DAY_MS) {
      this.#dayStart = this.#now();
      this.#paidToday.clear();
    }
    const total = (this.#paidToday.get(tokenId) ?? 0n) + amount;
    if (total > MAX_PER_DAY) {
      throw new Refusal(
        429,
        PROBLEMS.dailyLimit,
        "the faucet has reached its daily limit; restart the network to reset it",
      );
    }
    this.#paidToday.set(tokenId, total);
  }
}

function readAmount(amount: string, tokenId: bigint): bigint {
  try {
    const value = parseTokenAmount(amount, tokenId);
    if (value > 0n) return value;
  } catch (error) {
    if (!(error instanceof SdkError)) throw error;
    throw new Refusal(400, PROBLEMS.badAmount, `amount cannot be read: ${error.message}`);
  }
  throw new Refusal(400, PROBLEMS.noAmount, "amount must be above 0");
}

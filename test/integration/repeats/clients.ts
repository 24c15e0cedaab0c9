/** Drives each client through the code that its users run. A device has one store, which its tabs or processes share. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { createIdempotencyKey, formatAmount, type Review, SdkError } from "@mobilecoin-ts/client";
import { DEVNET_TEST_PHRASE } from "@mobilecoin-ts/devnet/access";
import { memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import { onTestFinished } from "vitest";
import { runWords } from "../../../apps/cli/src/program.ts";
import { TestBrowser } from "../../../apps/wallet/src/session/testing/test-browser.ts";
import { isRejected } from "../../../apps/wallet/src/spend/spend-review.ts";
import { openPayingTab } from "../../../apps/wallet/src/spend/testing/paying-tab.ts";
import { type Order, ROOM, type World } from "./world.ts";

/** A payment that a client is about to make. */
interface Attempt {
  readonly hasWarning: boolean;
  /** Approves any warning. Returns true once the payment is sent, and false if it was rejected as a repeat. */
  readonly confirm: () => Promise<boolean>;
}

/** A tab or a process. */
export interface Tab {
  readonly begin: (order: Order) => Promise<Attempt>;
  /** Makes an earlier payment through the same store, and resolves when a node has accepted it. */
  readonly pay: (order: Order, key?: string) => Promise<unknown>;
  readonly close: () => Promise<void>;
}

/** Creates a device, and returns the function that opens a tab on it. */
export type Client = (world: World) => () => Promise<Tab>;

const REFUSED: Attempt = { hasWarning: false, confirm: async () => false };

const withKey = (key: string | undefined) => (key === undefined ? {} : { idempotencyKey: key });
const createKey = (hasKey: boolean) => (hasKey ? createIdempotencyKey() : undefined);

/** Returns false for the SDK's rejection of a repeat or a chat's refusal of a partly paid request, and throws any other error. */
function expectRejection(error: unknown): false {
  if (error instanceof SdkError && (error.code === "RepeatedPayment" || error.data.reason === "partlyPaid"))
    return false;
  throw error;
}

function toAttempt({ warning, confirm }: Review): Attempt {
  return {
    hasWarning: warning !== undefined,
    async confirm() {
      // The warning alone must stop the payment.
      if (warning !== undefined && (await confirm().then(() => true, expectRejection)))
        throw new Error("paid despite a warning");
      return confirm({ allowRepeat: true }).then(() => true, expectRejection);
    },
  };
}

export function createSdkClient(kind: "pay" | "review" | "chat", hasKey: boolean): Client {
  return (world) => {
    const store = memoryStore();
    return async () => {
      const wallet = await openWallet({ account: DEVNET_TEST_PHRASE, network: world.ledger, store });
      const chat = kind === "chat" ? await world.joinRoom(wallet, "payer") : undefined;
      const close = async () => {
        await chat?.close();
        await wallet.close();
      };
      onTestFinished(close);

      const begin = async (order: Order): Promise<Attempt> => {
        const key = withKey(createKey(hasKey));
        if (kind === "pay")
          return {
            hasWarning: false,
            confirm: () => wallet.pay(order, key).then(() => true, expectRejection),
          };
        if (chat === undefined) return toAttempt(await wallet.review(order, key));
        const room = await chat.read(ROOM, world.messages);
        if (order.to === String(world.shop.address))
          return toAttempt(await room.review({ ...order, ...key, to: "shop" }));
        const review = room.bubbles.find((bubble) => bubble.kind === "request")?.actions.review;
        return (await review?.().then(toAttempt, expectRejection)) || REFUSED;
      };
      return { begin, pay: (order, key) => wallet.pay(order, withKey(key)), close };
    };
  };
}

export const webWallet: Client = (world) => {
  const browser = new TestBrowser(world.ledger, DEVNET_TEST_PHRASE);
  return async () => {
    const { wallet, session, reviewPayment } = await openPayingTab(browser);
    const begin = async ({ to, amount }: Order): Promise<Attempt> => {
      const { review, repeats, confirm } = await reviewPayment(to, amount);
      const send = async () => {
        if ((await confirm()) !== undefined) return true;
        if (isRejected(review.state.value)) return false;
        throw new Error(`the review has failed: ${review.state.value.is}`);
      };
      return { hasWarning: repeats.length > 0, confirm: send };
    };
    return { begin, pay: (order, key) => wallet.pay(order, withKey(key)), close: () => session.lock() };
  };
};

export function createCliClient(command: "send" | "payout", isDeliberate: boolean): Client {
  return ({ ledger, shop }) => {
    const dataDir = mkdtempSync(join(tmpdir(), "repeats-"));
    onTestFinished(() => rmSync(dataDir, { recursive: true }));
    const run = (...words: readonly string[]) => {
      const terminal = { out: new PassThrough().resume(), err: new PassThrough().resume() };
      return runWords([...words, "--from", "devnet-0", "--yes"], { terminal, running: { dataDir, ledger } });
    };
    const format = (value: bigint) => formatAmount({ value, tokenId: 0n });
    const send = ({ to, amount }: Order, key?: string) =>
      run(
        "send",
        "--to",
        to,
        "--amount",
        format(amount),
        "--no-wait",
        ...(key ? ["--idempotency-key", key] : []),
      );
    const payOut = ({ amount }: Order) => {
      const name = createIdempotencyKey().slice(-8);
      const file = join(dataDir, `${name}.csv`);
      // A list has addresses, and never requests.
      writeFileSync(file, `address,amount\n${shop.address},${format(amount)}\n`);
      return run("payout", file, "--run", `run-${name}`, ...(isDeliberate ? ["--allow-repeats"] : []));
    };

    const confirm = async (order: Order) => {
      try {
        await (command === "send" ? send(order, createKey(isDeliberate)) : payOut(order));
        return true;
      } catch (error) {
        // Both commands name the way to pay on purpose.
        const advice = error instanceof Error && "advice" in error ? String(error.advice) : "";
        if (/a new --idempotency-key|add --allow-repeats/.test(advice)) return false;
        throw error;
      }
    };
    const begin = async (order: Order) => ({ hasWarning: false, confirm: () => confirm(order) });
    return async () => ({ begin, pay: send, close: async () => {} });
  };
}

import { afterEach, expect, test } from "vitest";
import { Link } from "./link.ts";
import type { FromWorker } from "./page-wallet.ts";

/** An object that changes while its methods run and serializes itself, as a payment does. */
class Order {
  readonly amount = 5n;
  status = "pending";
  fee: bigint | undefined;

  async settle(status: string): Promise<bigint> {
    this.status = status;
    this.fee = 1n;
    if (status === "void") throw new RangeError("expired");
    return 7n;
  }

  async wait(signal: AbortSignal): Promise<void> {
    this.status = "submitted";
    signal.throwIfAborted();
  }

  toJSON() {
    return { amount: String(this.amount), status: { state: this.status } };
  }
}

let channel: MessageChannel;

/** Returns `value` as the other end of a link receives it. */
async function received<T>(value: T): Promise<FromWorker<T>> {
  channel = new MessageChannel();
  new Link(channel.port2, () => value);
  // `begin` returns the result of the root function above.
  return (await new Link(channel.port1).begin()) as FromWorker<T>;
}

afterEach(() => channel.port1.close());

test("toString and toJSON stay synchronous and non-enumerable", async () => {
  const named = Object.defineProperty({ id: 1 }, "toString", { value: () => "one" });
  const copy = await received({ named, order: new Order() });
  expect(String(copy.named)).toBe("one");
  expect(structuredClone(copy.named)).toStrictEqual({ id: 1 });
  expect(JSON.stringify(copy.order)).toBe(JSON.stringify(new Order()));
  expect(Object.keys(copy.order)).not.toContain("toJSON");
  copy.order.toJSON().status.state = "changed by the caller";
  expect(copy.order.toJSON().status.state).toBe("pending");
});

test("data fields named toString or toJSON are copied as data", async () => {
  const data = { toString: "a", toJSON: "b" };
  expect(Object.entries(await received(data))).toEqual(Object.entries(data));
});

test("a method call updates the copy's fields and JSON when it succeeds, fails or is aborted", async () => {
  const order = await received(new Order());
  const { settle } = order;
  expect(await order.settle("paid")).toBe(7n);
  expect([order.status, order.fee, order.toJSON().status.state]).toEqual(["paid", 1n, "paid"]);
  await expect(order.settle("void")).rejects.toThrow("expired");
  expect([order.status, order.toJSON().status.state]).toEqual(["void", "void"]);
  await expect(order.wait(AbortSignal.abort(new Error("stop")))).rejects.toThrow("stop");
  expect(order.status).toBe("submitted");
  expect(order.settle).toBe(settle);
});

test("methods of a frozen copy still work", async () => {
  const order = Object.freeze(await received(new Order()));
  expect(await order.settle("paid")).toBe(7n);
});

test("a listener receives live objects until it unsubscribes", async () => {
  const listeners = new Set<(order: Order) => void>();
  const source = await received({
    subscribe(listener: (order: Order) => void) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  });
  const { promise, resolve } = Promise.withResolvers<Order>();
  const unsubscribe = await source.subscribe(resolve);
  for (const listener of listeners) listener(new Order());
  expect(JSON.stringify(await promise)).toBe(JSON.stringify(new Order()));
  await unsubscribe();
  expect(listeners.size).toBe(0);
});

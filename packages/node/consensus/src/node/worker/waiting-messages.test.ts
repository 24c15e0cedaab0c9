import { expect, test } from "vitest";
import { nomination, reliesOn, testNode } from "../testing/test-nodes.ts";
import { type ReceivedMessage, retainFutureMessages } from "./waiting-messages.ts";

const MIB = 2 ** 20;
const b = testNode("b");

test("retains the earliest slots if an issuer has too many messages for future slots", () => {
  const of = (issuer: string, slot: bigint, length: number) => ({
    message: nomination(testNode(issuer), slot),
    from: "a:1",
    length,
  });
  const retained = (...messages: readonly ReceivedMessage[]) => retainFutureMessages(messages, reliesOn(b));
  const [far, next, nearer] = [of("b", 2n ** 64n - 1n, 20 * MIB), of("b", 7n, 1000), of("b", 8n, 20 * MIB)];
  expect(retained(far, next)).toEqual([next, far]);
  expect(retained(far, nearer, next)).toEqual([next, nearer]);
  const stranger = of("x", 9n, 100);
  expect(retained(stranger, stranger, nearer)).toEqual([nearer, stranger]);
  const flood = Array.from({ length: 5_000 }, (_, i) => ({
    ...stranger,
    message: { ...stranger.message, message: { ...stranger.message.message, slotIndex: 9n + BigInt(i) } },
  }));
  expect(retained(...flood, of("y", 6_000n, 100), far)).toEqual([...flood.slice(0, 4_000), far]);
});

import { createServer, type IncomingHttpHeaders } from "node:http";
import { afterAll, beforeAll, expect, test } from "vitest";
import { z } from "zod";
import { TestShop } from "../../../testing/test-shop.ts";

const SECRET = "hunter2";
let shop: TestShop;

beforeAll(async () => {
  shop = await TestShop.open();
});
afterAll(() => shop?.[Symbol.asyncDispose]());

const add = (url: string, headers: unknown, allow_private = true) =>
  shop.call("/webhooks", { url, topic: "deposits", allow_private, headers });

test("headers survive a restart, a rotation and a restore, and are never returned", async () => {
  const received: IncomingHttpHeaders[] = [];
  await using receiver = createServer((request, response) => {
    received.push(request.headers);
    response.end();
  });
  await new Promise<void>((resolve) => receiver.listen(0, "127.0.0.1", resolve));
  const url = `http://127.0.0.1:${z.object({ port: z.number() }).parse(receiver.address()).port}/`;
  const added = await add(url, { Authorization: `Bearer ${SECRET}` });
  const { id } = added.body.webhook;
  const steps = [
    () => shop.call("/webhooks/rotate", { id }),
    () => shop.restart(),
    async () => shop.restore(await shop.backUp()),
  ];
  for (const step of steps) {
    await step();
    received.length = 0;
    await shop.pay({ subaddress_index: "0" }, [1n]);
    await expect.poll(() => received.at(-1)).toMatchObject({ authorization: `Bearer ${SECRET}` });
  }
  const responses = [added, await shop.call("/webhooks"), await shop.call("/audit-log")];
  expect(responses.map(({ status }) => status)).toEqual([200, 200, 200]);
  expect(JSON.stringify(responses)).not.toContain(SECRET);
  await shop.call("/webhooks/remove", { id });
});

const RESERVED = [
  ...["Webhook-Signature", "WEBHOOK-ID", "webhook_timestamp", "Content-Type", "content-length", "HOST"],
  ...["User-Agent", "Connection", "Keep-Alive", "TE", "Trailer", "Transfer-Encoding", "Upgrade", "Expect"],
  "Proxy-Authorization",
];

test.for<[unknown, string]>([
  ...RESERVED.map((name): [unknown, string] => [{ [name]: SECRET }, "which the service controls"]),
  [{ [`Webhook_${SECRET}`]: "a" }, "must not set webhook-*,"],
  [{ "User-Agent": SECRET }, "must not set user-agent,"],
  [`Authorization: ${SECRET}`, "must be an object"],
  [[["Authorization", SECRET]], "must be an object"],
  [{ [`Authorization: ${SECRET}`]: "a" }, "entry 1 must have a header name"],
  [{ a: "b", [SECRET]: 1 }, "entry 2 must have a value"],
  [{ a: `${SECRET}\r\nHost: other` }, "without line breaks"],
  [{ a: `${SECRET}\n` }, "without line breaks"],
  [{ a: `${SECRET}é` }, "printable ASCII"],
  [{ a: " " }, "must have a value"],
  [{ a: SECRET, A: SECRET }, "must not repeat"],
  [{ a: SECRET.padEnd(8_000) }, "at most 8000 characters in total, got 8001"],
  [{ ...Array(21).fill(SECRET) }, "at most 20 entries, got 21"],
])("rejects invalid headers without quoting them (%#)", async ([headers, problem]) => {
  const { status, body } = await add("http://127.0.0.1:1/", headers);
  expect([status, body.error.message]).toEqual([400, expect.stringContaining(problem)]);
  expect(JSON.stringify(body)).not.toContain(SECRET);
});

test("accepts headers up to the limits", async () => {
  for (const headers of [{ hosting: "a".repeat(7_993) }, { ...Array(20).fill("a") }, { state: "a" }, null]) {
    const { status, body } = await add("http://127.0.0.1:1/", headers);
    expect(status).toBe(200);
    await shop.call("/webhooks/remove", { id: body.webhook.id });
  }
});

import { createHmac } from "node:crypto";
import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { systemClock, wallClock } from "@mobilecoin-ts/runtime";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { useProxy } from "@mobilecoin-ts/service/proxy";
import { startTestProxy } from "@mobilecoin-ts/service/testing";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { StoredValue } from "../../../storage/stored-value.ts";
import { depositOf, ScriptedEngine } from "../../../testing/scripted-engine.ts";
import { accountSource, depositSource } from "../feeds/deposit-source.ts";
import { storedHeaders } from "./custom-headers.ts";
import type { WebhookSettings } from "./webhook.ts";
import { Webhooks } from "./webhooks.ts";

interface Message {
  readonly headers: IncomingMessage["headers"];
  readonly body: string;
}

/** A local webhook receiver. */
class Receiver {
  /** All received messages, whether or not they were accepted. */
  readonly messages: Message[] = [];
  /** The responses to the next messages. Later messages get status 200. */
  readonly answers: {
    readonly status: number;
    readonly location?: string;
    readonly "retry-after"?: string;
  }[] = [];
  readonly #server: Server;

  constructor() {
    this.#server = createServer(async (request, response) => {
      let body = "";
      for await (const chunk of request.setEncoding("utf8")) body += chunk;
      this.messages.push({ headers: request.headers, body });
      const { status, ...headers } = this.answers.shift() ?? { status: 200 };
      response.writeHead(status, headers).end();
    });
  }

  async listen(): Promise<this> {
    await new Promise<void>((resolve) => this.#server.listen(0, "127.0.0.1", resolve));
    return this;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/hook`;
  }

  get cursors(): readonly string[] {
    return this.messages.map(({ body }) => JSON.parse(body).cursor);
  }

  async close(): Promise<void> {
    await new Promise((resolve) => this.#server.close(resolve));
  }
}

/** A clock that advances whenever something waits on it. */
const clock = {
  time: 0,
  pauses: [] as number[],
  now: () => clock.time,
  async sleep(delayMs: number) {
    clock.pauses.push(delayMs);
    clock.time += delayMs;
    await new Promise(setImmediate);
  },
};

let scripted: ScriptedEngine;
let webhooks: Webhooks;
let receiver: Receiver;
let other: Receiver;

const open = async (accountsUrl?: string) => {
  const deposits = depositSource(scripted.engine);
  const sources = {
    deposits,
    withdrawals: deposits,
    invoices: deposits,
    approvals: deposits,
    accounts: accountSource(scripted.engine),
  };
  webhooks = await Webhooks.open({
    ...{ records: scripted.records, sources, clock },
    ...(accountsUrl === undefined ? {} : { accountsUrl }),
  });
};

beforeEach(async () => {
  clock.time = Date.UTC(2026, 0, 5);
  clock.pauses = [];
  scripted = new ScriptedEngine(memoryStore());
  [receiver, other] = await Promise.all([new Receiver().listen(), new Receiver().listen()]);
  await open();
});
afterEach(async () => {
  await webhooks.close();
  await Promise.all([receiver.close(), other.close()]);
});

const settings = (some: Partial<WebhookSettings> = {}): WebhookSettings => ({
  ...{ url: receiver.url, topic: "deposits", allowPrivate: true, redirects: 0, after: undefined },
  ...some,
});

test("delivers signed deposits in order, starting from when the webhook was added", async () => {
  scripted.deposit(depositOf(0));
  const { secret } = await webhooks.add(settings());
  scripted.deposit(depositOf(1), depositOf(2));
  await expect.poll(() => receiver.cursors).toEqual(["c1", "c2"]);
  const [{ headers, body }] = receiver.messages as [Message];
  // Receivers have stored ids in this format, and need the public key if the service moves between a ledger and Fog.
  expect(headers["webhook-id"]).toBe("deposit_txo1");
  expect(JSON.parse(body)).toMatchObject({ public_key: "01".repeat(32) });
  expect(headers["user-agent"]).toMatch(/^mobilecoin-ts\/\d/);
  expect(headers["webhook-timestamp"]).toBe(String(Math.floor(clock.time / 1000)));
  expect(isSignedWith(secret, { headers, body })).toBe(true);
});

/** Returns whether a message has the signature that Standard Webhooks defines for a secret. */
function isSignedWith(secret: string, { headers, body }: Pick<Message, "headers" | "body">): boolean {
  const signature = createHmac("sha256", Buffer.from(secret.slice("whsec_".length), "base64"))
    .update(`${headers["webhook-id"]}.${headers["webhook-timestamp"]}.${body}`)
    .digest("base64");
  return String(headers["webhook-signature"]).split(" ").includes(`v1,${signature}`);
}

const HOUR_MS = 3_600_000;

/** Delivers the next deposit, and returns whether each secret verifies its message. */
async function verifyNext(...secrets: string[]): Promise<boolean[]> {
  const index = receiver.messages.length;
  scripted.deposit(depositOf(index));
  await expect.poll(() => webhooks.all[0]?.progress.cursor).toBe(`c${index}`);
  return secrets.map((secret) => isSignedWith(secret, receiver.messages[index]!));
}

test("signs with the old secrets until their overlap ends, also after a restart", async () => {
  const { webhook, secret: first } = await webhooks.add(settings());
  const second = await webhooks.rotate(webhook.id, HOUR_MS);
  expect(await verifyNext(first, second)).toEqual([true, true]);
  const third = await webhooks.rotate(webhook.id, 5 * HOUR_MS);
  await webhooks.close();
  await open();
  expect(await verifyNext(first, second, third)).toEqual([true, true, true]);
  clock.time += HOUR_MS;
  expect(await verifyNext(first, second, third)).toEqual([false, true, true]);
  const fourth = await webhooks.rotate(webhook.id, 0);
  expect(await verifyNext(second, third, fourth)).toEqual([false, false, true]);
});

test("rejects a rotation that would drop a secret in use, or that could not be stored", async () => {
  const { webhook, secret } = await webhooks.add(settings());
  for (let i = 0; i < 3; i++) await webhooks.rotate(webhook.id, HOUR_MS);
  await expect(webhooks.rotate(webhook.id, HOUR_MS)).rejects.toThrow("still in use");
  expect(await verifyNext(secret)).toEqual([true]);
  await webhooks.close();
  await open(other.url);
  await expect(webhooks.rotate("accounts", 0)).rejects.toThrow("no stored secret");
});

test("keeps a backlog through a rotation, and reports where a replacement must start", async () => {
  const { webhook } = await webhooks.add(settings());
  await verifyNext();
  expect(await webhooks.readBacklog(webhook.id)).toEqual({ after: "c0", count: 0, hasMore: false });
  receiver.answers.push(...Array.from({ length: 100 }, () => ({ status: 401 })));
  scripted.deposit(depositOf(1), depositOf(2));
  await webhooks.rotate(webhook.id, 0);
  const { after, count } = await webhooks.readBacklog(webhook.id);
  expect(count).toBe(2);
  await webhooks.remove(webhook.id);
  await webhooks.add(settings({ url: other.url, after }));
  await expect.poll(() => other.cursors).toEqual(["c1", "c2"]);
});

test("retries a failing receiver with backoff, without delaying other receivers", async () => {
  await webhooks.add(settings());
  await webhooks.add(settings({ url: other.url }));
  receiver.answers.push({ status: 500 }, { status: 503 }, { status: 404 });
  scripted.deposit(depositOf(0), depositOf(1));
  await expect.poll(() => receiver.cursors).toEqual(["c0", "c0", "c0", "c0", "c1"]);
  expect(new Set(receiver.messages.slice(0, 4).map(({ headers }) => headers["webhook-id"])).size).toBe(1);
  expect(clock.pauses).toEqual([5_000, 10_000, 20_000]);
  await expect.poll(() => other.cursors).toEqual(["c0", "c1"]);
});

test("Retry-After lengthens the backoff up to its maximum, and never shortens it", async () => {
  await webhooks.add(settings());
  for (const delay of ["120", "1", "soon", "999999999"])
    receiver.answers.push({ status: 429, "retry-after": delay });
  scripted.deposit(depositOf(0));
  await expect.poll(() => receiver.cursors).toHaveLength(5);
  expect(clock.pauses).toEqual([120_000, 10_000, 20_000, 6 * 3_600_000]);
});

test.each([-10, 10])("a clock step of %i days neither delays nor stops the retries", async (days) => {
  await webhooks.close();
  using _monotonic = vi.spyOn(systemClock, "now").mockImplementation(() => clock.time);
  const readWallTime = () => clock.time + (clock.pauses.length > 0 ? days * 86_400_000 : 0);
  using _wall = vi.spyOn(wallClock, "now").mockImplementation(readWallTime);
  const deposits = depositSource(scripted.engine);
  webhooks = await Webhooks.open({
    records: scripted.records,
    sources: { deposits, withdrawals: deposits, invoices: deposits, approvals: deposits, accounts: deposits },
    clock: { now: wallClock.now, sleep: clock.sleep },
  });
  await webhooks.add(settings());
  receiver.answers.push({ status: 500 }, { status: 500 });
  scripted.deposit(depositOf(0));
  await expect
    .poll(() => webhooks.all[0]!.progress)
    .toSatisfy(({ isStopped, cursor }) => isStopped || cursor === "c0");
  expect(clock.pauses).toEqual([5_000, 10_000]);
  expect(webhooks.all[0]!.progress.deliveredAt).toBe(readWallTime());
});

test("stops after days of failures, and delivers everything once resumed", async () => {
  const { webhook } = await webhooks.add(settings());
  receiver.answers.push(...Array.from({ length: 100 }, () => ({ status: 500 })));
  scripted.deposit(depositOf(0));
  await expect.poll(() => webhooks.all[0]!.progress.isStopped).toBe(true);
  expect(webhooks.all[0]!.progress.lastFailure).toBe("the receiver responded with status 500");
  expect(clock.time - Date.UTC(2026, 0, 5)).toBeGreaterThan(5 * 86_400_000);
  receiver.answers.length = 0;
  receiver.messages.length = 0;
  scripted.deposit(depositOf(1));
  await webhooks.resume(webhook.id);
  await expect.poll(() => receiver.cursors).toEqual(["c0", "c1"]);
});

test("after a restart, sends only the events that were not delivered yet", async () => {
  await webhooks.add(settings());
  scripted.deposit(depositOf(0));
  await expect.poll(() => webhooks.all[0]!.progress.cursor).toBe("c0");
  await webhooks.close();
  scripted.deposit(depositOf(1));
  await open();
  await expect.poll(() => receiver.cursors).toEqual(["c0", "c1"]);
  await webhooks.remove(webhooks.all[0]!.webhook.id);
  await webhooks.close();
  await open();
  expect(webhooks.all).toEqual([]);
});

test("overlapping resumes leave one delivery, which ends with the webhook's removal", async () => {
  const { id } = (await webhooks.add(settings())).webhook;
  await webhooks.add(settings({ url: other.url }));
  await Promise.all([webhooks.resume(id), webhooks.resume(id), webhooks.resume(id)]);
  scripted.deposit(depositOf(0));
  await expect.poll(() => webhooks.all[0]!.progress.cursor).toBe("c0");
  const results = await Promise.allSettled([webhooks.resume(id), webhooks.remove(id), webhooks.resume(id)]);
  expect(results.map(({ status }) => status)).toEqual(["fulfilled", "fulfilled", "rejected"]);
  scripted.deposit(depositOf(1), depositOf(2));
  await expect.poll(() => other.cursors).toEqual(["c0", "c1", "c2"]);
  expect(receiver.cursors).toEqual(["c0"]);
  expect(webhooks.all).toHaveLength(1);
});

test("no delivery outlives closing, or an opening that fails", async () => {
  const { id } = (await webhooks.add(settings())).webhook;
  await Promise.all([webhooks.resume(id), webhooks.close()]);
  await expect(webhooks.resume(id)).rejects.toMatchObject({ code: "Closed" });
  await expect(open("not a URL")).rejects.toMatchObject({ code: "InvalidArgument" });
  await open();
  scripted.deposit(depositOf(0), depositOf(1));
  await expect.poll(() => webhooks.all[0]!.progress.cursor).toBe("c1");
  expect(receiver.cursors).toEqual(["c0", "c1"]);
});

test("a resume that cannot be stored does not stop the deliveries", async () => {
  const { id } = (await webhooks.add(settings())).webhook;
  vi.spyOn(StoredValue.prototype, "update").mockRejectedValueOnce(new Error("the disk is full"));
  await expect(webhooks.resume(id)).rejects.toThrow("the disk is full");
  scripted.deposit(depositOf(0));
  await expect.poll(() => receiver.cursors).toEqual(["c0"]);
});

test("follows redirects up to the limit, and resends the same message", async () => {
  receiver.answers.push({ status: 307, location: other.url }, { status: 307, location: other.url });
  await webhooks.add(settings({ redirects: 1 }));
  scripted.deposit(depositOf(0));
  await expect.poll(() => other.cursors).toEqual(["c0"]);
  expect(other.messages[0]).toMatchObject({ headers: { "webhook-id": "deposit_txo0" } });
  await webhooks.remove(webhooks.all[0]!.webhook.id);
  await webhooks.add(settings({ after: "" }));
  await expect.poll(() => receiver.cursors).toEqual(["c0", "c0", "c0"]);
  expect(other.messages).toHaveLength(1);
});

const headers = new Map([["authorization", "Bearer hunter2"]]);

test("sends custom headers until a redirect leaves the origin", async () => {
  receiver.answers.push({ status: 307, location: "/moved" }, { status: 308, location: other.url });
  other.answers.push({ status: 307, location: receiver.url });
  await webhooks.add(settings({ redirects: 3, headers }));
  scripted.deposit(depositOf(0), depositOf(1));
  await expect.poll(() => receiver.cursors).toEqual(["c0", "c0", "c0", "c1"]);
  const sent = ({ messages }: Receiver) => messages.map((message) => "authorization" in message.headers);
  expect(sent(receiver)).toEqual([true, true, false, true]);
  expect(sent(other)).toEqual([false]);
});

test("stores custom headers for their own webhook, until it no longer exists", async () => {
  const readIds = async () => [
    ...((await new StoredValue(scripted.records, ["webhooks", "headers"], storedHeaders).get())?.keys() ??
      []),
  ];
  const add = async () => (await webhooks.add(settings({ headers }))).webhook.id;
  const removed = await add();
  const kept = await add();
  await webhooks.add(settings({ url: other.url }));
  await webhooks.remove(removed);
  expect(await readIds()).toEqual([kept]);
  scripted.deposit(depositOf(0));
  await expect.poll(() => other.messages).toHaveLength(1);
  expect(other.messages[0]?.headers).not.toHaveProperty("authorization");

  await webhooks.close();
  await scripted.records.update("webhooks", "all", () => undefined);
  await open();
  expect(await readIds()).toEqual([]);
});

test("rejects custom headers for a public receiver without TLS", async () => {
  const add = (url: string) => webhooks.add(settings({ url, allowPrivate: false, headers }));
  await expect(add("http://shop.test/hook")).rejects.toThrow("plain HTTP would expose the headers");
  await add("https://shop.test/hook");
  await webhooks.add(settings({ url: "http://shop.test/hook", allowPrivate: false }));
  expect(webhooks.all).toHaveLength(2);
});

test("rejects a receiver on this machine unless it is allowed", async () => {
  await expect(webhooks.add(settings({ allowPrivate: false }))).rejects.toMatchObject({
    code: "InvalidArgument",
  });
  await expect(webhooks.add(settings({ url: "file:///hook" }))).rejects.toMatchObject({
    code: "InvalidArgument",
  });
  expect(receiver.messages).toEqual([]);
});

test("rejects a plain HTTP webhook that a proxy would keep from being delivered", async () => {
  using proxy = await startTestProxy("socks5");
  using _ = useProxy(proxy.url);
  const add = (url: string, allowPrivate: boolean) => webhooks.add(settings({ url, allowPrivate }));
  await expect(add("http://shop.test/hook", false)).rejects.toThrow("use https, or set allow_private");
  await add("https://shop.test/hook", false);
  await add("http://shop.test/hook", true);
  expect(webhooks.all).toHaveLength(2);
});

test("full-service's webhook reports which accounts received funds, as long as it is configured", async () => {
  await webhooks.close();
  await open(receiver.url);
  scripted.deposit(depositOf(0), depositOf(1));
  await expect.poll(() => receiver.messages.map(({ body }) => body)).toEqual(['{"accounts":["a1"]}']);
  await webhooks.close();
  await open();
  expect(webhooks.all).toEqual([]);
});

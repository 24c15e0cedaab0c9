import { randomBytes } from "node:crypto";
import { list } from "@mobilecoin-ts/documents";
import { type Clock, wallClock } from "@mobilecoin-ts/runtime";
import { type Logger, silentLogger } from "@mobilecoin-ts/service";
import { WalletServiceError } from "../../engine/error.ts";
import { type EngineRecords, StoredValue } from "../../records/stored-value.ts";
import type { FeedSource } from "../feed-source.ts";
import { startingCursor } from "../starting-cursor.ts";
import { Delivery, startingAfter } from "./delivery.ts";
import { isPrivateUrl, requireWebUrl } from "./post.ts";
import { newWebhookSecret } from "./signature.ts";
import {
  type Progress,
  progress,
  type StoredWebhook,
  storedWebhook,
  type Topic,
  type Webhook,
  type WebhookSettings,
} from "./webhook.ts";

export interface WebhooksOptions {
  readonly records: EngineRecords;
  readonly sources: Readonly<Record<Topic, FeedSource>>;
  /**
   * The URL of full-service's deposits webhook, which receives `{"accounts":["…"]}`. It is not stored, so pass it at
   * every start.
   */
  readonly accountsUrl?: string;
  /** The clock, in milliseconds since the Unix epoch. */
  readonly clock?: Clock;
  readonly logger?: Logger;
}

/** The id of the webhook that `accountsUrl` configures. */
const ACCOUNTS_WEBHOOK = "accounts";

/**
 * Delivers events to webhooks. Each webhook has its own connection and progress, so a failing receiver does not delay
 * deliveries to other receivers.
 */
export class Webhooks implements AsyncDisposable {
  readonly #options: Required<Omit<WebhooksOptions, "accountsUrl">>;
  readonly #stored: StoredValue<readonly StoredWebhook[]>;
  readonly #deliveries = new Map<string, Delivery>();

  private constructor(options: WebhooksOptions) {
    this.#options = { clock: wallClock, logger: silentLogger, ...options };
    this.#stored = new StoredValue(options.records, ["webhooks", "all"], list(storedWebhook));
  }

  /**
   * Loads the webhooks and resumes their deliveries. @throws WalletServiceError `InvalidArgument` if `accountsUrl` is
   * invalid.
   */
  static async open(options: WebhooksOptions): Promise<Webhooks> {
    const webhooks = new Webhooks(options);
    const { accountsUrl } = options;
    const others = ((await webhooks.#stored.get()) ?? []).filter(({ id }) => id !== ACCOUNTS_WEBHOOK);
    for (const webhook of others) await webhooks.#start(webhook);
    if (accountsUrl === undefined) await webhooks.#progressOf(ACCOUNTS_WEBHOOK).remove();
    else {
      const target = { url: accountsUrl, topic: "accounts", allowPrivate: true, redirects: 10 } as const;
      requireUrl(target);
      await webhooks.#start({ ...target, id: ACCOUNTS_WEBHOOK, createdAt: 0, secret: newWebhookSecret() });
    }
    return webhooks;
  }

  /** The webhooks, in the order in which they were added. */
  get all(): readonly { readonly webhook: Webhook; readonly progress: Progress }[] {
    return Array.from(this.#deliveries.values(), ({ webhook, progress }) => ({ webhook, progress }));
  }

  /**
   * Adds a webhook and starts delivering to it. Returns its signing secret, which cannot be retrieved later.
   *
   * @throws WalletServiceError `InvalidArgument`, `UnknownCursor`
   */
  async add({
    after,
    redeliver = false,
    ...target
  }: WebhookSettings): Promise<{ readonly webhook: Webhook; readonly secret: string }> {
    requireUrl(target);
    const source = this.#options.sources[target.topic];
    const cursor =
      after === undefined ? source.last() : await startingCursor(source, after || undefined, redeliver);
    const secret = newWebhookSecret();
    const id = randomBytes(6).toString("hex");
    const webhook = { ...target, id, createdAt: this.#options.clock.now(), secret };
    await this.#progressOf(id).update(() => startingAfter(cursor));
    await this.#stored.update((webhooks = []) => [...webhooks, webhook]);
    await this.#start(webhook);
    return { webhook, secret };
  }

  /** Removes a webhook. @throws WalletServiceError `WebhookNotFound` */
  async remove(id: string): Promise<void> {
    const delivery = this.#deliveryOf(id);
    await this.#stored.update((webhooks = []) => webhooks.filter((webhook) => webhook.id !== id));
    this.#deliveries.delete(id);
    await delivery.stop();
    await this.#progressOf(id).remove();
  }

  /**
   * Retries delivery to a webhook immediately, even if the webhook was stopped. No event is skipped.
   *
   * @throws WalletServiceError `WebhookNotFound`
   */
  async resume(id: string): Promise<void> {
    const delivery = this.#deliveryOf(id);
    await delivery.stop();
    await this.#progressOf(id).update(() => startingAfter(delivery.progress.cursor));
    await this.#start(delivery.webhook);
  }

  /** Stops all deliveries. They resume when the webhooks are reopened. */
  async close(): Promise<void> {
    await Promise.all(Array.from(this.#deliveries.values(), (delivery) => delivery.stop()));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #start(webhook: StoredWebhook): Promise<void> {
    const { sources, clock, logger } = this.#options;
    const source = sources[webhook.topic];
    const stored = this.#progressOf(webhook.id);
    // A webhook without stored progress gets only future events.
    const progress = await stored.update((current) => current ?? startingAfter(source.last()));
    this.#deliveries.set(webhook.id, new Delivery({ webhook, source, stored, progress, clock, logger }));
  }

  #progressOf(id: string): StoredValue<Progress> {
    return new StoredValue(this.#options.records, ["webhook-progress", id], progress);
  }

  #deliveryOf(id: string): Delivery {
    const delivery = this.#deliveries.get(id);
    if (delivery !== undefined) return delivery;
    throw new WalletServiceError("WebhookNotFound", "no webhook has this id", { data: { id } });
  }
}

function requireUrl({ url, allowPrivate }: Pick<Webhook, "url" | "allowPrivate">): void {
  let parsed: URL;
  try {
    parsed = requireWebUrl(new URL(url));
  } catch (cause) {
    const message = "invalid webhook url: expected https://… or http://…, without a user name or password";
    throw new WalletServiceError("InvalidArgument", message, { cause });
  }
  if (allowPrivate || !isPrivateUrl(parsed)) return;
  throw new WalletServiceError(
    "InvalidArgument",
    "url points to a private network or to this machine: set allow_private if this is intended",
  );
}

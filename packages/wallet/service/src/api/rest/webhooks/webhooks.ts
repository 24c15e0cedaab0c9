import { randomBytes } from "node:crypto";
import { list } from "@mobilecoin-ts/documents";
import { type Clock, TaskQueue, wallClock } from "@mobilecoin-ts/runtime";
import { type Logger, silentLogger } from "@mobilecoin-ts/service";
import { WalletServiceError } from "../../../model/error.ts";
import { type EngineRecords, StoredValue } from "../../../storage/stored-value.ts";
import type { FeedSource } from "../feeds/feed-source.ts";
import { startingCursor } from "../feeds/starting-cursor.ts";
import { type CustomHeaders, storedHeaders } from "./custom-headers.ts";
import { Delivery, startingAfter } from "./delivery.ts";
import { isPrivateUrl, isUncheckedUrl, requireWebUrl } from "./post.ts";
import { newWebhookSecret } from "./signature.ts";
import {
  type Backlog,
  MAX_COUNTED_BACKLOG,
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
  readonly accountsUrl?: string | undefined;
  /** Whether to contact no receiver. The events then wait until the webhooks are opened without this option. */
  readonly isOffline?: boolean;
  /** The clock, in milliseconds since the Unix epoch. */
  readonly clock?: Clock;
  readonly logger?: Logger;
}

/** The id of the webhook that `accountsUrl` configures. */
const ACCOUNTS_WEBHOOK = "accounts";

/** `verifyWebhook` checks at most four signatures. */
const MAX_OLD_SECRETS = 3;

/**
 * Delivers events to webhooks. Each webhook has its own connection and progress, so a failing receiver does not delay
 * deliveries to other receivers. Changes run one at a time, so a webhook never has more than one delivery, and has none
 * once it is removed or the webhooks are closed.
 */
export class Webhooks implements AsyncDisposable {
  readonly #options: Required<Omit<WebhooksOptions, "accountsUrl">>;
  readonly #stored: StoredValue<readonly StoredWebhook[]>;
  /** A separate record, because a release that has no custom headers would drop them when it rewrites the webhooks. */
  readonly #storedHeaders: StoredValue<ReadonlyMap<string, CustomHeaders>>;
  #headers: ReadonlyMap<string, CustomHeaders> = new Map();
  readonly #deliveries = new Map<string, Delivery>();
  readonly #changes = new TaskQueue();
  #isClosed = false;

  private constructor(options: WebhooksOptions) {
    this.#options = { isOffline: false, clock: wallClock, logger: silentLogger, ...options };
    this.#stored = new StoredValue(options.records, ["webhooks", "all"], list(storedWebhook));
    this.#storedHeaders = new StoredValue(options.records, ["webhooks", "headers"], storedHeaders);
  }

  /**
   * Loads the webhooks and resumes their deliveries. @throws WalletServiceError `InvalidArgument` if `accountsUrl` is
   * invalid.
   */
  static async open(options: WebhooksOptions): Promise<Webhooks> {
    const webhooks = new Webhooks(options);
    const { accountsUrl } = options;
    const all = ((await webhooks.#stored.get()) ?? []).filter(({ id }) => id !== ACCOUNTS_WEBHOOK);
    webhooks.#headers = (await webhooks.#storedHeaders.get()) ?? new Map();
    await webhooks.#pruneHeaders((id) => all.some((webhook) => webhook.id === id));
    if (accountsUrl === undefined) await webhooks.#progressOf(ACCOUNTS_WEBHOOK).remove();
    else {
      const target = { url: accountsUrl, topic: "accounts", allowPrivate: true, redirects: 10 } as const;
      requireUrl(target);
      all.push({ ...target, id: ACCOUNTS_WEBHOOK, createdAt: 0, secret: newWebhookSecret(), oldSecrets: [] });
    }
    // No delivery starts until all are loaded, because the caller cannot stop them if this method throws.
    const loaded = new Map<StoredWebhook, Progress>();
    for (const webhook of all) {
      // A webhook without stored progress gets only future events.
      const initial = startingAfter(options.sources[webhook.topic].last());
      loaded.set(webhook, await webhooks.#progressOf(webhook.id).update((current) => current ?? initial));
    }
    for (const [webhook, progress] of loaded) webhooks.#start(webhook, progress);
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
    headers = new Map(),
    ...target
  }: WebhookSettings): Promise<{ readonly webhook: Webhook; readonly secret: string }> {
    requireUrl(target);
    if (headers.size > 0 && !target.allowPrivate && new URL(target.url).protocol !== "https:") {
      throw new WalletServiceError(
        "InvalidArgument",
        "plain HTTP would expose the headers: use https, or set allow_private for a receiver on a private network",
      );
    }
    const source = this.#options.sources[target.topic];
    const cursor =
      after === undefined ? source.last() : await startingCursor(source, after || undefined, redeliver);
    const secret = newWebhookSecret();
    const id = randomBytes(6).toString("hex");
    const webhook = { ...target, id, createdAt: this.#options.clock.now(), secret, oldSecrets: [] };
    await this.#change(async () => {
      const progress = await this.#progressOf(id).update(() => startingAfter(cursor));
      if (headers.size > 0)
        this.#headers = await this.#storedHeaders.update(() => new Map(this.#headers).set(id, headers));
      await this.#stored.update((webhooks = []) => [...webhooks, webhook]);
      this.#start(webhook, progress);
    });
    return { webhook, secret };
  }

  /**
   * Replaces a webhook's secret, and returns the new one. The cursor does not move. The old secrets also sign messages
   * for at most `overlapMs`, so a caller that loses the result can rotate again without disturbing the receiver.
   *
   * @throws WalletServiceError `WebhookNotFound`, `InvalidArgument`
   */
  async rotate(id: string, overlapMs: number): Promise<string> {
    const secret = newWebhookSecret();
    await this.#change(async () => {
      const delivery = this.#deliveryOf(id);
      const rotated = replaceSecret(delivery.webhook, secret, this.#options.clock.now(), overlapMs);
      await this.#stored.update((webhooks = []) => webhooks.map((one) => (one.id === id ? rotated : one)));
      delivery.webhook = rotated;
    });
    return secret;
  }

  /** Counts the events that a webhook has not delivered. @throws WalletServiceError `WebhookNotFound` */
  async readBacklog(id: string): Promise<Backlog> {
    const { webhook, progress } = this.#deliveryOf(id);
    const source = this.#options.sources[webhook.topic];
    // A webhook whose cursor is unusable, for example after a restore, must remain removable.
    const events = await source.read(progress.cursor, MAX_COUNTED_BACKLOG + 1).catch(() => undefined);
    const hasMore = events !== undefined && events.length > MAX_COUNTED_BACKLOG;
    return { after: progress.cursor ?? "", count: hasMore ? MAX_COUNTED_BACKLOG : events?.length, hasMore };
  }

  /** Removes a webhook. @throws WalletServiceError `WebhookNotFound` */
  remove(id: string): Promise<void> {
    return this.#change(async () => {
      const delivery = this.#deliveryOf(id);
      await this.#stored.update((webhooks = []) => webhooks.filter((webhook) => webhook.id !== id));
      this.#deliveries.delete(id);
      await delivery.stop();
      await this.#progressOf(id).remove();
      await this.#pruneHeaders((other) => this.#deliveries.has(other));
    });
  }

  /**
   * Retries delivery to a webhook immediately, even if the webhook was stopped. No event is skipped.
   *
   * @throws WalletServiceError `WebhookNotFound`
   */
  resume(id: string): Promise<void> {
    return this.#change(async () => {
      const delivery = this.#deliveryOf(id);
      await delivery.stop();
      let { progress } = delivery;
      try {
        progress = await this.#progressOf(id).update(() => startingAfter(delivery.progress.cursor));
      } finally {
        // If the write fails, the webhook continues as it was.
        this.#start(delivery.webhook, progress);
      }
    });
  }

  /** Stops all deliveries. They resume when the webhooks are reopened. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.#changes.run(async () => {
      await Promise.all(Array.from(this.#deliveries.values(), (delivery) => delivery.stop()));
    });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Queues a change. @throws WalletServiceError `Closed` */
  async #change(change: () => Promise<void>): Promise<void> {
    if (this.#isClosed) throw new WalletServiceError("Closed", "the service is shutting down");
    await this.#changes.run(change);
  }

  #start(webhook: StoredWebhook, progress: Progress): void {
    const { sources, isOffline, clock, logger } = this.#options;
    if (isOffline)
      logger.warn({ webhook: webhook.id }, "webhook events wait until the service runs without --offline");
    const source = sources[webhook.topic];
    const stored = this.#progressOf(webhook.id);
    const headers = this.#headers.get(webhook.id);
    const delivery = new Delivery({ webhook, headers, source, stored, progress, isOffline, clock, logger });
    this.#deliveries.set(webhook.id, delivery);
  }

  /** Deletes the headers of the webhooks that no longer exist. */
  async #pruneHeaders(exists: (id: string) => boolean): Promise<void> {
    const kept = new Map([...this.#headers].filter(([id]) => exists(id)));
    if (kept.size < this.#headers.size) this.#headers = await this.#storedHeaders.update(() => kept);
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

function replaceSecret(
  webhook: StoredWebhook,
  secret: string,
  now: number,
  overlapMs: number,
): StoredWebhook {
  if (webhook.id === ACCOUNTS_WEBHOOK) {
    throw new WalletServiceError(
      "InvalidArgument",
      "the webhook that is set at startup has no stored secret: add a webhook with the topic accounts instead",
    );
  }
  const oldSecrets = [{ secret: webhook.secret, expiresAt: Infinity }, ...webhook.oldSecrets]
    .map((old) => ({ secret: old.secret, expiresAt: Math.min(old.expiresAt, now + overlapMs) }))
    .filter(({ expiresAt }) => expiresAt > now);
  if (oldSecrets.length <= MAX_OLD_SECRETS) return { ...webhook, secret, oldSecrets };
  throw new WalletServiceError(
    "InvalidArgument",
    `${MAX_OLD_SECRETS} old secrets of this webhook are still in use: wait until one expires, or rotate with an overlap of 0`,
  );
}

function requireUrl({ url, allowPrivate }: Pick<Webhook, "url" | "allowPrivate">): void {
  let parsed: URL;
  try {
    parsed = requireWebUrl(new URL(url));
  } catch (cause) {
    const message = "invalid webhook url: expected https://… or http://…, without a user name or password";
    throw new WalletServiceError("InvalidArgument", message, { cause });
  }
  if (allowPrivate) return;
  if (isPrivateUrl(parsed)) {
    throw new WalletServiceError(
      "InvalidArgument",
      "url points to a private network or to this machine: set allow_private if this is intended",
    );
  }
  if (isUncheckedUrl(parsed)) {
    throw new WalletServiceError(
      "InvalidArgument",
      "the service cannot check the address of a plain HTTP url through its proxy: use https, or set allow_private",
    );
  }
}

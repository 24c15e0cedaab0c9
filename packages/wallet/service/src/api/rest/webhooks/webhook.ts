import {
  bool,
  list,
  mapped,
  optional,
  type Shape,
  struct,
  text,
  u32,
  withDefault,
} from "@mobilecoin-ts/documents";
import { milliseconds, oneOf, shortText } from "../../../model/shapes.ts";
import type { CustomHeaders } from "./custom-headers.ts";

/** The webhook topics. `accounts` is full-service's format, which reports only which accounts have received funds. */
export const TOPICS = ["deposits", "withdrawals", "invoices", "approvals", "accounts"] as const;
export type Topic = (typeof TOPICS)[number];

/** The settings that an operator specifies when creating a webhook. */
export interface WebhookSettings {
  readonly url: string;
  readonly topic: Topic;
  /** Whether the receiver may be in a private network, or on this machine. */
  readonly allowPrivate: boolean;
  /** The maximum number of redirects to follow. Defaults to 0. */
  readonly redirects: number;
  /** The cursor to start after. An empty string starts at the first event. By default, only future events are sent. */
  readonly after: string | undefined;
  /** Whether to send all events again, with their original ids, if the feed cannot resume exactly from `after`. */
  readonly redeliver?: boolean | undefined;
  /** The headers to send to the origin of `url`. They are secrets, so a `Webhook` does not have them. */
  readonly headers?: CustomHeaders | undefined;
}

export interface Webhook extends Omit<WebhookSettings, "after" | "redeliver" | "headers"> {
  readonly id: string;
  /** The creation time, in milliseconds since the Unix epoch. */
  readonly createdAt: number;
}

export interface StoredWebhook extends Webhook {
  /** The signing secret, which starts with `whsec_`. */
  readonly secret: string;
  readonly oldSecrets: readonly OldSecret[];
}

/** A secret that a rotation has replaced. It also signs messages until it expires. */
interface OldSecret {
  readonly secret: string;
  /** The end of the overlap, in milliseconds since the Unix epoch. */
  readonly expiresAt: number;
}

/** The events that a receiver has not acknowledged. */
export interface Backlog {
  /** The `after` setting with which a new webhook receives these events. */
  readonly after: string;
  /** The number of events, up to `MAX_COUNTED_BACKLOG`. It is undefined if the feed cannot be read from `after` now. */
  readonly count: number | undefined;
  /** Whether there are more events than were counted. */
  readonly hasMore: boolean;
}

export const MAX_COUNTED_BACKLOG = 1_000;

/** The delivery progress of a webhook. */
export interface Progress {
  /** The cursor of the last delivered event. */
  readonly cursor: string | undefined;
  /** The time of the last successful delivery, in milliseconds since the Unix epoch. */
  readonly deliveredAt: number | undefined;
  /** The number of consecutive failed attempts. `failingSince` is the time of the first of these failures. */
  readonly failures: number;
  readonly failingSince: number | undefined;
  readonly nextAttemptAt: number | undefined;
  readonly lastFailure: string | undefined;
  /** Whether delivery has been stopped after repeated failures, and must be resumed. */
  readonly isStopped: boolean;
}

export const MAX_REDIRECTS = 10;

const redirects = mapped(u32, (count) => Math.min(count, MAX_REDIRECTS), Number);

const oldSecret = struct<OldSecret>({ secret: ["secret", text], expiresAt: ["expires_at", milliseconds] });

export const storedWebhook: Shape<StoredWebhook> = struct<StoredWebhook>({
  id: ["id", text],
  url: ["url", shortText(2_000)],
  topic: ["topic", oneOf(...TOPICS)],
  allowPrivate: ["allow_private", withDefault(bool, () => false)],
  redirects: ["redirects", withDefault(redirects, () => 0)],
  createdAt: ["created_at", milliseconds],
  secret: ["secret", text],
  oldSecrets: ["old_secrets", withDefault(list(oldSecret), () => [])],
});

export const progress: Shape<Progress> = struct<Progress>({
  cursor: ["cursor", optional(text)],
  deliveredAt: ["delivered_at", optional(milliseconds)],
  failures: ["failures", u32],
  failingSince: ["failing_since", optional(milliseconds)],
  nextAttemptAt: ["next_attempt_at", optional(milliseconds)],
  lastFailure: ["last_failure", optional(text)],
  isStopped: ["is_stopped", bool],
});

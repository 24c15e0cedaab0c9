/** One event of a feed, in the form that every transport delivers. */
export interface FeedItem {
  /**
   * The id by which receivers detect duplicates. It stays the same after a restore, even if the cursors change. A
   * deposit's id differs between a ledger and Fog, but its `public_key` does not.
   */
  readonly id: string;
  /** The cursor that resumes the feed after this event. */
  readonly cursor: string;
  /** The event as one line of JSON, including its cursor. */
  readonly json: string;
}

/** A sequence of events in a fixed order, each with a cursor. */
export interface FeedSource {
  /** The name of the event type, such as `deposit`. */
  readonly name: string;
  /**
   * Returns the events after a cursor, or the first events if there is no cursor.
   *
   * @throws WalletServiceError `UnknownCursor`
   */
  read(after: string | undefined, limit: number): Promise<readonly FeedItem[]>;
  /** Returns the cursor at the current end of the feed, or undefined if the feed is empty. */
  last(): string | undefined;
  /**
   * Resolves when there is an event after the cursor.
   *
   * @throws The abort reason if the signal aborts, and any error from `read`.
   */
  next(after: string | undefined, signal: AbortSignal): Promise<void>;
}

/** A client with a streaming connection. */
export interface Follower {
  readonly source: FeedSource;
  /** The cursor of the last event that the client has received. */
  readonly after: string | undefined;
  /** The signal that ends the stream. */
  readonly signal: AbortSignal;
  /** Returns whether the client's API key is still valid. */
  readonly isAllowed: () => boolean;
}

const PAGE = 100;

/**
 * Yields all past and future events after a cursor, until the signal aborts. Throws the same errors as
 * `FeedSource.next`.
 */
export async function* follow(
  source: FeedSource,
  after: string | undefined,
  signal: AbortSignal,
): AsyncGenerator<FeedItem> {
  for (let cursor = after; ;) {
    signal.throwIfAborted();
    const items = await source.read(cursor, PAGE);
    if (items.length === 0) await source.next(cursor, signal);
    for (const item of items) {
      yield item;
      cursor = item.cursor;
    }
  }
}

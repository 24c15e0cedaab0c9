import { CodedError } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import type { StalledScan } from "../model/sync.ts";

/** The last failure of an account's scan of verified blocks. */
export interface FailedScan {
  readonly accountId: string;
  /** The scan's position. A scan advances in batches, so the missing block may be a later one. */
  readonly blockIndex: bigint;
  readonly error: unknown;
}

/**
 * Describes the scans that cannot continue, and logs each account and block once, however often it is retried. A
 * `reason` does not name its account, because `/health` serves it without an API key.
 */
export class StalledScans {
  readonly #logger: Logger;
  #logged = new Map<string, bigint>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  update(failures: readonly FailedScan[]): readonly StalledScan[] {
    const logged = this.#logged;
    this.#logged = new Map();
    return failures.map(({ accountId, blockIndex: position, error }) => {
      const blockIndex = findMissingBlock(error) ?? position;
      this.#logged.set(accountId, blockIndex);
      const reason =
        `an account's scan cannot read block ${blockIndex}: add an archive that has this block with --tx-source-url, ` +
        "or fix the error in the log. The scan resumes automatically, and other accounts are not affected";
      if (logged.get(accountId) !== blockIndex)
        this.#logger.warn({ accountId, blockIndex: String(blockIndex), err: error }, reason);
      return { accountId, blockIndex, reason };
    });
  }
}

/** Returns the block that an error or one of its causes names. */
function findMissingBlock(error: unknown): bigint | undefined {
  if (error instanceof CodedError && typeof error.data.blockIndex === "bigint") return error.data.blockIndex;
  return error instanceof Error ? findMissingBlock(error.cause) : undefined;
}

import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";

const SUFFIX = "/loading";

/**
 * Records that a host cannot serve wallets, or is about to stop, so that the others postpone their reloads. The mark is a separate row,
 * because the host's announcement belongs to its ingest process. It expires unless it is renewed within 15 seconds.
 */
export class LoadingMark {
  readonly #rows: RecoveryDatabase["hosts"];
  readonly #name: string;
  #mayBeSet = true;

  constructor(database: RecoveryDatabase, address: string) {
    this.#rows = database.hosts;
    this.#name = `${address}${SUFFIX}`;
  }

  /** Sets, renews or clears the mark. @throws RecoveryError */
  async update(isLoading: boolean): Promise<void> {
    this.#mayBeSet ||= isLoading;
    if (!this.#mayBeSet) return;
    await this.#rows.write(this.#name, Uint8Array.of(Number(isLoading)), false);
    this.#mayBeSet = isLoading;
  }

  /** Sets the mark, and returns whether it is the only one. At most one concurrent claim succeeds. @throws RecoveryError */
  async claim(): Promise<boolean> {
    await this.update(true);
    const others = (await this.#rows.read()).filter(
      ({ address }) => address.endsWith(SUFFIX) && address !== this.#name,
    );
    return !others.some(({ isRecent, contents }) => isRecent && contents[0] === 1);
  }
}

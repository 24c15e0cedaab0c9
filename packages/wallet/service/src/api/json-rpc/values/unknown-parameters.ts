import type { Logger } from "@mobilecoin-ts/service";
import { formatParameterName } from "../../shared/unknown-fields.ts";

const WINDOW_MS = 10 * 60_000;
const MAX_NAMES_PER_WINDOW = 10;

/**
 * Logs the names of one method's unknown parameters. In each ten-minute period, it logs each name once, and at most ten
 * names in total.
 */
export class UnknownParameterLog {
  readonly #method: string;
  readonly #known: ReadonlySet<string>;
  readonly #logged = new Set<string>();
  #windowEnd = 0;

  constructor(method: string, known: Iterable<string>) {
    this.#method = method;
    this.#known = new Set(known);
  }

  report(logger: Logger, names: Iterable<string>): void {
    const now = performance.now();
    if (now >= this.#windowEnd) {
      this.#logged.clear();
      this.#windowEnd = now + WINDOW_MS;
    }
    const parameters: string[] = [];
    for (const name of names) {
      if (this.#logged.size >= MAX_NAMES_PER_WINDOW) break;
      if (this.#known.has(name)) continue;
      const shown = formatParameterName(name);
      if (!this.#logged.has(shown)) parameters.push(shown);
      this.#logged.add(shown);
    }
    if (parameters.length > 0)
      logger.warn(
        { method: this.#method, parameters },
        "ignored unknown parameters; check the client's request for typos",
      );
  }
}

import { type Collateral, REPORT_BODY_LENGTH } from "@mobilecoin-ts/attestation";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { EnclaveError } from "../error.ts";
import type { QuotingProvider } from "../host/report-cache.ts";

const BODY_OFFSET = 48;

export interface GramineQuotingProviderOptions {
  /** The running enclave, which holds the quote of its latest report. */
  readonly enclave: { quote(): Promise<Uint8Array> };
  readonly collateral: { collateral(quote: Uint8Array, signal?: AbortSignal): Promise<Collateral> };
}

/** Provides evidence on SGX hardware. The quote comes from the enclave, and the collateral comes from a service. */
export class GramineQuotingProvider implements QuotingProvider {
  readonly #options: GramineQuotingProviderOptions;

  constructor(options: GramineQuotingProviderOptions) {
    this.#options = options;
  }

  /**
   * Returns the enclave's quote of `report`, with its collateral.
   *
   * @throws EnclaveError `Evidence` if the quote covers a different report, or `Collateral` if the collateral cannot be
   * fetched.
   */
  async quote(
    report: Uint8Array,
    signal?: AbortSignal,
  ): Promise<{ readonly quote: Uint8Array; readonly collateral: Collateral }> {
    const { enclave, collateral } = this.#options;
    const quote = await enclave.quote();
    if (!equalBytes(quote.subarray(BODY_OFFSET, BODY_OFFSET + REPORT_BODY_LENGTH), report)) {
      throw new EnclaveError("Evidence", "the enclave's quote does not cover its latest report");
    }
    return { quote, collateral: await collateral.collateral(quote, signal) };
  }
}

import type { ConsensusEnclave } from "../consensus-enclave.ts";

export type Evidence = Awaited<ReturnType<ConsensusEnclave["evidence"]>>;

/**
 * A cache of the enclave's attestation evidence, which is included in every block's metadata. It is fetched again after
 * each renewal.
 */
export class CurrentEvidence {
  readonly #enclave: Pick<ConsensusEnclave, "evidence">;
  #evidence: Promise<Evidence> | undefined;

  constructor(enclave: Pick<ConsensusEnclave, "evidence">) {
    this.#enclave = enclave;
  }

  /** Returns the current evidence. Errors from the enclave call propagate. */
  async get(): Promise<Evidence> {
    this.#evidence ??= this.#enclave.evidence({});
    const pending = this.#evidence;
    try {
      return await pending;
    } catch (error) {
      if (this.#evidence === pending) this.#evidence = undefined;
      throw error;
    }
  }

  /** Invalidates the cache because the enclave has new evidence. */
  renewed(): void {
    this.#evidence = undefined;
  }
}

import type { EnclaveCheck, Network } from "@mobilecoin-ts/sdk";
import { type ReadonlySignal, signal } from "@preact/signals";
import { originOf } from "../network/allow-connections.ts";

/** The latest attestation check for each enclave and server. */
export class EnclaveLog {
  readonly #checks = signal<readonly EnclaveCheck[]>([]);

  /** The checks, newest first. */
  get checks(): ReadonlySignal<readonly EnclaveCheck[]> {
    return this.#checks;
  }

  note(check: EnclaveCheck): void {
    const others = this.#checks.value.filter(
      ({ enclave, uri }) => enclave !== check.enclave || uri !== check.uri,
    );
    this.#checks.value = [check, ...others];
  }

  /**
   * Returns the hosts queried about the account. The wallet sticks to one server per service, so these are the most
   * recently attested Fog servers.
   */
  askedHosts({ fogView, fogLedger }: Network): readonly string[] {
    const uris = [
      { enclave: "fogView", first: fogView[0] },
      { enclave: "fogLedger", first: fogLedger[0] },
    ].flatMap(({ enclave, first }) => {
      const verified = this.#checks.value.find(
        (check) => check.enclave === enclave && check.outcome.isProven,
      );
      return verified?.uri ?? first ?? [];
    });
    return [...new Set(uris.map(hostOf))];
  }
}

/**
 * Returns the host of a service URL such as `fog-view://fog.example:443/`, including the port unless it is the default.
 */
export function hostOf(uri: string): string {
  return new URL(originOf(uri)).host;
}

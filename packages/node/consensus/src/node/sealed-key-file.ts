import * as enclave from "@mobilecoin-ts/enclave";
import { ConsensusError } from "../error.ts";

/** The file that stores the enclave's sealed block signing key between runs. */
export class SealedKeyFile extends enclave.SealedKeyFile {
  /**
   * Returns the sealed key, or undefined if the file does not exist.
   *
   * @throws ConsensusError `IntelSealing` if the file is too long to be a sealed key. File system errors propagate.
   */
  override read(): Uint8Array | undefined {
    try {
      return super.read();
    } catch (cause) {
      if (!(cause instanceof enclave.EnclaveError)) throw cause;
      throw new ConsensusError("IntelSealing", cause.message, cause);
    }
  }
}

/** The identity of a program and its signer in a report. Each value is 32 bytes. */
export interface Measurement {
  readonly mrEnclave: Uint8Array;
  readonly mrSigner: Uint8Array;
}

import { attestedMessageCodec } from "@mobilecoin-ts/attestation";
import { f, message } from "@mobilecoin-ts/wire";
import { bytesCodec, clientSessionCalls, evidenceCalls } from "../calls/index.ts";
import { call, defineEnclave } from "../declaration.ts";

/** The input of the enclave's first call. */
export interface EchoInit {
  /** The `host:port` that clients use to connect to the server. */
  readonly responderId: string;
  /** The sealed key that an earlier run returned. */
  readonly sealedKey?: Uint8Array | undefined;
}

const initCodec = message<EchoInit>("EchoInit", {
  responderId: f.string(1),
  sealedKey: f.bytes(2, { optional: true }),
});

/** A minimal enclave that supports attested client sessions. */
export const echoEnclave = defineEnclave({
  name: "echo",
  productId: 8,
  securityVersion: 1,
  calls: {
    ...evidenceCalls,
    ...clientSessionCalls,
    /** Initializes the enclave and returns the sealed key for the host to store. */
    init: call(initCodec, bytesCodec),
    /** Returns the enclave's key followed by the query. */
    query: call(attestedMessageCodec, attestedMessageCodec),
  },
});

import { attestedMessageCodec } from "@mobilecoin-ts/attestation";
import { channelCodec, evidenceCalls, nothingCodec, peerSessionCalls } from "@mobilecoin-ts/enclave/calls";
import { call, defineEnclave } from "@mobilecoin-ts/enclave/declaration";
import {
  ingestInitCodec,
  ingestKeysCodec,
  ingressKeyMessageCodec,
  installedKeyCodec,
  scanRequestCodec,
  scanResponseCodec,
} from "./messages.ts";

const MIB = 1024 * 1024;

/**
 * Size limits for 100,000 outputs of about 300 bytes each, with headroom for servers configured with larger batches.
 */
const MANY_TX_OUTS = { maxInput: 512 * MIB, maxOutput: 512 * MIB };

/** The declaration of all ingest enclave calls (06 section 2.6). */
export const ingestEnclave = defineEnclave({
  name: "ingest",
  productId: 4,
  securityVersion: 13,
  calls: {
    ...evidenceCalls,
    ...peerSessionCalls,

    init: call(ingestInitCodec, ingestKeysCodec),
    /** Generates new ingress and egress keys. */
    newKeys: call(nothingCodec, ingestKeysCodec),
    newEgressKey: call(nothingCodec, ingestKeysCodec),

    /** Encrypts the ingress private key for the peer enclave of a session. */
    ingressKeyFor: call(channelCodec, ingressKeyMessageCodec),
    installIngressKey: call(attestedMessageCodec, installedKeyCodec),

    scan: call(scanRequestCodec, scanResponseCodec, MANY_TX_OUTS),
  },
});

import { type Codec, f, message } from "@mobilecoin-ts/wire";
import type { RemoteFailure } from "./error.ts";

/** The settings that the loader passes to a simulated enclave in place of values from the CPU. */
export interface SimulatedSettings {
  readonly mrEnclave: Uint8Array;
  readonly mrSigner: Uint8Array;
  readonly productId: number;
  readonly securityVersion: number;
  readonly debug: boolean;
  /** The 32-byte root from which sealing keys are derived, in place of the CPU's key. */
  readonly sealRoot: Uint8Array;
  /** The DER-encoded development root that the evidence of peers must chain to. */
  readonly root: Uint8Array;
}

/** An enclave's startup settings. If `simulated` is undefined, the enclave uses SGX hardware. */
export interface StartSettings {
  readonly workers: number;
  readonly simulated: SimulatedSettings | undefined;
}

const simulatedCodec: Codec<SimulatedSettings> = message<SimulatedSettings>("SimulatedSettings", {
  mrEnclave: f.bytes(1),
  mrSigner: f.bytes(2),
  productId: f.uint32(3),
  securityVersion: f.uint32(4),
  debug: f.bool(5),
  sealRoot: f.bytes(6),
  root: f.bytes(7),
});

export const startSettingsCodec: Codec<StartSettings> = message<StartSettings>("StartSettings", {
  workers: f.uint32(1),
  simulated: f.message(2, simulatedCodec, { optional: true }),
});

interface DataEntry {
  readonly key: string;
  readonly value: string;
}

interface FailureMessage {
  readonly code: string;
  readonly message: string;
  readonly data: readonly DataEntry[];
}

const failureCodec: Codec<FailureMessage> = message<FailureMessage>("Failure", {
  code: f.string(1),
  message: f.string(2),
  data: f.repeated(3, message<DataEntry>("DataEntry", { key: f.string(1), value: f.string(2) })),
});

export function encodeFailure({ code, message: text, data }: RemoteFailure): Uint8Array {
  const entries = Object.entries(data).map(([key, value]) => ({ key, value }));
  return failureCodec.encode({ code, message: text, data: entries });
}

/**
 * Decodes a failure that the enclave reported.
 *
 * @throws WireError
 */
export function decodeFailure(bytes: Uint8Array): RemoteFailure {
  const { code, message: text, data } = failureCodec.decode(bytes);
  return { code, message: text, data: Object.fromEntries(data.map(({ key, value }) => [key, value])) };
}

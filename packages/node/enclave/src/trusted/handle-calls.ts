import { AttestationError } from "@mobilecoin-ts/attestation";
import { releaseBytes } from "@mobilecoin-ts/crypto";
import type { AnyCalls, EnclaveDeclaration, EnclaveHandlers } from "../declaration.ts";
import { EnclaveError, type RemoteFailure } from "../error.ts";
import { decodeFrame, encodeFrame, type Frame } from "../frame.ts";
import { encodeFailure } from "../settings.ts";
import type { EnclavePlatform } from "./environment.ts";

const NO_BYTES = new Uint8Array(0);

/** Sends a frame to the host. */
export type Send = (frame: Uint8Array) => void;

/**
 * Converts an error to the failure that is reported to the host. Session and evidence errors become `Attest`. Other
 * errors with a code keep their code, message and data. For all remaining errors, only the class name is reported.
 */
function failureOf(error: unknown): RemoteFailure {
  if (!(error instanceof Error)) return { code: "Failed", message: "the enclave failed", data: {} };
  if (error instanceof AttestationError) {
    return { code: "Attest", message: `${error.code}: ${error.message}`, data: {} };
  }
  const code = ownCodeOf(error);
  // The message of an unexpected error could contain secrets, so it must not leave the enclave.
  if (code === undefined) return { code: "Failed", message: `the enclave failed: ${error.name}`, data: {} };
  const data = "data" in error && typeof error.data === "object" && error.data !== null ? error.data : {};
  const texts = Object.entries(data).filter(
    (entry): entry is [string, string] => typeof entry[1] === "string",
  );
  return { code, message: error.message, data: Object.fromEntries(texts) };
}

/**
 * Returns the code of an error that the program defines. Returns undefined if there is no code, or if the error comes
 * from Node.js, whose messages quote values.
 */
function ownCodeOf(error: Error): string | undefined {
  const code = "code" in error ? error.code : undefined;
  return typeof code === "string" && !code.startsWith("ERR_") && !("errno" in error) ? code : undefined;
}

/** Handles a call and returns exactly one frame, which holds the result or the failure. */
export async function handleCall<Calls extends AnyCalls>(
  declaration: EnclaveDeclaration<Calls>,
  handlers: EnclaveHandlers<EnclaveDeclaration<Calls>>,
  { id, name, payload }: Frame,
): Promise<Uint8Array> {
  try {
    if (!Object.hasOwn(declaration.calls, name))
      throw new EnclaveError("UnknownCall", "unknown enclave call");
    const declared = declaration.calls[name];
    const handler: ((input: unknown) => unknown) | undefined = handlers[name];
    if (declared === undefined || handler === undefined) {
      throw new EnclaveError("UnknownCall", "unknown enclave call");
    }
    if (payload.length > declared.maxInput) {
      throw new EnclaveError("TooLarge", `the input of ${name} is longer than ${declared.maxInput} bytes`);
    }

    const output = await handler(declared.input.decode(payload));
    const bytes: Uint8Array = output === undefined ? NO_BYTES : declared.output.encode(output);
    if (bytes.length > declared.maxOutput) {
      throw new EnclaveError("TooLarge", `the output of ${name} is longer than ${declared.maxOutput} bytes`);
    }
    const frame = encodeFrame({ kind: "result", id, name: "", payload: bytes });
    if (declared.isTransient) for (const used of [payload, bytes]) releaseBytes(used);
    return frame;
  } catch (error) {
    return encodeFrame({ kind: "failure", id, name: "", payload: encodeFailure(failureOf(error)) });
  }
}

/** Handles the host's request for the quote of the latest report. */
export function handleQuoteRequest(platform: EnclavePlatform | undefined, { id }: Frame): Uint8Array {
  const quote = platform?.lastQuote?.();
  if (quote !== undefined) return encodeFrame({ kind: "result", id, name: "", payload: quote });
  const error = new EnclaveError("Evidence", "the enclave has no quote available");
  return encodeFrame({ kind: "failure", id, name: "", payload: encodeFailure(failureOf(error)) });
}

/** Decodes a frame from the host. Returns undefined for a malformed frame, which is safe to ignore. */
export function readFrame(bytes: Uint8Array): Frame | undefined {
  try {
    return decodeFrame(bytes);
  } catch (error) {
    if (error instanceof EnclaveError) return undefined;
    throw error;
  }
}

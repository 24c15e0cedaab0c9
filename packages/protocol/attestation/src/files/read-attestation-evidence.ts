import { readFile } from "node:fs/promises";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { AttestationError } from "../error.ts";
import { type AttestationEvidence, dcapEvidenceCodec } from "../evidence.ts";
import { completeDcapEvidence, decodeResponderPayload } from "../session/evidence-payload.ts";
import { MAX_AUTH_MESSAGE_BYTES } from "../session/messages.ts";
import { textOf } from "./decode-text.ts";

/**
 * Reads evidence from a binary or hex file. The file may hold a `DcapEvidence` message, a `VerificationReport` message,
 * or a handshake payload that wraps DCAP evidence. Throws `AttestationEvidenceDeserialization` for any other content,
 * `MessageTooLong` if the evidence exceeds 64 KiB, and the system error if the file cannot be read.
 */
export async function readAttestationEvidence(file: string): Promise<AttestationEvidence> {
  const content = new Uint8Array(await readFile(file));
  // Hex doubles the size, and UTF-16 doubles it again. Also allow for a byte order mark and a trailing newline.
  const isHuge = content.length > 4 * MAX_AUTH_MESSAGE_BYTES + 8;
  const text = isHuge ? "" : (textOf(content) ?? "").trim();
  const bytes = /^(?:[0-9a-fA-F]{2})+$/.test(text) ? hexToBytes(text) : content;
  if (bytes.length > MAX_AUTH_MESSAGE_BYTES) {
    throw new AttestationError(
      "MessageTooLong",
      `evidence ${file}: found ${bytes.length} bytes, expected at most ${MAX_AUTH_MESSAGE_BYTES}`,
    );
  }
  return bareDcapEvidence(bytes) ?? decodeResponderPayload(bytes);
}

/**
 * Decodes DCAP evidence that has no wrapper, or returns undefined for other content. An IAS report cannot be mistaken
 * for it: the report's first field has the same format, but its chain never decodes as complete collateral.
 */
function bareDcapEvidence(bytes: Uint8Array): AttestationEvidence | undefined {
  try {
    return { case: "dcapEvidence", value: completeDcapEvidence(dcapEvidenceCodec.decode(bytes)) };
  } catch {
    return undefined;
  }
}

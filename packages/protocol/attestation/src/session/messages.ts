import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** An encrypted session message (`attest.Message`, 05 section 2.1). */
export interface AttestedMessage {
  /** The associated data, which is authenticated but not encrypted. */
  readonly aad: Uint8Array;
  /** The 64-byte id of the session. */
  readonly channelId: Uint8Array;
  /** The AES-256-GCM ciphertext, followed by the 16-byte tag. */
  readonly data: Uint8Array;
}

/** A session message that includes its encryption nonce (`attest.NonceMessage`). */
export interface NonceMessage extends AttestedMessage {
  readonly nonce: bigint;
}

const shared = { aad: f.bytes(1), channelId: f.bytes(2), data: f.bytes(3) };

export const attestedMessageCodec: Codec<AttestedMessage> = message<AttestedMessage>("Message", shared);

export const nonceMessageCodec: Codec<NonceMessage> = message<NonceMessage>("NonceMessage", {
  ...shared,
  nonce: f.fixed64(4),
});

/** The codec for `attest.AuthMessage`, which wraps one handshake message. */
export const authMessageCodec: Codec<{ readonly data: Uint8Array }> = message<{ readonly data: Uint8Array }>(
  "AuthMessage",
  { data: f.bytes(1) },
);

/** The maximum size of a handshake message. The largest real message is about 19 kB (05 section 3). */
export const MAX_AUTH_MESSAGE_BYTES = 64 * 1024;

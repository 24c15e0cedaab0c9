import { NoiseHandshake } from "@mobilecoin-ts/crypto";
import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { AttestationError } from "../error.ts";
import type { VerifiedEvidence } from "../verify/verified-evidence.ts";
import { AttestedSession } from "./attested-session.ts";
import { decodeResponderPayload } from "./evidence-payload.ts";
import { type EvidenceVerifier, verifyRemote } from "./evidence-verifier.ts";
import { prologueOf, readHandshake } from "./handshake-errors.ts";
import type { AttestedMessage, NonceMessage } from "./messages.ts";

export interface AttestedClientOptions {
  /** The server's responder id, which must match the server's configuration exactly (05 section 2.3). */
  readonly responderId: string;
  readonly verify: EvidenceVerifier;
  readonly random?: RandomBytes;
}

type State =
  | { readonly kind: "unattested" }
  | { readonly kind: "pending"; readonly handshake: NoiseHandshake }
  | { readonly kind: "ready"; readonly session: AttestedSession };

const UNATTESTED: State = { kind: "unattested" };

/**
 * The client side of a session with an enclave (05 sections 2.2 to 2.6). It has no transport, and its methods must be
 * called sequentially. If a call fails in the transport or a response fails to decrypt, the nonce counters are out of
 * sync, so call `drop` and attest again.
 */
export class AttestedClient {
  readonly responderId: string;
  readonly #verify: EvidenceVerifier;
  readonly #random: RandomBytes;
  #state: State = UNATTESTED;

  /** Throws `InvalidResponderId`. */
  constructor({ responderId, verify, random = systemRandom }: AttestedClientOptions) {
    prologueOf(responderId);
    this.responderId = responderId;
    this.#verify = verify;
    this.#random = random;
  }

  get isAttested(): boolean {
    return this.#state.kind === "ready";
  }

  /** The session's 64-byte channel id. Throws `InvalidState` if there is no session. */
  get channelId(): Uint8Array {
    return this.#session.binding.slice();
  }

  /**
   * Starts a new handshake, discarding any current state, and returns its 32-byte first message (`AuthMessage.data`).
   */
  authRequest(): Uint8Array {
    const handshake = new NoiseHandshake({
      pattern: "NX",
      role: "initiator",
      prologue: prologueOf(this.responderId),
      random: this.#random,
    });
    const request = handshake.write(new Uint8Array(0));
    this.#state = { kind: "pending", handshake };
    return request;
  }

  /**
   * Processes the server's handshake response and verifies its evidence. Throws `InvalidState`, `MessageTooLong`,
   * `HandshakeRead`, `AttestationEvidenceDeserialization`, `BadRemoteIdentity` or `AttestationEvidenceVerification`.
   * After a failure, start over with `authRequest`.
   */
  processAuthResponse(response: Uint8Array): VerifiedEvidence {
    const state = this.#state;
    this.#state = UNATTESTED;
    if (state.kind !== "pending") {
      throw new AttestationError(
        "InvalidState",
        `handshake: found state ${state.kind}, expected a pending request`,
      );
    }
    const { handshake } = state;
    const payload = readHandshake("HandshakeRead", response, this.responderId, () =>
      handshake.read(response),
    );
    const evidence = decodeResponderPayload(payload);
    // The second NX message contains the static key, so it is set by now.
    const staticKey = handshake.remoteStaticKey!;
    const verified = verifyRemote(this.#verify, evidence, staticKey, this.responderId);
    this.#state = { kind: "ready", session: new AttestedSession(handshake.finish()) };
    return verified;
  }

  /** Encrypts a message for the enclave. Throws `InvalidState` or `ReKeyNeeded`. */
  encrypt(aad: Uint8Array, plaintext: Uint8Array): AttestedMessage {
    return this.#session.encrypt(aad, plaintext);
  }

  /** Decrypts a response, using the associated data that it carries. Throws `InvalidState`, `Aead` or `ReKeyNeeded`. */
  decrypt(message: AttestedMessage): Uint8Array {
    return this.#session.decrypt(message);
  }

  /** Encrypts a message and includes its nonce. A router uses this format for messages to a store. */
  encryptWithNonce(aad: Uint8Array, plaintext: Uint8Array): NonceMessage {
    return this.#session.encryptWithNonce(aad, plaintext);
  }

  /** Decrypts a message, using the nonce that it carries. Throws `InvalidState`, `Aead` or `ReKeyNeeded`. */
  decryptWithNonce(message: NonceMessage): Uint8Array {
    return this.#session.decryptWithNonce(message);
  }

  /** Discards the session and any pending handshake. */
  drop(): void {
    this.#state = UNATTESTED;
  }

  get #session(): AttestedSession {
    if (this.#state.kind !== "ready") {
      throw new AttestationError(
        "InvalidState",
        `session: found state ${this.#state.kind}, expected an attested session`,
      );
    }
    return this.#state.session;
  }
}

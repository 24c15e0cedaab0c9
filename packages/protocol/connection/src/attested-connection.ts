import { type CallOptions, Code, ConnectError, createClient, type Transport } from "@connectrpc/connect";
import {
  AttestationError,
  AttestedClient,
  type AttestedMessage,
  type EvidenceVerifier,
  type VerifiedEvidence,
} from "@mobilecoin-ts/attestation";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { AttestedApi } from "@mobilecoin-ts/wire/gen/attest_pb";
import { type CallSettings, callOptions } from "./call-options.ts";
import { RenewedSession } from "./renewed-session.ts";

/** The `Auth` RPC of a service. */
export type AuthCall = (
  request: { readonly data: Uint8Array },
  options: CallOptions,
) => Promise<{ readonly data: Uint8Array }>;

export interface AttestedConnectionOptions extends CallSettings {
  /**
   * A gRPC or gRPC-web transport to the server. If it stores cookies for sticky load balancing, they are cleared when
   * the session ends.
   */
  readonly transport: Transport & { readonly clearCookies?: () => void };
  /** The server's responder id (`host:port`), which both sides include in the handshake. */
  readonly responderId: string;
  /** Verifies the server's evidence, and throws if the enclave is not trusted. */
  readonly verify: EvidenceVerifier;
  /** The `Auth` RPC, for services that define their own. Defaults to the one in `attest.AttestedApi`. */
  readonly auth?: AuthCall;
}

/** A request to an enclave. The host cannot read `plaintext`. It can read `aad` but cannot modify it. */
export interface EnclaveRequest {
  readonly plaintext: Uint8Array;
  readonly aad?: Uint8Array;
}

interface Session {
  readonly client: AttestedClient;
  readonly evidence: VerifiedEvidence;
}

const NO_AAD = new Uint8Array(0);

/**
 * Returns whether a server rejected a message because it does not know the session. In that case, the server did not
 * process the message.
 */
export function isSessionLost(error: unknown): boolean {
  return error instanceof ConnectError && error.code === Code.PermissionDenied;
}

/** Returns whether a response failed to decrypt, which happens if it comes from a different server. */
function isDecryptionFailure(error: unknown): boolean {
  return error instanceof AttestationError && error.code === "Aead";
}

/**
 * A client's connection to a server's enclave. It attests when a call first needs a session, and again after any
 * failure (05 section 2.6). No intermediary, including the server's operator, can read the encrypted messages.
 */
export class AttestedConnection {
  readonly #options: AttestedConnectionOptions;
  readonly #auth: AuthCall;
  readonly #session: RenewedSession<Session>;
  /** Serializes calls, because a session's messages must arrive in the order in which they were encrypted. */
  readonly #queue = new TaskQueue();
  #evidence: VerifiedEvidence | undefined;

  constructor(options: AttestedConnectionOptions) {
    this.#options = options;
    const attestation = createClient(AttestedApi, options.transport);
    this.#auth = options.auth ?? ((request, how) => attestation.auth(request, how));
    this.#session = new RenewedSession({
      open: (signal) => this.#attest(signal),
      close: ({ client }) => client.drop(),
    });
  }

  /** The enclave's most recently verified evidence, or undefined before the first attestation. */
  get evidence(): VerifiedEvidence | undefined {
    return this.#evidence;
  }

  /**
   * Opens a session if there is none, and returns the enclave's verified evidence.
   *
   * @throws AttestationError if the enclave is not trusted.
   * @throws ConnectError if the RPC fails.
   */
  attest(signal?: AbortSignal): Promise<VerifiedEvidence> {
    return this.#queue.run(() => this.#using(async ({ evidence }) => evidence, signal));
  }

  /**
   * Sends an encrypted message to the enclave and returns the RPC's response. If the server has lost the session,
   * retries once in a new session.
   *
   * @param call Passes the encrypted message to an RPC.
   * @throws AttestationError if the enclave is not trusted.
   * @throws ConnectError if the RPC fails.
   */
  send<T>(
    request: EnclaveRequest,
    call: (message: AttestedMessage, options: CallOptions) => Promise<T>,
    options: { readonly signal?: AbortSignal | undefined } = {},
  ): Promise<T> {
    return this.#sendBy(request, async (_client, message, how) => call(message, how), options.signal);
  }

  /**
   * Sends an encrypted message like `send`, and returns the decrypted response. The enclave may receive the request
   * twice.
   *
   * @param request The request, or a function that builds it after the handshake, once for each session that is tried.
   */
  ask(
    request: EnclaveRequest | (() => EnclaveRequest),
    call: (message: AttestedMessage, options: CallOptions) => Promise<AttestedMessage>,
    options: { readonly signal?: AbortSignal | undefined } = {},
  ): Promise<Uint8Array> {
    return this.#sendBy(
      request,
      async (client, message, how) => {
        const { aad, channelId, data } = await call(message, how);
        return client.decrypt({ aad, channelId, data });
      },
      options.signal,
    );
  }

  /** Makes an unencrypted call. A failure also ends the session, because the next call may reach a different server. */
  async callPlain<T>(call: (options: CallOptions) => Promise<T>, signal?: AbortSignal): Promise<T> {
    try {
      return await call(callOptions(this.#options, signal));
    } catch (error) {
      this.close();
      throw error;
    }
  }

  async #attest(signal: AbortSignal | undefined): Promise<Session> {
    const { responderId, verify } = this.#options;
    const client = new AttestedClient({ responderId, verify });
    const { data } = await this.#auth({ data: client.authRequest() }, callOptions(this.#options, signal));
    const evidence = client.processAuthResponse(data);
    this.#evidence = evidence;
    return { client, evidence };
  }

  async #using<T>(work: (session: Session) => Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    try {
      return await this.#session.use(work, { signal });
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /**
   * Discards the session, so that the next call opens a new one. It does not close the transport, which belongs to the
   * caller.
   */
  close(): void {
    this.#session.drop();
    this.#options.transport.clearCookies?.();
  }

  #sendBy<T>(
    request: EnclaveRequest | (() => EnclaveRequest),
    call: (client: AttestedClient, message: AttestedMessage, options: CallOptions) => Promise<T>,
    signal: AbortSignal | undefined,
  ): Promise<T> {
    const attempt = (): Promise<T> =>
      this.#using(({ client }) => {
        const { plaintext, aad = NO_AAD } = typeof request === "function" ? request() : request;
        return call(client, client.encrypt(aad, plaintext), callOptions(this.#options, signal));
      }, signal);
    return this.#queue.run(async () => {
      try {
        return await attempt();
      } catch (error) {
        if (!isSessionLost(error) && !isDecryptionFailure(error)) throw error;
        return attempt();
      }
    });
  }
}

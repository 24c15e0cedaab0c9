import { Code, ConnectError, type ConnectRouter, type HandlerContext } from "@connectrpc/connect";
import { AttestedApi, type AuthMessage } from "@mobilecoin-ts/wire/gen/attest_pb";
import { attestationRefusal } from "./attestation-status.ts";

export interface AttestedServiceOptions {
  /** The prefix of status messages, such as `client_auth`. */
  readonly context: string;
  readonly checkChainId: (call: HandlerContext) => void;
  readonly authenticate: (call: HandlerContext) => unknown;
  /** Performs the enclave's side of the handshake and returns its response to the initiator's message. */
  readonly accept: (message: Uint8Array) => Promise<{ readonly response: Uint8Array }>;
  readonly log: { info(fields: object, message: string): void };
}

/**
 * Returns a handler for the `Auth` RPC that starts every session (04 section 2.9.2, 05 section 2.1). Use it for
 * services that define their own `Auth` RPC.
 */
export function attestedAuth(options: AttestedServiceOptions) {
  return async ({ data }: Pick<AuthMessage, "data">, context: HandlerContext) => {
    options.checkChainId(context);
    options.authenticate(context);
    try {
      return { data: (await options.accept(data)).response };
    } catch (error) {
      // A server that is starting or overloaded has not examined the handshake, so the caller should retry.
      const status = error instanceof ConnectError ? error : attestationRefusal(error);
      if (status?.code === Code.Unavailable) throw status;
      options.log.info({ err: error }, "handshake failed");
      throw new ConnectError(`${options.context}: Permission denied`, Code.PermissionDenied);
    }
  };
}

/**
 * Registers `attest.AttestedApi`, which provides the handshake for the attested calls of every service on a listener.
 */
export function addAttestedService(router: ConnectRouter, options: AttestedServiceOptions): void {
  router.service(AttestedApi, { auth: attestedAuth(options) });
}

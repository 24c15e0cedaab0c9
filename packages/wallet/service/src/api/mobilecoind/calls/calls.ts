import {
  type DescMessage,
  type DescMethod,
  type DescMethodUnary,
  isMessage,
  type MessageInitShape,
  type MessageShape,
} from "@bufbuild/protobuf";
import type { ConnectRouter, HandlerContext } from "@connectrpc/connect";
import type { PaymentOutcome } from "@mobilecoin-ts/sdk";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import type { Scope } from "../../../guard/api-key.ts";
import type { Daemon } from "../daemon.ts";

/** The names and message schemas of mobilecoind's methods. */
export const rpc = MobilecoindAPI.method;

interface Rules<Request> {
  readonly scope: Scope;
  /** Whether keys with payout rules are forbidden, because limits cannot measure the funds that the method exposes. */
  readonly needsUnrestrictedKey?: boolean;
  /** Markdown paragraphs for `docs/reference/mobilecoind.md`, with the behavior that a client of mobilecoind may not expect. */
  readonly notes?: readonly string[];
  /** Set if the method sends a payment. Returns its outcome if the request fails before it reaches the account. */
  readonly findOutcome?: (request: Request) => PaymentOutcome | undefined;
}

/** A gRPC method with its access rule. */
export interface Call extends Rules<unknown> {
  readonly method: DescMethod;
  readonly serve?: (router: ConnectRouter, daemon: Daemon) => void;
}

/** Defines a method of mobilecoind's API. */
export function call<In extends DescMessage, Out extends DescMessage>(
  method: DescMethodUnary<In, Out>,
  access: Exclude<Scope, "submit"> | Rules<MessageShape<NoInfer<In>>>,
  handle: (
    request: MessageShape<NoInfer<In>>,
    daemon: Daemon,
    context: HandlerContext,
  ) => Promise<MessageInitShape<NoInfer<Out>>> | MessageInitShape<NoInfer<Out>>,
): Call {
  const rules: Rules<MessageShape<In>> = typeof access === "string" ? { scope: access } : access;
  // mobilecoind's clients send binary messages. In a JSON message, an unknown field may be meant as a restriction.
  const options = rules.scope === "read" ? undefined : { jsonOptions: { ignoreUnknownFields: false } };
  return {
    ...rules,
    method,
    findOutcome: (request) =>
      isMessage<In>(request, method.input) ? rules.findOutcome?.(request) : undefined,
    // The cast is safe because the router decodes each request with the method's input schema.
    serve: (router, daemon) =>
      router.rpc<DescMethodUnary>(
        method,
        (request, context) => handle(request as MessageShape<In>, daemon, context),
        options,
      ),
  };
}

/** Returns the access rule of a method that needs a key without payout rules. */
export const unrestricted = (scope: Scope) => ({ scope, needsUnrestrictedKey: true });

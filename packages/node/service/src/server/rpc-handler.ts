import type { IncomingMessage, ServerResponse } from "node:http";
import type { Http2ServerRequest, Http2ServerResponse } from "node:http2";
import {
  Code,
  ConnectError,
  type ConnectRouter,
  type ConnectRouterOptions,
  createConnectRouter,
  createContextValues,
  type Interceptor,
} from "@connectrpc/connect";
import { rejectInvalidNodeRequest, universalRequestFromNodeRequest } from "@connectrpc/connect-node";
import type { Logger } from "../logger.ts";
import { type Admission, rejectionOf, sendRejection } from "./admission.ts";
import { readRequests, withDeferredDecoding } from "./api-requests.ts";
import { connectionKey } from "./call-limit.ts";
import { closingKey } from "./closing-key.ts";
import { type CorsPolicy, handlePreflight, writeCorsHeaders } from "./cors.ts";
import { isGrpcCall, rejectGrpcCall } from "./grpc-rejection.ts";
import {
  gatewayMetadata,
  handleGatewayCall,
  isGatewayCall,
  rejectGatewayCall,
  withoutGatewayPrefix,
} from "./http-gateway.ts";
import { type HttpAnswer, sendAnswer } from "./http-pages.ts";
import { withMessageLimits } from "./message-limits.ts";
import { type MessageStreamHandler, MessageStreams } from "./message-streams.ts";
import { rawHeadersKey } from "./raw-headers.ts";
import { requestCompressions, setEncodingHeaders } from "./request-encodings.ts";
import { countedBody, RequestMemory } from "./request-memory.ts";
import { closeAfterResponse, dropOversizedTimeout, enforceRequestTimeout } from "./request-timeouts.ts";
import { sendLibraryResponse } from "./send-library-response.ts";
import { UnaryCalls } from "./unary-calls.ts";

type Request = IncomingMessage | Http2ServerRequest;
type Response = ServerResponse | Http2ServerResponse;
type UniversalHandler = ConnectRouter["handlers"][number];

export interface RpcHandlerOptions extends ConnectRouterOptions {
  readonly interceptors: Interceptor[];
  readonly readMaxBytes: number;
  readonly shutdownSignal: AbortSignal;
  readonly routes: (router: ConnectRouter) => void;
  readonly logger: Logger;
  readonly cors: CorsPolicy | undefined;
  readonly admit?: Admission | undefined;
  /** The time within which a non-streaming request must arrive. */
  readonly requestTimeoutMs: number;
  readonly maxHeaderBytes: number;
  /** The maximum total size of all pending requests, in bytes. */
  readonly maxRequestMemory: number;
  readonly pages: ReadonlyMap<string, () => Promise<HttpAnswer>>;
  readonly messageStreams: ReadonlyMap<string, MessageStreamHandler>;
  /** Aborted when the server starts closing. */
  readonly closing: AbortSignal;
}

/** Handles requests, and raw HTTP/2 streams that do not have a request object yet. */
export interface RpcHandler {
  readonly onRequest: (request: Request, response: Response) => void;
  /** Returns false if the stream must be passed to `onRequest` instead. */
  readonly onStream: UnaryCalls["answer"];
}

/**
 * Creates a handler for gRPC, gRPC-web, Connect and gateway requests. Unlike the library's adapter, it logs instead of
 * writing to the console.
 */
export function createRpcHandler(options: RpcHandlerOptions): RpcHandler {
  const {
    routes,
    logger,
    cors,
    admit,
    requestTimeoutMs,
    maxHeaderBytes,
    maxRequestMemory,
    pages,
    messageStreams,
    closing,
    ...routerOptions
  } = options;
  const router = createConnectRouter({
    // Payloads are mostly ciphertext, so requests may be compressed but responses never are.
    acceptCompression: [...requestCompressions],
    compressMinBytes: 0xffffffff,
    ...routerOptions,
    interceptors: [readRequests, ...(routerOptions.interceptors ?? [])],
  });
  const memory = new RequestMemory(maxRequestMemory, (bytes) =>
    logger.warn(
      { bytes },
      "closed a connection whose requests used too much memory; find the client, which starts requests without finishing them",
    ),
  );
  const unaryCalls = new UnaryCalls({ ...options, memory });
  const streams = new MessageStreams({ ...options, memory });
  routes(unaryCalls.wrap(withDeferredDecoding(router)));
  const handlers = new Map(router.handlers.map((handler) => [handler.requestPath, handler]));

  /** Dispatches a request to its method, or sends an error if the method is unknown or the request is rejected. */
  const dispatch = (request: Request, response: Response): void => {
    // The HTTP/2 header limit only applies once the peer has acknowledged it, so the first requests must be checked
    // here.
    const headerBytes = request.rawHeaders.reduce((total, text) => total + text.length, 0);
    const isGrpc = isGrpcCall(request);
    if (headerBytes > maxHeaderBytes) {
      const reason = `the headers are larger than ${maxHeaderBytes} bytes`;
      if (isGrpc) rejectGrpcCall(request, response, Code.ResourceExhausted, reason);
      else reject(response, 431);
      return;
    }
    const invalid = rejectInvalidNodeRequest(request);
    if (invalid !== undefined) {
      reject(response, invalid.status);
      return;
    }
    if (cors !== undefined && handlePreflight(cors, request, response)) return;
    const rejection = rejectionOf(admit, request);
    if (rejection !== undefined) {
      if (cors !== undefined) writeCorsHeaders(cors, request, response);
      sendRejection(request, response, rejection);
      return;
    }
    const path = request.url?.split("?", 1)[0] ?? "";
    const handler = handlers.get(isGrpc ? path : withoutGatewayPrefix(path));
    const isGateway = isGatewayCall(request);
    // Many uptime monitors send HEAD.
    const page = request.method === "GET" || request.method === "HEAD" ? pages.get(path) : undefined;
    if (page !== undefined) {
      page().then(
        (reply) => sendAnswer(response, reply),
        (error: unknown) => {
          logger.error({ page: path, err: error }, "an HTTP route failed");
          reject(response, 500);
        },
      );
      return;
    }
    if (handler === undefined && !isGrpc && !isGateway) {
      reject(response, 404);
      return;
    }
    if (cors !== undefined) writeCorsHeaders(cors, request, response);
    if (isGateway && handler?.method.methodKind !== "unary")
      rejectGatewayCall(request, response, Code.NotFound, "Not Found");
    else if (handler !== undefined) call(handler, request, response, isGateway);
    else rejectGrpcCall(request, response, Code.Unimplemented, `unknown method ${path}`);
  };

  const call = (
    handler: UniversalHandler,
    request: Request,
    response: Response,
    isGateway: boolean,
  ): void => {
    dropOversizedTimeout(request);
    const connection = ("stream" in request ? request.stream.session : undefined) ?? request.socket;
    const values = createContextValues()
      .set(rawHeadersKey, isGateway ? gatewayMetadata(request.rawHeaders) : request.rawHeaders)
      .set(connectionKey, connection)
      .set(closingKey, closing);
    const share = memory.share(response, connection);
    if (isGateway && unaryCalls.answerGateway(handler.requestPath, request, response, values, share)) return;
    const universal = universalRequestFromNodeRequest(request, response, undefined, values);
    let arrived = 0;
    const hold = (bytes: number): void => {
      arrived += bytes;
      share(bytes);
    };
    const { methodKind } = handler.method;
    if (methodKind === "unary" || methodKind === "server_streaming")
      enforceRequestTimeout(
        request,
        requestTimeoutMs,
        () => arrived,
        () => request.complete,
      );
    const counted = { ...universal, body: countedBody(bodyOf(request), hold) };
    const limited = withMessageLimits(handler, hold);
    (isGateway ? handleGatewayCall(limited, counted) : limited(counted))
      .then((responded) => {
        if (isGrpcCall(request) && responded.header !== undefined) setEncodingHeaders(responded.header);
        return sendLibraryResponse(request, response, responded);
      })
      .catch((reason: unknown) => {
        const error = ConnectError.from(reason);
        const level = error.code === Code.Aborted || error.code === Code.Canceled ? "debug" : "warn";
        logger[level]({ method: handler.requestPath, reason: error.rawMessage }, "failed to send a response");
        response.destroy();
      });
  };

  const onRequest: RpcHandler["onRequest"] = (request, response) => {
    // The request and the response both fail if the peer resets the stream, and there is no client left to notify.
    const debug = (error: Error) =>
      logger.debug({ reason: error.message }, "request failed with a connection error");
    request.on("error", debug);
    response.on("error", debug);
    if ("stream" in request) closeAfterResponse(request.stream);
    try {
      dispatch(request, response);
    } catch (reason) {
      logger.debug({ reason: reason instanceof Error ? reason.message : "unknown" }, "malformed request");
      reject(response, 400);
    }
  };
  return {
    onRequest,
    // A rejected stream skips the fast paths, and `onRequest` sends its error.
    onStream: (stream, headers, rawHeaders) =>
      rejectionOf(admit, { method: headers[":method"], url: headers[":path"], headers }) === undefined &&
      (unaryCalls.answer(stream, headers, rawHeaders) || streams.answer(stream, headers)),
  };
}

/** Returns the request body. An HTTP/1.1 body stays open after a rejection, so that the library can discard its rest. */
function bodyOf(request: Request): AsyncIterable<Uint8Array> {
  return "stream" in request ? request : request.iterator({ destroyOnReturn: false });
}

function reject(response: Response, status: number): void {
  if (response.headersSent) return void response.destroy();
  response.statusCode = status;
  response.end();
}

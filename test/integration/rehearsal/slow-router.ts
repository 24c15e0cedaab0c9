/**
 * The reference's Fog ledger router compares every result of every shard with every key image of the request
 * (`fog/ledger/enclave/impl/src/oblivious_utils.rs`), so its cost is quadratic.
 */
import type { DescMessage, DescMethodUnary, MessageInitShape } from "@bufbuild/protobuf";
import { ConnectError } from "@connectrpc/connect";
import { checkKeyImagesRequestCodec } from "@mobilecoin-ts/fog";
import { sleep, TaskQueue } from "@mobilecoin-ts/runtime";
import { grpcTransport, startServer } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import {
  FogBlockAPI,
  FogKeyImageAPI,
  FogMerkleProofAPI,
  FogUntrustedTxOutApi,
} from "@mobilecoin-ts/wire/gen/fog_ledger_pb";

/** The time per squared key image with the main network's 11 shards, outside SGX: 14 seconds for 2,000 key images. */
const MS_PER_SQUARE = 0.0035;

/** The size of one query. Encryption adds less than that to a request, so the request's size reveals their number. */
const QUERY_BYTES = checkKeyImagesRequestCodec.encode({
  queries: [{ keyImage: new Uint8Array(32), startBlock: 0n }],
}).length;

export interface SlowRouter extends AsyncDisposable {
  /** The `host:port` that clients connect to. */
  readonly address: string;
}

/**
 * Starts a relay to a Fog ledger server that adds the router's cost to each key image request. Like an enclave, it handles
 * one such request at a time, and finishes it even if the client has cancelled it.
 *
 * @param onRequest Called with the number of key images in each request.
 */
export async function startSlowRouter(
  ledger: ServiceUri,
  onRequest: (keyImageCount: number) => void,
): Promise<SlowRouter> {
  await using parts = new AsyncDisposableStack();
  const transport = parts.use(grpcTransport(ledger));
  const enclave = new TaskQueue();

  async function forward<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    { requestHeader }: { readonly requestHeader: Headers },
  ) {
    const headers = [...requestHeader].filter(([name]) => name === "chain-id");
    try {
      return (await transport.unary(method, undefined, undefined, headers, request)).message;
    } catch (cause) {
      // The error's metadata has the headers of a gRPC response, which are wrong for a client that uses HTTP.
      const { rawMessage, code } = ConnectError.from(cause);
      throw new ConnectError(rawMessage, code);
    }
  }

  const { auth, checkKeyImages } = FogKeyImageAPI.method;
  const plainMethods: DescMethodUnary[] = [
    auth,
    ...Object.values(FogMerkleProofAPI.method),
    ...Object.values(FogBlockAPI.method),
    ...Object.values(FogUntrustedTxOutApi.method),
  ];
  const server = await startServer({
    listen: { host: "127.0.0.1", port: 0 },
    routes(router) {
      for (const method of plainMethods)
        router.rpc(method, (request, call) => forward(method, request, call));
      router.rpc(checkKeyImages, async (request, call) => {
        const count = Math.floor(request.data.length / QUERY_BYTES);
        onRequest(count);
        await enclave.run(() => sleep(MS_PER_SQUARE * count ** 2));
        return forward(checkKeyImages, request, call);
      });
    },
  });
  parts.use(server);

  const running = parts.move();
  return { address: `127.0.0.1:${server.port}`, [Symbol.asyncDispose]: () => running.disposeAsync() };
}

/** The wallets of `waitingFigures`. Each follows blocks, by holding one request at Fog ledger on a dedicated TLS connection. */
import { ok } from "node:assert";
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { connect } from "node:http2";
import { Agent, request } from "node:https";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { createSecureContext } from "node:tls";
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { FogLedgerWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { grpcFrame } from "../../packages/node/service/src/grpc-frame.ts";

/** The response that announced the block to one wallet. */
export interface Release {
  /** The time of its arrival, in milliseconds since the Unix epoch. */
  readonly at: number;
  readonly bytes: number;
  readonly hasContents: boolean;
}

type Call = (message: Uint8Array) => Promise<Uint8Array>;

/** The number of wallets that connect concurrently. It is below the listener's backlog. */
const BATCH_SIZE = 100;
const ROUND_TRIP_MS = 300;
const GRPC_PREFIX_BYTES = 5;
const REJECTED = "a request was rejected; check that ulimit -n is at least 20000";

const [address, protocol, wallets] = process.argv.slice(2);
const { input, output, name } = FogLedgerWaitAPI.method.waitForBlock;
const path = `/${FogLedgerWaitAPI.typeName}/${name}`;
const secureContext = createSecureContext();

function connectHttp(): Call {
  const agent = new Agent({ keepAlive: true, maxSockets: 1, secureContext });
  const options = { method: "POST", agent, headers: { "content-type": "application/x-protobuf" } };
  return async (message) => {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(`https://${address}/gw${path}`, options, resolve).on("error", reject).end(message);
    });
    ok(response.statusCode === 200, REJECTED);
    return buffer(response);
  };
}

function connectGrpc(): Call {
  const session = connect(`https://${address}`, { secureContext });
  const headers = { ":method": "POST", ":path": path, "content-type": "application/grpc" };
  return async (message) => {
    const frame = await buffer(session.request(headers).end(grpcFrame(message)));
    ok(frame.length >= GRPC_PREFIX_BYTES, REJECTED);
    return frame.subarray(GRPC_PREFIX_BYTES);
  };
}

async function send(call: Call, blockCount: bigint) {
  const encoded = await call(
    toBinary(input, create(input, { blockCount, wantsContents: true, hasChain: true })),
  );
  return { response: fromBinary(output, encoded), bytes: encoded.length };
}

async function waitForBlock(call: Call, known: bigint): Promise<Release> {
  for (;;) {
    const { response, bytes } = await send(call, known);
    if (response.blockCount > known) {
      // The next request is part of the host's cost. Only the end of the benchmark fails it.
      send(call, response.blockCount).catch(() => {});
      return { at: Date.now(), bytes, hasContents: response.blocks.length > 0 };
    }
    await sleep(ROUND_TRIP_MS);
  }
}

void once(process, "disconnect").then(() => process.exit());
const connectWallet = protocol === "grpc" ? connectGrpc : connectHttp;
const waits: Promise<Release>[] = [];
while (waits.length < Number(wallets)) {
  const batch = Array.from({ length: BATCH_SIZE }, async () => {
    const call = connectWallet();
    const { response } = await send(call, 0n);
    waits.push(waitForBlock(call, response.blockCount));
  });
  await Promise.all(batch);
}
// The first message reports that every wallet is waiting.
process.send?.([]);
process.send?.((await Promise.all(waits)).sort((a, b) => a.at - b.at));

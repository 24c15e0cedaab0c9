/** The wallets of `waitingFigures`. Each holds one HTTP request on a dedicated connection, and checks the response. */
import { deepStrictEqual } from "node:assert";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { buffer } from "node:stream/consumers";
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { FogViewWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";

const [address, wallets] = process.argv.slice(2);
const { input, output, name } = FogViewWaitAPI.method.waitForBlock;

async function requestBlockCount(blockCount: bigint): Promise<bigint> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const options = { method: "POST", agent: false, headers: { "content-type": "application/x-protobuf" } };
    request(`http://${address}/gw/${FogViewWaitAPI.typeName}/${name}`, options, resolve)
      .on("error", reject)
      .end(toBinary(input, create(input, { blockCount })));
  });
  deepStrictEqual(response.statusCode, 200, "a request was rejected; check that ulimit -n is at least 20000");
  return fromBinary(output, await buffer(response)).blockCount;
}

async function waitForSecondBlock(): Promise<number> {
  return (await requestBlockCount(1n)) > 1n ? Date.now() : waitForSecondBlock();
}

void once(process, "disconnect").then(() => process.exit());
const waits: Promise<number>[] = [];
while (waits.length < Number(wallets)) {
  // Wait until the server has accepted each batch of connections, so that its backlog does not overflow.
  if (waits.length % 100 === 0) await requestBlockCount(0n);
  waits.push(waitForSecondBlock());
}
process.send?.((await Promise.all(waits)).sort((a, b) => a - b));

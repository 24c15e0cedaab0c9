/** The entry point of the signing thread. An error stops the thread. */
import { parentPort } from "node:worker_threads";
import { decodeAccountKey } from "@mobilecoin-ts/account";
import { txCodec } from "@mobilecoin-ts/transaction";
import { decodeUnsignedTx, LocalRingSigner, signUnsignedTx } from "@mobilecoin-ts/transaction/offline";

parentPort?.on("message", ([account, unsigned]: [Uint8Array, Uint8Array]) => {
  const signer = new LocalRingSigner(decodeAccountKey(account));
  account.fill(0);
  parentPort?.postMessage(txCodec.encode(signUnsignedTx(decodeUnsignedTx(unsigned), { signer })));
});

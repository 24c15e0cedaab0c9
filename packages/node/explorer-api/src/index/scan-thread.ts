/** The entry point of a scan thread. `workerData` is the encoded fee view key, if there is one. */
import { parentPort, workerData } from "node:worker_threads";
import { Scalar } from "@mobilecoin-ts/curve";
import type { ScannableTxOut } from "@mobilecoin-ts/transaction";
import { scanOutputs } from "./scan-outputs.ts";

const feeViewKey = workerData instanceof Uint8Array ? Scalar.fromBytesModOrder(workerData) : undefined;

parentPort?.on("message", (outputs: readonly ScannableTxOut[]) => {
  parentPort?.postMessage(scanOutputs(outputs, feeViewKey));
});

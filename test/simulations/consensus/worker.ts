/** A worker thread of `simulate.ts`. It receives a seed and responds with the simulation's result. */
import { parentPort } from "node:worker_threads";
import { simulate } from "../../../packages/protocol/scp/src/simulator/simulation.ts";

const port = parentPort;
if (port === null) throw new Error("this file is a worker thread of simulate.ts and cannot be run directly");

port.on("message", (seed: number) => {
  const start = performance.now();
  port.postMessage({ ...simulate(seed), seconds: (performance.now() - start) / 1000 });
});

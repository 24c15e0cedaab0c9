/** A worker thread of `npm run simulate -- wallet-walk`. It receives seeds and responds with their results. */
import { parentPort } from "node:worker_threads";
import { findChromium } from "../../../scripts/find-program.ts";
import { runWalk } from "./run-walk.ts";
import { ROUND } from "./walker.ts";

const chromiumPath = findChromium();
if (chromiumPath === undefined) throw new Error("no Chromium found: set CHROMIUM_PATH");

parentPort?.on("message", async (seed: number) => {
  parentPort?.postMessage(await runWalk(chromiumPath, seed, 2 * ROUND));
});

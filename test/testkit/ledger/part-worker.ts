/** The entry point of a worker thread that generates chain parts. */
import { parentPort } from "node:worker_threads";
import { makePart } from "./synthetic-outputs.ts";

parentPort?.on("message", (part) => parentPort?.postMessage(makePart(part)));

/** The entry point of a scan thread. */
import { parentPort } from "node:worker_threads";
import { answerCheck } from "../scan/check-messages.ts";

parentPort?.on("message", (request) => parentPort?.postMessage(answerCheck(request)));

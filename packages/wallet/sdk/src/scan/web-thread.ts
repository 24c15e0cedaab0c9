/** The entry point of a web worker that scans outputs. */
import { answerCheck, type CheckRequest } from "./check-messages.ts";

addEventListener("message", ({ data }: MessageEvent<CheckRequest>) => postMessage(answerCheck(data)));

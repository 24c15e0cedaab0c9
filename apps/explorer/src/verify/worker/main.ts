/** The entry point of the block verification worker. */
import type { Answer, Request } from "./messages.ts";
import { VerificationServer } from "./serve.ts";

const server = new VerificationServer((answer: Answer) => postMessage(answer));
addEventListener("message", ({ data }: MessageEvent<Request>) => void server.answer(data));

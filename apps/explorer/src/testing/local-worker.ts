import type { WorkerPort } from "../verify/verifier.ts";
import type { Answer, Request } from "../verify/worker/messages.ts";
import { VerificationServer } from "../verify/worker/serve.ts";

/** Runs the verification worker in the current thread, cloning messages as a real worker would. */
export async function startLocalWorker(): Promise<WorkerPort> {
  const listeners: ((event: { readonly data: Answer }) => void)[] = [];
  const server = new VerificationServer((answer) => {
    for (const listener of listeners) listener({ data: structuredClone(answer) });
  });
  return {
    postMessage: (request: Request) => void server.answer(structuredClone(request)),
    addEventListener: (_type, listener) => void listeners.push(listener),
  };
}

/**
 * A silent server looks the same whether it is down or the device is offline. Fog and the consensus nodes rarely fail
 * together, so an error blames the device's connection only if both have been silent since the last response from any server.
 */
import { Code, ConnectError } from "@connectrpc/connect";
import { isStalled } from "../network/call-failure.ts";

/** Tracks which of a network's services have responded to one wallet connection. */
export class Reachability {
  #hasResponded = false;
  readonly #silent = new Set<"consensus" | "fog">();

  /** Records a call that succeeded. */
  recordResponse(): void {
    this.#hasResponded = true;
    this.#silent.clear();
  }

  /** Records a call that failed. An error that a server or its proxy has sent counts as a response. */
  recordFailure(service: "consensus" | "fogView" | "fogLedger", error: unknown): void {
    if (!(error instanceof ConnectError) || error.code === Code.Canceled) return;
    if (isSilence(error)) this.#silent.add(service === "consensus" ? service : "fog");
    else this.recordResponse();
  }

  /** Whether any server has ever responded. */
  get hasResponded(): boolean {
    return this.#hasResponded;
  }

  /** Whether the device's connection is the likely cause of a failure. */
  get seemsOffline(): boolean {
    return this.#silent.size === 2;
  }
}

function isSilence(error: ConnectError): boolean {
  // A status from a server has no cause, unlike the failure of a socket.
  return (
    error.code === Code.DeadlineExceeded ||
    isStalled(error) ||
    (error.code !== Code.DataLoss && error.cause !== undefined)
  );
}

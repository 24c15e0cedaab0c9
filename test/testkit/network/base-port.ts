import { listPorts } from "../../../packages/devnet/src/plan/base-port.ts";
import { freePorts, isFree } from "../../../packages/node/service/src/run/free-ports.ts";

/**
 * Returns the first port of a free range for a devnet with one node. The node releases its ports during `mine`, and any devnet
 * that starts meanwhile would take the default ones.
 */
export async function findFreeBasePort(): Promise<number> {
  for (;;) {
    const [port = 0] = await freePorts(1);
    if ((await Promise.all(listPorts(port, 1).map(isFree))).every(Boolean)) return port;
  }
}

import { greatest } from "@mobilecoin-ts/recovery/internal";
import { UserError } from "../user-error.ts";
import { openNode, readNodeUri } from "./node-connection.ts";

const NODE_TIMEOUT_MS = 10_000;

/** Returns the highest block count among the nodes. @throws UserError if fewer than `required` of them respond */
export async function readNetworkHeight(
  uris: readonly string[],
  required: number,
  signal: AbortSignal,
): Promise<bigint> {
  const results = await Promise.all(
    uris.map(async (uri) => {
      await using node = openNode(uri, "");
      try {
        const deadline = AbortSignal.any([signal, AbortSignal.timeout(NODE_TIMEOUT_MS)]);
        return (await node.client.lastBlockInfo(deadline)).index + 1n;
      } catch (cause) {
        return new UserError(`cannot get the network's height from ${readNodeUri(uri)}`, {
          cause,
          advice: "pass only consensus nodes that are running and current, and repeat the command",
        });
      }
    }),
  );
  const counts = results.filter((result) => typeof result === "bigint");
  const failure = results.find((result) => result instanceof UserError);
  if (failure !== undefined && counts.length < required) throw failure;
  return greatest(0n, ...counts);
}

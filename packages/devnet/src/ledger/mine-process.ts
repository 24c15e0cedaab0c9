// The entry point of the process that mines blocks. It reports the number of appended blocks to its parent, and stops
// after the current block if the parent disconnects or exits.
import { reasonOf } from "@mobilecoin-ts/runtime";
import { readNetworkPlan } from "../plan/network-file.ts";
import { appendBlocks } from "./mine-blocks.ts";

const [dataDir = "", count = ""] = process.argv.slice(2);
try {
  await appendBlocks(readNetworkPlan(dataDir), Number(count), (done) => {
    // A failed send means that the parent has disconnected, which the next call detects.
    if (process.connected) process.send?.(done, () => {});
    return process.connected;
  });
  process.exit(0);
} catch (error) {
  process.stderr.write(reasonOf(error), () => process.exit(1));
}

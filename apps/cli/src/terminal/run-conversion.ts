import type { ConversionOptions } from "@mobilecoin-ts/ledger-store";
import { interruptible } from "../core/interruptible.ts";
import { Progress } from "./progress.ts";

/** Runs an atomic database conversion, showing its progress and canceling it on Ctrl-C. */
export async function runConversion<T>(convert: (options: ConversionOptions) => Promise<T>): Promise<T> {
  using progress = new Progress();
  return await interruptible("nothing was changed; run the same command to start over", (signal) =>
    convert({ signal, onProgress: (share) => progress.show(`${Math.floor(100 * share)} % converted`) }),
  );
}

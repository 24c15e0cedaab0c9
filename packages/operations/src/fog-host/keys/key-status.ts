import { z } from "zod";

export const keyStatusSchema = z.object({
  /** The keys that still have blocks to scan. `remainingBlocks` is set once a key is retired. No running host has a missing key. */
  keys: z.array(
    z.object({
      key: z.string(),
      remainingBlocks: z.number().optional(),
      isActiveHere: z.boolean(),
      /** Whether an earlier release's enclave holds the key. */
      isOutdated: z.boolean().optional(),
      /** Whether a running host can never copy the key, because only an earlier release's enclave has it. */
      isStranded: z.boolean().optional(),
      isMissing: z.boolean().optional(),
    }),
  ),
  /** The other hosts, with their ingest metrics if their private ports respond. */
  hosts: z.array(z.object({ address: z.string(), isRunning: z.boolean(), metrics: z.string().optional() })),
  problems: z.array(
    z.object({ message: z.string(), advice: z.string(), code: z.literal("restoreKey").optional() }),
  ),
});

export type KeyStatus = z.infer<typeof keyStatusSchema>;
export type KeyProblem = KeyStatus["problems"][number];

import { z } from "zod";

/** The state that a part reports to its supervisor. Parts only state facts, from which the supervisor derives the host's health. */
export const partStateSchema = z.object({
  isReady: z.boolean(),
  /** The loopback port of the part's server, if it has one. */
  port: z.number().optional(),
  /** A description of the work or the problem that keeps the part from being ready. */
  detail: z.string().optional(),
  isEnclaveSilent: z.boolean().optional(),
  isDatabaseUnreachable: z.boolean().optional(),
  /** Whether the ledger belongs to another chain than the network's nodes or the database. */
  isOnWrongChain: z.boolean().optional(),
  /** The position of the ledger sync, in blocks. `networkBlocks` is absent until a node has responded. */
  sync: z
    .object({ downloadedBlocks: z.number(), networkBlocks: z.number().optional(), isStalled: z.boolean() })
    .optional(),
});

export type PartState = Readonly<z.infer<typeof partStateSchema>>;

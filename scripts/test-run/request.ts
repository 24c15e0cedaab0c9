/** The tests that main.ts runs. The request is a file, because a list of changed tests can exceed a command line's limit. */
import { z } from "zod";

export const requestSchema = z.object({
  /** The path of the report file. */
  report: z.string(),
  verbose: z.boolean(),
  projects: z.array(z.string()),
  filters: z.array(z.string()).readonly(),
  /** An empty pattern matches every name. */
  testNamePattern: z.string(),
  shard: z.object({ index: z.number(), count: z.number() }).optional(),
});
export type TestRequest = z.infer<typeof requestSchema>;

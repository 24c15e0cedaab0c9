import { z } from "zod";

export const PLAYBOOK_SCENARIOS = ["playbook", "patroni", "move"] as const;

/** The resources that the launcher prepares outside the sandbox, and passes to its first process as JSON. */
export const HANDOVER = z.object({
  scenario: z.enum(PLAYBOOK_SCENARIOS),
  /** The directory for this run's files, which is visible on both sides. */
  directory: z.string(),
  /** The layer that `writeAdditions` wrote. */
  additions: z.string(),
  /** The packed release. */
  tarball: z.string(),
  /** The directory of an empty control group, below which the machines create theirs. */
  cgroup: z.string(),
  /** The package registries. Their Unix sockets are the sandbox's only connections to the outside. */
  registries: z.array(z.object({ host: z.string(), port: z.number(), socket: z.string() })),
  /** The file in which the launcher stores the ID of a process that has the sandbox's network and mounts. */
  pidFile: z.string(),
  /** Whether to wait for a person's commands instead of running the checks. */
  isKept: z.boolean(),
});

export type Handover = z.infer<typeof HANDOVER>;

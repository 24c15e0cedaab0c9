/**
 * The CPU and memory that each container requests. The memory is also its limit. `docs/operators/sizing.md` explains
 * the figures, and a test checks that it lists the same ones. The memory of Fog routers and stores is computed in
 * `fog.ts`.
 */
export const RESOURCES = {
  "consensus-node": { cpu: "2", memory: "6Gi" },
  "ledger-distribution": { cpu: "100m", memory: "1Gi" },
  "ledger-sync": { cpu: "250m", memory: "1Gi" },
  watcher: { cpu: "100m", memory: "1Gi" },
  "fog-ingest-server": { cpu: "1", memory: "7Gi" },
  "fog-report-server": { cpu: "250m", memory: "512Mi" },
  postgres: { cpu: "1", memory: "2Gi" },
  seaweedfs: { cpu: "250m", memory: "1Gi" },
  /** The admin gateway, `aesmd`, init containers and jobs. */
  small: { cpu: "50m", memory: "512Mi" },
} as const satisfies Record<string, Resources>;

export interface Resources {
  readonly cpu: string;
  readonly memory: string;
}

import { availableParallelism } from "node:os";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { createGlobs, OFFLINE_TIERS, type Tier, UNIT_POLL } from "./scripts/test-run/tiers.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** Whether a soak test runs at full size. */
    isFullSize: boolean;
  }
}

// Timeouts catch hangs and do not measure speed. A busy machine can be ten times slower than an idle one.
const TIMEOUT_MS = 300_000;

/**
 * These tiers run together, with more workers than cores, because their processes often wait for each other. Vitest caps
 * a percentage at the number of cores. It starts the projects in alphabetical order, so the slow tier's short files keep
 * the cores busy while the last servers finish.
 */
const WAITING = { sequence: { groupOrder: 1 }, maxWorkers: Math.ceil(1.5 * availableParallelism()) };

function defineTier(
  tier: Tier,
  overrides: TestProjectInlineConfiguration["test"] = {},
): TestProjectInlineConfiguration {
  return {
    test: {
      name: tier,
      include: createGlobs(tier),
      provide: { isFullSize: tier === "long" },
      testTimeout: TIMEOUT_MS,
      hookTimeout: TIMEOUT_MS,
      // Time out before the test does, so that the error names the pending assertion.
      expect: { poll: tier === "unit" ? UNIT_POLL : { timeout: 0.8 * TIMEOUT_MS } },
      // Tests that listen need separate processes. A child process holds its parent's sockets while it starts, so one
      // thread's `spawn` would keep a port in use that another thread has just closed.
      pool: OFFLINE_TIERS.includes(tier) ? "threads" : "forks",
      maxWorkers: "100%",
      // Reloading all packages for every file would take as much CPU time as the tests themselves.
      isolate: false,
      // Node.js runs the sources directly. Vite's transformed code takes 25% more CPU time.
      experimental: { viteModuleRunner: false },
      setupFiles: [
        "scripts/test-run/exit-code.ts",
        "scripts/test-run/property-tests.ts",
        "scripts/test-run/scrypt-cache.ts",
        ...(OFFLINE_TIERS.includes(tier) ? ["scripts/test-run/no-ports.ts"] : []),
      ],
      // The AWS client queries the instance metadata service for credentials, which no test may do.
      env: { AWS_EC2_METADATA_DISABLED: "true" },
      ...overrides,
    },
  };
}

/** Defines the project for a tier's `reload` tests, which need Vite's module runner. */
function defineReloadTests(
  tier: Tier,
  overrides: TestProjectInlineConfiguration["test"] = {},
): TestProjectInlineConfiguration {
  return defineTier(tier, {
    ...overrides,
    name: `${tier} reload`,
    include: createGlobs(tier, { reload: true }),
    experimental: { viteModuleRunner: true },
  });
}

// A project's name starts with its tier.
export default defineConfig({
  test: {
    projects: [
      defineTier("unit"),
      defineReloadTests("unit"),
      defineTier("slow", WAITING),
      defineReloadTests("slow", WAITING),
      defineTier("upstream"),
      defineTier("network", WAITING),
      defineTier("postgres", WAITING),
      defineTier("browser", WAITING),
      defineTier("long", { sequence: { groupOrder: 2 } }),
    ],
  },
});

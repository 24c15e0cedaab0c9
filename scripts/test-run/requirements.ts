/** The programs and system features that tests and simulations need, and that npm does not install. */
import { spawnSync } from "node:child_process";
import { existsSync, globSync } from "node:fs";
import { hasHelm } from "../../deploy/chart.ts";
import { findChromium, findProgram } from "../find-program.ts";
import { RELEASES } from "../release/releases.ts";
import type { Tier } from "./tiers.ts";

interface Probe {
  readonly isPresent: () => boolean;
  readonly fix: string;
}

const PROBES = {
  Chromium: { isPresent: () => existsSync(findChromium() ?? ""), fix: "install it, or set CHROMIUM_PATH" },
  Firefox: probeVariable("FIREFOX_PATH", "firefox-esr", "firefox"),
  WebKit: probeVariable("WEBKIT_DRIVER_PATH", "WebKitWebDriver"),
  Xvfb: probeVariable("XVFB_PATH", "Xvfb"),
  Synapse: probeVariable("SYNAPSE_PATH", "synapse_homeserver"),
  PostgreSQL: {
    isPresent: () =>
      Boolean(process.env.MOBILECOIN_TEST_POSTGRES) &&
      (globSync("/usr/lib/postgresql/*/bin/pg_ctl").length > 0 || succeeds("pg_ctl", "--version")),
    fix: "install its server programs, and set MOBILECOIN_TEST_POSTGRES to the URL of a running server",
  },
  "Helm 4": { isPresent: hasHelm, fix: "put it before any other Helm version on the PATH" },
  Kubernetes: probePath("kubectl", "etcd", "kube-apiserver", "kube-controller-manager"),
  Gramine: probePath("gramine-direct", "gramine-manifest"),
  Prometheus: probePath("prometheus", "promtool"),
  Alertmanager: probePath("prometheus-alertmanager", "amtool"),
  PgBouncer: probePath("pgbouncer"),
  pgBackRest: probePath("pgbackrest", "pg_createcluster"),
  HAProxy: probePath("haproxy"),
  Caddy: probePath("caddy"),
  Compose: {
    // Version 1 rejects this option, and the current file format.
    isPresent: () => succeeds("docker-compose", "version", "--format", "json"),
    fix: "put docker-compose 2 or later on the PATH; it needs no container engine",
  },
  OpenSSL: probePath("openssl"),
  "lmdb-utils": probePath("mdb_dump"),
  iproute2: probePath("ip"),
  "ansible-lint": probePath("ansible-lint"),
  nginx: probePath("nginx"),
  curl: probePath("curl"),
  jq: probePath("jq"),
  "user namespaces": {
    isPresent: () => succeeds("unshare", "--map-root-user", "--mount", "true"),
    fix: "install util-linux, and allow unprivileged user namespaces",
  },
  "Git history": {
    isPresent: () => RELEASES.every(({ commit }) => succeeds("git", "cat-file", "-e", commit)),
    fix: "run git fetch --unshallow",
  },
} satisfies Record<string, Probe>;

export type Requirement = keyof typeof PROBES;

/** The requirements of each tier of test files. Simulations declare theirs in their catalog. */
export const TIER_NEEDS: Readonly<Record<Tier, readonly Requirement[]>> = {
  unit: ["OpenSSL"],
  slow: ["OpenSSL", "lmdb-utils", "ansible-lint"],
  upstream: [],
  network: ["Helm 4", "Prometheus", "Alertmanager", "nginx", "Caddy", "OpenSSL", "user namespaces"],
  postgres: ["PostgreSQL", "PgBouncer", "OpenSSL"],
  browser: ["Chromium"],
  long: [
    "Chromium",
    "Firefox",
    "WebKit",
    "Xvfb",
    "PostgreSQL",
    "pgBackRest",
    "Prometheus",
    "HAProxy",
    "Caddy",
    "Compose",
    "Gramine",
    "Synapse",
    "ansible-lint",
    "OpenSSL",
    "curl",
    "jq",
    "user namespaces",
    "Git history",
  ],
};

/** Returns a message for each requirement that this machine does not meet. */
export function listMissing(needs: readonly Requirement[]): string[] {
  return [...new Set(needs)]
    .filter((name) => !PROBES[name].isPresent())
    .map((name) => `missing ${name}: ${PROBES[name].fix}`);
}

function succeeds(program: string, ...args: string[]): boolean {
  return spawnSync(program, args, { cwd: import.meta.dirname, stdio: "ignore" }).status === 0;
}

function probePath(...programs: string[]): Probe {
  return {
    isPresent: () => programs.every((program) => succeeds("sh", "-c", `command -v ${program}`)),
    fix: `put ${programs.join(", ")} on the PATH`,
  };
}

function probeVariable(variable: string, ...names: string[]): Probe {
  return {
    isPresent: () => existsSync(findProgram(variable, names) ?? ""),
    fix: `install ${names.join(" or ")}, or set ${variable}`,
  };
}

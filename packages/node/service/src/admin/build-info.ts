import { arch, platform } from "node:process";
import type { ConnectRouter } from "@connectrpc/connect";
import { BuildInfoApi } from "@mobilecoin-ts/wire/gen/build_info_pb";

/** A server's build information, with the same fields as in the reference (04 section 2.9.4). */
export interface BuildInfo {
  readonly gitCommit: string;
  readonly profile: string;
  readonly debug: string;
  readonly optLevel: string;
  readonly debugAssertions: string;
  readonly targetArch: string;
  readonly targetFeature: string;
  readonly rustflags: string;
  /** `HW` on SGX hardware, `SW` in simulation. */
  readonly sgxMode: string;
}

/**
 * Returns build information, filling in defaults for the current architecture and SGX simulation mode. Published
 * packages include the commit that they were built from.
 */
export function buildInfo(known: Partial<BuildInfo> = {}): BuildInfo {
  return {
    gitCommit: process.env.GIT_COMMIT ?? "unknown",
    profile: "release",
    debug: "false",
    optLevel: "",
    debugAssertions: "false",
    targetArch: arch === "x64" ? "x86_64" : arch === "arm64" ? "aarch64" : arch,
    targetFeature: "",
    rustflags: "",
    sgxMode: "SW",
    ...known,
  };
}

const SYSTEMS: Readonly<Partial<Record<NodeJS.Platform, string>>> = { darwin: "macos", win32: "windows" };

/** Serializes build information as JSON, with the field names that the reference's tools print. */
export function buildInfoJson(info: BuildInfo): string {
  return JSON.stringify({
    GIT_COMMIT: info.gitCommit,
    MOBILECOIN_GIT_COMMIT: info.gitCommit,
    PROFILE: info.profile,
    DEBUG: info.debug,
    OPT_LEVEL: info.optLevel,
    DEBUG_ASSERTIONS: info.debugAssertions,
    TARGET_ARCH: info.targetArch,
    TARGET_OS: SYSTEMS[platform] ?? platform,
    TARGET_FEATURE: info.targetFeature,
    RUSTFLAGS: info.rustflags,
    SGX_MODE: info.sgxMode,
  });
}

/** Registers `build_info.BuildInfoApi`. */
export function buildInfoRoutes(router: ConnectRouter, info: BuildInfo = buildInfo()): void {
  router.service(BuildInfoApi, { getBuildInfo: () => ({ ...info }) });
}

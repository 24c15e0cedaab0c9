import { existsSync, readFileSync } from "node:fs";

/** The settings of a unit that the test applies. */
export interface Unit {
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** The paths of the environment files. A leading `-` marks an optional file. */
  readonly environmentFiles: readonly string[];
  /** The absolute path of the state directory. */
  readonly stateDirectory: string;
  readonly workingDirectory: string;
  readonly umask: string;
}

/** The lines that describe how the test always runs a unit. */
const ASSUMED = [
  "Type=exec",
  "User=mobilecoin",
  "Group=mobilecoin",
  "ProtectSystem=strict",
  "ProtectHome=yes",
  "PrivateTmp=yes",
  "PrivateDevices=yes",
  "KillMode=mixed",
  "CapabilityBoundingSet=",
  "AmbientCapabilities=",
  // The test grants no capabilities, and uses no port that needs this one.
  "CapabilityBoundingSet=CAP_NET_BIND_SERVICE",
  "AmbientCapabilities=CAP_NET_BIND_SERVICE",
];

/** The directives that are accepted but not applied: ordering, restarts, limits and kernel restrictions. */
const NOT_APPLIED =
  `Description Wants After WantedBy Restart RestartSec OOMPolicy TimeoutStopSec StateDirectoryMode LimitNOFILE
  ProtectClock ProtectHostname ProtectControlGroups ProtectKernelLogs ProtectKernelModules ProtectKernelTunables ProtectProc
  NoNewPrivileges LockPersonality RestrictNamespaces RestrictRealtime RestrictSUIDSGID RestrictAddressFamilies RemoveIPC
  SystemCallArchitectures SystemCallFilter SystemCallErrorNumber`.split(/\s+/);

/**
 * Reads a unit, or one instance of a template unit.
 *
 * @throws Error if the unit has a line that the test does not understand.
 */
export function readUnit(file: string, instance: string): Unit {
  const remaining = assignments(
    readFileSync(file, "utf8")
      .replaceAll(/^\[\w+\]$/gm, "")
      .replaceAll("%i", instance),
    file,
  ).filter(([key, value]) => !NOT_APPLIED.includes(key) && !ASSUMED.includes(`${key}=${value}`));
  const unknown = new Set(remaining);
  const take = (directive: string): string[] =>
    remaining
      .filter(([key]) => key === directive)
      .map((line) => {
        unknown.delete(line);
        return line[1];
      });
  const unit = {
    command: take("ExecStart").flatMap((command) => command.split(" ")),
    environment: Object.fromEntries(assignments(take("Environment").join("\n"), file)),
    environmentFiles: take("EnvironmentFile"),
    stateDirectory: `/var/lib/${take("StateDirectory").join()}`,
    workingDirectory: take("WorkingDirectory").join(),
    umask: take("UMask").join(),
  };
  if (unknown.size > 0)
    throw new Error(`cannot run ${file}: ${[...unknown].map((line) => line.join("=")).join(", ")}`);
  return unit;
}

/**
 * Returns a unit's variables. Later files override earlier ones.
 *
 * @param locate Returns the place in the sandbox of a path on the machine.
 */
export function readEnvironment(
  { environment, environmentFiles }: Unit,
  locate: (path: string) => string,
): Record<string, string> {
  return Object.fromEntries([
    ...Object.entries(environment),
    ...environmentFiles.flatMap((entry) => {
      const file = locate(entry.replace(/^-/, ""));
      return entry.startsWith("-") && !existsSync(file) ? [] : assignments(readFileSync(file, "utf8"), entry);
    }),
  ]);
}

/** Parses `KEY=value` lines. It rejects quotes and escapes, which systemd and container engines read differently. */
function assignments(text: string, file: string): [string, string][] {
  const lines = text.split("\n").filter((line) => line !== "" && !line.startsWith("#"));
  return lines.map((line) => {
    const [, key, value = ""] = /^(\w+)=([^"'\\]*)$/.exec(line) ?? [];
    if (key === undefined) throw new Error(`cannot read this line of ${file}: ${line}`);
    return [key, value];
  });
}

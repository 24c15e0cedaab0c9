/** The read-only layers of a blank machine: a cached Debian 12 root, and the additions that depend on the test machine. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { findProgram } from "../../../../scripts/find-program.ts";
import { PLAYBOOK_CACHE } from "../paths.ts";

export const DEBIAN_ROOT = join(PLAYBOOK_CACHE, "debian-12");

/** The packages that a hosting provider's image has, and the library that Node.js needs. */
const INSTALLED =
  "systemd,systemd-sysv,dbus,openssh-server,python3,ca-certificates,iproute2,procps,libatomic1";
/** The packages of the playbook and of Patroni. They are only downloaded, to save time in each run. */
const DOWNLOADED =
  "postgresql pgbackrest cron haproxy gettext-base curl openssl prometheus prometheus-alertmanager patroni python3-etcd etcd-server";
/** The units that would change the kernel, the clock or the disks, which the machines share with the test machine. */
const MASKED_UNITS = [
  "systemd-sysctl.service",
  "systemd-binfmt.service",
  "proc-sys-fs-binfmt_misc.automount",
  "proc-sys-fs-binfmt_misc.mount",
  "systemd-modules-load.service",
  "modprobe@.service",
  "systemd-udevd.service",
  "systemd-timesyncd.service",
  "systemd-journald-audit.socket",
  "systemd-remount-fs.service",
  "sys-kernel-config.mount",
  "sys-kernel-debug.mount",
  "sys-kernel-tracing.mount",
  "sys-fs-fuse-connections.mount",
  "dev-hugepages.mount",
  "fstrim.timer",
  "e2scrub_all.timer",
  "e2scrub_reap.service",
];
/** The units that would take the package manager's lock at a random time, or need a terminal. */
const UNWANTED_UNITS = ["apt-daily.timer", "apt-daily-upgrade.timer", "getty.target"];

/** Builds the Debian root unless it is cached. Throws if the build fails or `signal` aborts. */
export async function buildDebianRoot(signal: AbortSignal): Promise<void> {
  if (fs.existsSync(DEBIAN_ROOT)) return;
  fs.mkdirSync(PLAYBOOK_CACHE, { recursive: true });
  using staging = fs.mkdtempDisposableSync(join(PLAYBOOK_CACHE, "staging-"));
  const root = join(staging.path, "root");
  const script = `debootstrap --variant=minbase --include=${INSTALLED} bookworm "$ROOT" $MIRROR
    printf %s "$APT_SETTINGS" > "$ROOT/etc/apt/apt.conf.d/99test-machine"
    chroot "$ROOT" apt-get update
    chroot "$ROOT" apt-get install --yes --download-only --no-install-recommends ${DOWNLOADED}
    rm -r "$ROOT"/var/lib/apt/lists/*
    : > "$ROOT/etc/machine-id"
    : > "$ROOT/etc/resolv.conf"`;
  const namespaces = ["--mount", "--uts", "--ipc", "--pid", "--fork", "--kill-child"];
  const build = spawn("unshare", [...namespaces, "sh", "-ec", script], {
    env: { PATH: "/usr/sbin:/usr/bin:/sbin:/bin", ROOT: root, ...readAptConfiguration() },
    stdio: ["ignore", "ignore", "inherit"],
  });
  signal.addEventListener("abort", () => build.kill("SIGKILL"));
  const [status] = await once(build, "close");
  if (status !== 0) throw new Error(`the build of the Debian root exited with status ${status}`);
  // A concurrent run may have finished first.
  if (!fs.existsSync(DEBIAN_ROOT)) fs.renameSync(root, DEBIAN_ROOT);
}

/** Returns this machine's Debian mirror, which is empty on another distribution, and its settings for a mirror's dates. */
function readAptConfiguration(): { MIRROR: string; APT_SETTINGS: string } {
  const read = (program: string, ...args: string[]) => execFileSync(program, args, { encoding: "utf8" });
  const mirrors = read("apt-get", "indextargets", "--format", "$(REPO_URI)", "Label: Debian");
  return {
    MIRROR: mirrors.split("\n")[0] ?? "",
    APT_SETTINGS: read("apt-config", "dump", "Acquire::Check-Date", "Acquire::Check-Valid-Until"),
  };
}

/** Returns the URL of the mirror that the Debian root uses. */
export function readMirror(): URL {
  const [, url = ""] = fs.readFileSync(join(DEBIAN_ROOT, "etc/apt/sources.list"), "utf8").split(" ");
  return new URL(url);
}

/** Writes the layer that adds this machine's Node.js and npm, with its npm registry, and masks units. */
export function writeAdditions(layer: string, registry: URL): void {
  const prepare = (path: string) => {
    fs.mkdirSync(dirname(join(layer, path)), { recursive: true });
    return join(layer, path);
  };
  const npm = dirname(dirname(fs.realpathSync(findProgram("npm_execpath", ["npm"]) ?? "npm")));
  fs.cpSync(process.execPath, prepare("usr/local/bin/node"));
  fs.cpSync(npm, prepare("usr/local/lib/node_modules/npm"), { recursive: true, verbatimSymlinks: true });
  fs.symlinkSync("../lib/node_modules/npm/bin/npm-cli.js", prepare("usr/local/bin/npm"));

  const settings = [`registry=${registry}`, "prefer-offline=true", "update-notifier=false"];
  // Only npm trusts a private registry's CA, so that the playbook finds an ordinary trust store.
  const authorities = process.env.NODE_EXTRA_CA_CERTS;
  if (authorities) {
    fs.copyFileSync(authorities, prepare("root/registry-ca.pem"));
    settings.push("cafile=/root/registry-ca.pem");
  }
  fs.writeFileSync(prepare("root/.npmrc"), `${settings.join("\n")}\n`);

  for (const unit of [...MASKED_UNITS, ...UNWANTED_UNITS]) {
    fs.symlinkSync("/dev/null", prepare(`etc/systemd/system/${unit}`));
  }
}

/** Runs the tasks that move the keys. Directories stand in for the machine and the drives. */
import {
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempDisposableSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
} from "node:fs";
import { describe, expect, test } from "vitest";
import { hasAnsible, PlaybookTasks } from "./playbook-tasks.ts";

const ROOT_KEY = "host/certificates/root.key";
const SIGNING_KEY = "gramine/enclave-key.pem";
const CHECK = "check-key-destinations.yaml";
const MOVE = "move-keys.yaml";
const FILES = {
  "enclave-key.pem": "secret signing key\n",
  "root.key": "secret root key\n",
  "root.pem": "certificate\n",
  token: "secret token\n",
};

class Site extends PlaybookTasks {
  /** The second drive needs another filesystem. */
  readonly #memory = mkdtempDisposableSync("/dev/shm/fog-drive-");

  constructor(hasKeys = true) {
    super();
    mkdirSync(this.locate("a"));
    symlinkSync(this.#memory.path, this.locate("b"));
    if (!hasKeys) return;
    this.write(ROOT_KEY, FILES["root.key"]);
    this.write(SIGNING_KEY, FILES["enclave-key.pem"]);
    this.write("host/certificates/root.pem", FILES["root.pem"]);
    this.write("host/token", FILES.token);
  }

  runWith(files: string[], drives: string[] | undefined, procedure = "create", flags: string[] = []) {
    const vars = {
      fog_key_destinations: drives?.map((drive) => this.locate(drive)) ?? null,
      fog_procedure: procedure,
      fog_machine: { has_host: existsSync(this.locate("host")) },
    };
    const overrides = { fog_host_directory: this.locate("host"), fog_signing_key: this.locate(SIGNING_KEY) };
    return this.run(files, { vars, overrides, flags });
  }

  readDrive(drive: string): Record<string, string> {
    const names = readdirSync(this.locate(drive));
    return Object.fromEntries(names.map((name) => [name, this.read(`${drive}/${name}`)]));
  }

  listKeys(): string[] {
    return [ROOT_KEY, SIGNING_KEY].filter((key) => existsSync(this.locate(key)));
  }

  /** Makes the drives appear to be on these devices. The disk of `/dev/sda1` is `sda`. */
  setDevices(a: string, b: string): void {
    this.write(
      "bin/df",
      `#!/bin/sh\necho Filesystem\ncase $2 in */a) echo ${a} 1 ;; *) echo ${b} 1 ;; esac\n`,
      0o755,
    );
    this.write(
      "bin/lsblk",
      '#!/bin/sh\nname=$(basename "$6")\necho "part $name"\necho "disk $name" | tr -d 0-9\n',
      0o755,
    );
  }

  override [Symbol.dispose](): void {
    this.#memory.remove();
    super[Symbol.dispose]();
  }
}

describe.runIf(hasAnsible && process.platform === "linux")("the playbook's keys", () => {
  test("move to both drives after an interrupted copy, privately and without appearing in the output", async () => {
    using site = new Site();
    site.write("a/root.key", FILES["root.key"], 0o644);
    site.write("b/.root.key.partial", "secret ro");
    site.setDevices("/dev/sda1", "/dev/sdb1");
    const { ok, output } = await site.runWith([CHECK, MOVE], ["a", "b"], "create", ["-vvvv", "--diff"]);
    expect(ok, output).toBe(true);
    expect([site.readDrive("a"), site.readDrive("b")]).toEqual([FILES, FILES]);
    for (const path of Object.keys(FILES).flatMap((name) => [`a/${name}`, `b/${name}`]))
      expect(statSync(site.locate(path)).mode & 0o777).toBe(0o600);
    expect(site.listKeys()).toEqual([]);
    expect(site.read("host/token")).toBe(FILES.token);
    for (const secret of Object.values(FILES).filter((text) => text.startsWith("secret"))) {
      expect(output).not.toContain(secret.trim());
      expect(output).not.toContain(btoa(secret));
    }

    const repeated = await site.runWith([CHECK, MOVE], ["detached-a", "detached-b"]);
    expect(repeated).toMatchObject({ ok: true, output: expect.stringContaining("changed=0") });
  });

  test.for<[string, string[] | undefined, (site: Site) => unknown, string]>([
    ["no destinations", undefined, () => {}, "two directories"],
    ["one destination", ["a"], () => {}, "two directories"],
    ["a detached drive", ["a", "c"], () => {}, "is not a directory"],
    ["two names for a directory", ["a", "c"], (site) => symlinkSync("a", site.locate("c")), "same directory"],
    ["a directory in the other", ["a/c", "a"], (site) => mkdirSync(site.locate("a/c")), "contains the other"],
    ["one filesystem", ["a", "c"], (site) => mkdirSync(site.locate("c")), "on the same drive"],
    ["one disk", ["a", "b"], (site) => site.setDevices("/dev/sda1", "/dev/sda2"), "on the same drive"],
    [
      "one disk of a Mac",
      ["a", "b"],
      (site) => site.setDevices("/dev/disk4s1", "/dev/disk4s2"),
      "on the same drive",
    ],
    ["another Fog's key", ["a", "b"], (site) => site.write("b/root.key", "other"), "a different root.key"],
  ])("are not created with %s", async ([, drives, prepare, problem]) => {
    using site = new Site(false);
    prepare(site);
    expect(await site.runWith([CHECK], drives)).toEqual({
      ok: false,
      output: expect.stringContaining(problem),
    });
  });

  test.runIf(statSync("/media", { throwIfNoEntry: false })?.dev === statSync("/").dev)(
    "are not copied to the mount point of a detached drive",
    async () => {
      using site = new Site();
      symlinkSync("/media", site.locate("c"));
      expect(await site.runWith([CHECK], ["a", "c"])).toEqual({
        ok: false,
        output: expect.stringContaining("no drive is mounted"),
      });
    },
  );

  test.for<[string, (site: Site) => unknown, string]>([
    ["a different key", (site) => site.write("b/enclave-key.pem", "other"), "a different enclave-key.pem"],
    ["a link", (site) => symlinkSync("../a/root.key", site.locate("b/root.key")), "not a separate copy"],
    [
      "a hard link",
      (site) => linkSync(site.locate(ROOT_KEY), site.locate("a/root.key")),
      "not a separate copy",
    ],
    ["the other's disk", (site) => site.setDevices("/dev/sda1", "/dev/sda2"), "on the same drive"],
    ["no room for a file", (site) => mkdirSync(site.locate("b/.root.key.partial")), "No key was deleted"],
  ])("stay on the machine if a drive has %s", async ([, prepare, problem]) => {
    using site = new Site();
    prepare(site);
    expect(await site.runWith([MOVE], ["a", "b"])).toEqual({
      ok: false,
      output: expect.stringContaining(problem),
    });
    expect(site.listKeys()).toEqual([ROOT_KEY, SIGNING_KEY]);
  });

  test("stay on the machine if a copy differs from the original", async () => {
    using site = new Site();
    const vars = { fog_key_destinations: [site.locate("a"), site.locate("b")] };
    const overrides = {
      fog_host_directory: site.locate("host"),
      fog_signing_key: site.locate(SIGNING_KEY),
      fog_key_files: { [site.locate(ROOT_KEY)]: "another checksum" },
    };
    const result = await site.run([MOVE], { vars, overrides });
    expect(result).toEqual({ ok: false, output: expect.stringContaining("after it was written") });
    expect(site.listKeys()).toEqual([ROOT_KEY, SIGNING_KEY]);
  });

  test("of an existing Fog stay on the machine, with a warning, until it has destinations", async () => {
    using site = new Site();
    const result = await site.runWith([CHECK, MOVE], undefined, "update");
    expect(result).toEqual({ ok: true, output: expect.stringContaining("Set fog_key_destinations") });
    expect(site.listKeys()).toEqual([ROOT_KEY, SIGNING_KEY]);
  });

  test("leave the machine again after an upgrade has used the signing key", async () => {
    using site = new Site();
    rmSync(site.locate(ROOT_KEY));
    site.write("a/token", "an earlier token");
    expect((await site.runWith([CHECK, MOVE], ["a", "b"], "update")).ok).toBe(true);
    expect(site.readDrive("b")).toEqual({ "enclave-key.pem": FILES["enclave-key.pem"] });
    expect(site.listKeys()).toEqual([]);
  });
});

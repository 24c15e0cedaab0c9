import { describe, expect, test } from "vitest";
import { ScriptedMachine } from "./scripted-machine.ts";

const SCRIPT = "deploy/fog/install-sgx.sh";
const CONFIGURATION = "etc/sgx_default_qcnl.conf";
const URL = "https://pccs.invalid/";

function formatConfiguration(url: string): string {
  return `{\n  // "pccs_url": "https://example.invalid/"\n  "pccs_url": "${url}"\n  ,"use_secure_cert": true\n}\n`;
}

const CREATE_SOCKET = 'mkdir -p "$ROOT/var/run/aesmd" && touch "$ROOT/var/run/aesmd/aesm.socket"';

function createMachine(standIns: Record<string, string> = {}): ScriptedMachine {
  const machine = new ScriptedMachine({
    curl: `case $7 in
      */distro/Debian12/sgx_debian_local_repo.tgz) tar -czf "$6" -C "$ROOT/intel" sgx_debian_local_repo ;;
      https://packages.gramineproject.io/gramine-keyring-bookworm.gpg) echo "Gramine's key" >"$6" ;;
      *) exit 22 ;;
      esac`,
    "apt-get": 'case "$*" in *gramine*) touch "$ROOT/installed" ;; esac',
    "dpkg-query": '[ -e "$ROOT/installed" ] && printf "hold ok installed"',
    "apt-mark": ":",
    dpkg: ":",
    systemctl: CREATE_SOCKET,
    "is-sgx-available": '[ -e "$ROOT/var/run/aesmd/aesm.socket" ]',
    ...standIns,
  });
  machine.write("intel/sgx_debian_local_repo/keys/intel-sgx.key", "Intel's key");
  machine.write(CONFIGURATION, formatConfiguration("https://localhost:8081/sgx/certification/v4/"));
  return machine;
}

describe.runIf(process.platform === "linux")("install-sgx.sh", () => {
  test("replaces Intel's repository for Ubuntu with its build for Debian 12, and holds only Gramine", () => {
    using machine = createMachine();
    machine.write("etc/apt/sources.list.d/intel-sgx.list", "deb https://intel.invalid/ubuntu jammy main");
    const { status, calls } = machine.run([SCRIPT, URL]);
    expect(status).toBe(0);
    expect(machine.readTree("etc/apt")).toEqual({
      "keyrings/gramine-keyring-bookworm.gpg": "Gramine's key\n",
      "keyrings/intel-sgx-keyring.asc": "Intel's key",
      "sources.list.d/gramine.list": expect.stringContaining("/gramine-keyring-bookworm.gpg] https:"),
      "sources.list.d/intel-sgx.list": expect.stringContaining(
        "file:///opt/intel/sgx_debian_local_repo bookworm",
      ),
    });
    expect(calls.join("\n")).toMatch(/^apt-get install .* gramine=1\.9\* /m);
    expect(calls).toContain("apt-mark hold gramine");
  });

  test("downloads nothing, keeps Gramine and leaves aesmd running when it is repeated", () => {
    using machine = createMachine();
    expect(machine.run([SCRIPT, URL]).calls).toContain("systemctl stop aesmd");
    const { status, calls } = machine.run([SCRIPT, URL]);
    expect(status).toBe(0);
    expect(calls.filter((call) => /^curl|^apt-get.*gramine|^systemctl (stop|restart)/.test(call))).toEqual(
      [],
    );
  });

  test.each([
    ["https://pccs.invalid", "https://pccs.invalid/sgx/certification/v4/"],
    ["https://pccs.invalid:8081/", "https://pccs.invalid:8081/sgx/certification/v4/"],
    ["https://pccs.invalid/sgx/certification/v4", "https://pccs.invalid/sgx/certification/v4/"],
    ["https://pccs.invalid/sgx/certification/v3/", "https://pccs.invalid/sgx/certification/v3/"],
    ["https://pccs.invalid/a&b|$(c)'", "https://pccs.invalid/a&b|$(c)'/sgx/certification/v4/"],
  ])("configures %s as %s", (given, expected) => {
    using machine = createMachine();
    expect(machine.run([SCRIPT, given]).status).toBe(0);
    expect(machine.read(CONFIGURATION)).toBe(formatConfiguration(expected));
  });

  test.each(["pccs.invalid", 'https://a/"', "https://a/\\", "https://a/\nb", "https://a/?b"])(
    "rejects %j before it changes anything",
    (url) => {
      using machine = createMachine();
      expect(machine.run([SCRIPT, url])).toMatchObject({ status: 1, calls: [] });
    },
  );

  test("waits for the socket of aesmd before it checks SGX", () => {
    using machine = createMachine({ systemctl: ":", sleep: CREATE_SOCKET });
    expect(machine.run([SCRIPT, URL]).status).toBe(0);
  });

  test("fails if aesmd never creates its socket", () => {
    using machine = createMachine({ systemctl: ":", sleep: ":" });
    const { status, stderr } = machine.run([SCRIPT, URL]);
    expect(status).toBe(1);
    expect(stderr).toContain("journalctl --unit aesmd");
  });

  test("completes after it was killed anywhere", () => {
    using reference = createMachine();
    const { calls } = reference.run([SCRIPT, URL]);
    expect(calls.length).toBeGreaterThan(10);
    for (let call = 1; call <= calls.length; call++) {
      using machine = createMachine();
      expect(machine.run([SCRIPT, URL], { CRASH_AT: `${call}` }).calls.length).toBeGreaterThanOrEqual(call);
      expect(machine.run([SCRIPT, URL]).status).toBe(0);
      for (const directory of ["etc", "opt"])
        expect(machine.readTree(directory)).toEqual(reference.readTree(directory));
    }
  });
});

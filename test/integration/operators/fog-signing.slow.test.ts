import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { CapacityPlanner } from "../../../packages/operations/src/fog-host/planning/capacities.ts";
import { calculateMapCosts } from "../../../packages/operations/src/fog-host/planning/map-costs.ts";
import { ScriptedMachine } from "./scripted-machine.ts";

const PROJECT = join(import.meta.dirname, "../../..");
const SCRIPT = "deploy/fog/sign-enclaves.sh";
const ENCLAVES = "etc/mobilecoin/enclaves";
const KEY = "home/.config/gramine/enclave-key.pem";
const LIBRARY = "usr/lib/x86_64-linux-gnu/libstdc++.so.6";

const REAL_COMMAND = `exec "${process.execPath}" "${PROJECT}/apps/cli/src/main.ts" "$@"`;
/** Prints the options as a manifest, which takes much less time than the real command. */
const QUICK_COMMAND = `for word; do case $word in */files/*) echo "\\"file:$word\\"" ;; */work) ;; *) echo "$word" ;; esac; done`;

function createMachine(mobilecoin = QUICK_COMMAND): ScriptedMachine {
  const machine = new ScriptedMachine({
    mobilecoin,
    "next-mobilecoin": `${QUICK_COMMAND}; echo next release`,
    node: ":",
    // Like Gramine's tools, these hash the trusted files, and never overwrite a key.
    "gramine-manifest": `set -e; cp "$1" "$2"
      for file in "$ROOT/gramine" $(grep -o "$ROOT[^\\"]*" "$1"); do hash=$(sha256sum <"$file"); echo "# $hash" >>"$2"; done`,
    "gramine-sgx-gen-private-key": 'set -C; echo "key $$" >"$2"',
    "gramine-sgx-sign": 'cp "$4" "$6" && sha256sum <"$2" >"$(dirname "$4")/$(basename "$4" .manifest).sig"',
  });
  for (const file of [
    "gramine",
    LIBRARY,
    "usr/lib/x86_64-linux-gnu/libgcc_s.so.1",
    "usr/lib/x86_64-linux-gnu/libatomic.so.1",
  ])
    machine.write(file, file);
  return machine;
}

function createSignedMachine(): ScriptedMachine {
  const machine = createMachine();
  expect(machine.run([SCRIPT, "1000"])).toMatchObject({ status: 0, stderr: "" });
  return machine;
}

function findStoredLibrary(machine: ScriptedMachine): string {
  const [, path = ""] =
    /"file:(.*libstdc.*)"/.exec(machine.readTree(ENCLAVES)["fog-view.manifest.sgx"] ?? "") ?? [];
  return path;
}

describe.runIf(process.platform === "linux")("sign-enclaves.sh", () => {
  test("succeeds after a mistyped number, and creates one key outside the enclaves' directory", () => {
    using machine = createMachine(`case "$*" in *" 99999999999 "*) exit 1 ;; esac; ${QUICK_COMMAND}`);
    expect(machine.run([SCRIPT, "12,582,912"]).stderr).toContain("OUTPUTS must be a number");
    expect(machine.run([SCRIPT, "99999999999"]).status).toBe(1);
    expect(machine.readTree("etc")).toEqual({});

    expect(machine.run([SCRIPT, "12582912"]).status).toBe(0);
    expect(Object.keys(machine.readTree("home"))).toEqual([".config/gramine/enclave-key.pem"]);
    expect(Object.values(machine.readTree("etc"))).not.toContain(machine.read(KEY));
  });

  test("changes nothing when it is repeated after a package upgrade and without the key", () => {
    using machine = createSignedMachine();
    const signed = machine.readTree("etc");
    machine.write(LIBRARY, "upgraded");
    rmSync(machine.locate(KEY));

    expect(machine.run([SCRIPT, "1000"])).toMatchObject({
      status: 0,
      stdout: expect.stringContaining("already"),
    });
    expect(machine.readTree("etc")).toEqual(signed);
    expect(machine.readTree("home")).toEqual({});
    expect(findStoredLibrary(machine)).toContain(`/${ENCLAVES}/files/`);
    expect(machine.read(findStoredLibrary(machine))).toBe(LIBRARY);
  });

  test.each<[string, string[], (machine: ScriptedMachine) => void]>([
    ["another number of outputs", ["2000"], () => {}],
    ["another release", ["1000", "", "next-mobilecoin"], () => {}],
    ["another Gramine", ["1000"], (machine) => machine.write("gramine", "upgraded")],
    ["a changed stored file", ["1000"], (machine) => machine.write(findStoredLibrary(machine), "damaged")],
    [
      "manifests that use the system's files",
      ["1000"],
      (machine) => machine.write(`${ENCLAVES}/fog-ingest.manifest.sgx`, 'uri = "file:/usr/bin/node"'),
    ],
  ])("rejects %s, and names the procedure", (_, words, change) => {
    using machine = createSignedMachine();
    change(machine);
    const before = machine.readTree("etc");
    const { status, stderr } = machine.run([SCRIPT, ...words]);
    expect(status).toBe(1);
    expect(stderr).toContain("docs/operators/sgx.md#sign-a-new-set");
    expect(machine.readTree("etc")).toEqual(before);
  });

  test("signs a new set with the same key, and does not measure its name", () => {
    using machine = createSignedMachine();
    const before = machine.readTree(ENCLAVES);
    expect(machine.run([SCRIPT, "1000", "same"]).status).toBe(0);
    machine.write(LIBRARY, "upgraded");
    expect(machine.run([SCRIPT, "1000", "next", "next-mobilecoin"]).status).toBe(0);

    const after = machine.readTree(ENCLAVES);
    expect(after).toMatchObject(before);
    expect(after["same/fog-view.manifest.sgx"]).toBe(before["fog-view.manifest.sgx"]);
    expect(after["next/fog-view.manifest.sgx"]).toContain("next release");
    expect(after["next/fog-view.sig"]).toBe(before["fog-view.sig"]);
    expect(Object.values(after)).toContain("upgraded");
    expect(machine.run([SCRIPT, "1000", "next", "next-mobilecoin"]).stdout).toContain("already");
  });

  test("signs no new set without the key, with damaged stored files, or outside its directory", () => {
    using machine = createSignedMachine();
    for (const name of ["files", "..", "a/b"])
      expect(machine.run([SCRIPT, "1000", name]).stderr).toContain("NAME must be");
    machine.write(findStoredLibrary(machine), "damaged");
    expect(machine.run([SCRIPT, "1000", "next"]).stderr).toContain("is damaged");
    rmSync(machine.locate(KEY));
    expect(machine.run([SCRIPT, "1000", "next"]).stderr).toContain("their signing key is not at");
    expect(machine.readTree("home")).toEqual({});
    expect(existsSync(machine.locate(`${ENCLAVES}/next`))).toBe(false);
  });

  test.each(["", "next"])("publishes all of the set '%s' or nothing, wherever it is killed", (name) => {
    const words = [SCRIPT, "1000", name];
    const target = join(ENCLAVES, name);
    const prepare = () => {
      const machine = name === "" ? createMachine() : createSignedMachine();
      machine.write(LIBRARY, "upgraded");
      return machine;
    };
    using reference = prepare();
    const { calls } = reference.run(words);
    const listFiles = (machine: ScriptedMachine, path: string) => Object.keys(machine.readTree(path)).sort();
    expect(calls.length).toBeGreaterThan(10);

    for (let call = 1; call <= calls.length; call++) {
      using machine = prepare();
      expect(machine.run(words, { CRASH_AT: `${call}` }).status).not.toBe(0);
      expect([[], listFiles(reference, target)]).toContainEqual(listFiles(machine, target));
      const key = existsSync(machine.locate(KEY)) ? machine.read(KEY) : "key";

      expect(machine.run(words).status).toBe(0);
      expect(listFiles(machine, "etc")).toEqual(listFiles(reference, "etc"));
      expect(machine.read(KEY)).toContain(key);
    }
  });

  test("the manual and the playbook state the enclave memory that the manifests need", async () => {
    const readProjectFile = (path: string) => readFileSync(join(PROJECT, path), "utf8");
    const variables = parse(readProjectFile("deploy/fog/playbook/vars.yaml"));
    const outputs = Number(variables.fog_signed_outputs);
    using machine = createMachine(REAL_COMMAND);
    expect(machine.run([SCRIPT, `${outputs}`])).toMatchObject({ status: 0, stderr: "" });

    const locate = (part: string) => ({
      file: machine.locate(`${ENCLAVES}/fog-${part}.manifest.sgx`),
      usesSgx: true,
    });
    const costs = await calculateMapCosts({
      ingest: locate("ingest"),
      view: locate("view"),
      ledger: locate("ledger"),
    });
    const contents = { ledger: outputs - 1, view: outputs - 1, recentOutputs: 0 };
    const memory = { ordinary: Infinity, enclave: Infinity };
    const planner = new CapacityPlanner(costs, contents, memory);
    const allocation = planner.allocateMinimum();
    const { ingest } = new CapacityPlanner(await calculateMapCosts(), contents, memory).allocateMinimum();
    expect(allocation).toMatchObject({ ingest, ledger: outputs });
    expect(allocation.view).toBeGreaterThanOrEqual(outputs);

    const needed = planner.listNeeds(allocation).find(({ kind }) => kind === "enclave memory")?.needed ?? 0;
    const amount = `${Math.ceil(needed / 1e9)} GB`;
    for (const page of ["fog-sizing.md", "fog-go-live.md"])
      expect(readProjectFile(`docs/operators/${page}`)).toContain(`${amount} of enclave memory`);
    expect(variables.fog_enclave_memory_bytes).toBe(needed);
  });
});

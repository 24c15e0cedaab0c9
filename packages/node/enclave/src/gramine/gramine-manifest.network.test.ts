import { execFile, execFileSync } from "node:child_process";
import { promisify } from "node:util";
import { parse } from "smol-toml";
import { describe, expect, test } from "vitest";
import { type GramineManifestOptions, gramineManifest } from "./gramine-manifest.ts";

const THREE_MEMORIES =
  "const made = [1, 2, 3].map(() => new WebAssembly.Memory({ initial: 1 })); console.log(made.length)";

const LIBRARIES = [
  ...["ld-linux-x86-64.so.2", "libc.so.6", "libdl.so.2", "libm.so.6", "libpthread.so.0"].map((name) => ({
    path: `/lib/${name}`,
    uri: `file:{{ gramine.runtimedir() }}/${name}`,
  })),
  ...["libatomic.so.1", "libgcc_s.so.1", "libstdc++.so.6"].map((name) => ({
    path: `/lib/${name}`,
    uri: `file:/usr/lib/x86_64-linux-gnu/${name}`,
  })),
];

const options: GramineManifestOptions = {
  bundleFile: "/srv/enclave.mjs",
  bundleSha256: new Uint8Array(32).fill(0xab),
  productId: 1,
  securityVersion: 4,
};

describe("a Gramine manifest", () => {
  test("fixes the opt-in for unmitigated peers, so that it is measured and the host cannot set it", () => {
    expect(parse(gramineManifest({ ...options, allowUnmitigatedPeers: true }))).toMatchObject({
      loader: { env: { MC_ALLOW_UNMITIGATED_PEERS: "1" } },
    });
  });

  test("has every key listed in 05 section 5.1", () => {
    expect(parse(gramineManifest({ ...options, workers: 2, nodeFlags: ["--jitless"] }))).toEqual({
      loader: {
        entrypoint: { uri: "file:{{ gramine.libos }}" },
        log_level: "error",
        argv: ["node", "--disable-wasm-trap-handler", "--jitless", "/enclave/enclave.mjs"],
        env: {
          LD_LIBRARY_PATH: "/lib",
          MC_ENCLAVE_HOST_PORT: { passthrough: true },
        },
      },
      libos: { entrypoint: "/usr/bin/node" },
      fs: {
        mounts: [
          ...LIBRARIES,
          { path: "/usr/bin/node", uri: "file:/usr/bin/node" },
          { path: "/enclave/enclave.mjs", uri: "file:/srv/enclave.mjs" },
          { type: "tmpfs", path: "/tmp" },
        ],
      },
      sgx: {
        debug: false,
        remote_attestation: "dcap",
        isvprodid: 1,
        isvsvn: 4,
        enclave_size: "8192M",
        max_threads: 34,
        edmm_enable: false,
        use_exinfo: false,
        file_check_policy: "strict",
        trusted_files: [
          ...LIBRARIES.map(({ uri }) => uri),
          "file:/usr/bin/node",
          { uri: "file:/srv/enclave.mjs", sha256: "ab".repeat(32) },
        ],
      },
      sys: { stack: { size: "4M" }, disallow_subprocesses: true },
    });
  });

  test.runIf(process.platform === "linux")("lets WebAssembly run in a small address space", async () => {
    const { loader } = parse(gramineManifest(options)) as { loader: { argv: string[] } };
    // The limit fits one memory with guard regions, so Node.js does not disable them automatically, but it does not fit
    // two.
    const limited = ["-c", `ulimit -v ${20 * 2 ** 20} && exec "$@"`, "sh", process.execPath];
    const inFewAddresses = (flags: readonly string[]) =>
      promisify(execFile)("sh", [...limited, ...flags, "-e", THREE_MEMORIES]);
    expect((await inFewAddresses(loader.argv.slice(1, -1))).stdout).toBe("3\n");
    await expect(inFewAddresses([])).rejects.toThrow("RangeError: WebAssembly.Memory()");
  });

  test("accepts machine-specific options and enables nothing insecure", () => {
    const text = gramineManifest({
      ...options,
      node: "/opt/node/bin/node",
      libraries: ["/opt/lib/libuv.so.1"],
      size: 2n ** 33n,
      debug: true,
      dynamicMemory: true,
      encryptedFolder: "/srv/state",
    });
    expect(parse(text)).toMatchObject({
      libos: { entrypoint: "/usr/bin/node" },
      fs: {
        mounts: expect.arrayContaining([
          { path: "/usr/bin/node", uri: "file:/opt/node/bin/node" },
          { path: "/lib/libuv.so.1", uri: "file:/opt/lib/libuv.so.1" },
          { type: "encrypted", path: "/state", uri: "file:/srv/state", key_name: "_sgx_mrenclave" },
        ]),
      },
      sgx: { debug: true, edmm_enable: true, use_exinfo: true, enclave_size: "8192M" },
    });
    expect(text).not.toContain("insecure");
  });

  test.each<[string, Partial<GramineManifestOptions>]>([
    ["a hash of the wrong length", { bundleSha256: new Uint8Array(31) }],
    ["a relative path", { bundleFile: "bundles/enclave.mjs" }],
    ["an out-of-range product id", { productId: 65536 }],
    ["an out-of-range security version", { securityVersion: -1 }],
    ["less memory than Node needs to start", { size: 2n ** 30n }],
    ["a memory size that is not a power of two", { size: 3n * 2n ** 30n }],
    ["a fractional worker count", { workers: 0.5 }],
  ])("cannot be generated with %s", (_, changed) => {
    expect(() => gramineManifest({ ...options, ...changed })).toThrow(
      expect.objectContaining({ name: "EnclaveError", code: "Bundle" }),
    );
  });
});

// Unlike the builds of Linux distributions, an official build includes its own copy of each of its dependencies.
const isOfficialBuild =
  process.release.sourceUrl?.startsWith("https://nodejs.org/") === true &&
  !Object.entries(process.config.variables).some(
    ([name, value]) => name.startsWith("node_shared") && value === true,
  );

test.runIf(process.platform === "linux" && process.arch === "x64" && isOfficialBuild)(
  "the manifest has every library that the official Node.js links to",
  () => {
    const linked = execFileSync("ldd", [process.execPath], { encoding: "utf8" }).match(/\S+(?= => )/g) ?? [];
    expect(linked).not.toEqual([]);
    const manifest = gramineManifest(options);
    expect(linked.filter((name) => !manifest.includes(`"/lib/${name}"`))).toEqual([]);
  },
);

test("the order of additional libraries does not affect the manifest", () => {
  const libraries = ["/a/libz.so.1", "/b/libgcc_s.so.1", "/c/librt.so.1"];
  expect(gramineManifest({ ...options, libraries: libraries.toReversed() })).toBe(
    gramineManifest({ ...options, libraries }),
  );
});

import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { parseSigStruct } from "@mobilecoin-ts/attestation";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Command } from "commander";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { addEnclaveCommands } from "./command.ts";

let directory: string;
let out: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "enclave-command-"));
});
afterAll(() => rmSync(directory, { recursive: true }));
beforeEach(() => {
  out = "";
});

async function run(...args: string[]): Promise<void> {
  const sink = new Writable({
    write(chunk, _, done) {
      out += `${chunk}`;
      done();
    },
  });
  const program = new Command("mobilecoin").exitOverride().configureOutput({ writeErr: () => {} });
  addEnclaveCommands(program, { terminal: { out: sink, err: sink } });
  const folder =
    args[0] === "verify" || args[0] === "trust" ? [] : ["--bundle-folder", join(directory, "bundles")];
  await program.parseAsync(["enclave", ...args, ...folder], {
    from: "user",
  });
}

describe("mobilecoin enclave", () => {
  it("measures the bundle of the consensus enclave", async () => {
    await run("measure", "--json");
    const measured = JSON.parse(out);
    expect(measured).toMatchObject({
      mrEnclave: expect.stringMatching(/^[0-9a-f]{64}$/),
      mrSigner: expect.stringMatching(/^[0-9a-f]{64}$/),
      productId: 1,
    });
    const code = readFileSync(measured.bundleFile);
    expect(measured.bundleSha256).toBe(createHash("sha256").update(code).digest("hex"));
    out = "";
    await run("measure");
    expect(out).toContain(measured.mrEnclave);
  });

  it.each([
    ["fog-ledger", 2],
    ["fog-view", 3],
    ["fog-ingest", 4],
  ])("measures the %s enclave", async (name, productId) => {
    await run("measure", "--json", "--program", name);
    const { mrEnclave, ...measured } = JSON.parse(out);
    expect(measured.productId).toBe(productId);
    out = "";
    await run("measure", "--json");
    expect(JSON.parse(out).mrEnclave).not.toBe(mrEnclave);
  });

  it("verifies a bundle without Gramine", async () => {
    await run("verify", "--program", "fog-view");
    expect(out).toMatch(/^fog-view: bundle [0-9a-f]{64} matches\n$/);
  });

  it("does not report a match for an invalid lock file or for options that it did not check", async () => {
    const lock = join(directory, "lock.json");
    await expect(run("verify", "--lock", lock)).rejects.toThrow("cannot read the lock file");
    writeFileSync(lock, "{}");
    await expect(run("verify", "--lock", lock)).rejects.toThrow("is not a valid lock file");
    await expect(run("verify", "--debug")).rejects.toThrow("only the SGX measurement");
    expect(out).toBe("");
  });

  it("writes the measurement as a SIGSTRUCT and does not overwrite unrelated files", async () => {
    const css = join(directory, "consensus-enclave.css");
    await run("measure", "--json", "--css", css);
    const { mrEnclave, mrSigner, securityVersion } = JSON.parse(out);
    const stated = parseSigStruct(readFileSync(css));
    expect([bytesToHex(stated.mrEnclave), bytesToHex(stated.mrSigner)]).toEqual([mrEnclave, mrSigner]);
    expect([stated.isvProdId, stated.isvSvn]).toEqual([1, securityVersion]);
    await run("measure", "--css", css);
    const otherSigStruct = readFileSync(css).fill(1, 128, 512);
    writeFileSync(css, otherSigStruct);
    await expect(run("measure", "--css", css)).rejects.toThrow("was not written by this command");
    expect(readFileSync(css)).toEqual(otherSigStruct);
  });

  it("neither trusts nor verifies a SIGSTRUCT that was edited after signing", async () => {
    const css = join(directory, "edited.css");
    await run("measure", "--css", css);
    await run("trust", "--signer", `consensus=${css}`);
    const securityVersionOffset = 1026;
    writeFileSync(css, readFileSync(css).fill(0, securityVersionOffset, securityVersionOffset + 2));
    await expect(run("trust", "--signer", `consensus=${css}`)).rejects.toThrow("invalid signature");
    await expect(run("verify", "--sigstruct", css)).rejects.toThrow("invalid signature");
  });

  it("names a Node.js binary other than the pinned one when it verifies a SIGSTRUCT", async () => {
    const [css, node] = [join(directory, "other-node.css"), join(directory, "node")];
    await run("measure", "--css", css);
    writeFileSync(node, "another binary");
    // A simulated SIGSTRUCT never matches, whether or not Gramine is installed.
    await expect(run("verify", "--sigstruct", css, "--node", node)).rejects.toThrow();
    expect(out).toContain(`Warning: ${node} is not the official Node.js`);
  });

  it("prints a manifest that pins the bundle by its hash", async () => {
    await run("measure", "--json");
    const { bundleSha256 } = JSON.parse(out);
    out = "";
    await run("manifest", "--workers", "3", "--size-gib", "16", "--node-flag=--max-old-space-size=2048");
    expect(out).toContain(`sha256 = "${bundleSha256}"`);
    expect(out).toContain(`"file:${bundleSha256}.mjs"`);
    expect(out).not.toContain(directory);
    expect(out).toContain('enclave_size = "16384M"');
    expect(out).toContain("max_threads = 35");
    expect(out).toContain("--max-old-space-size=2048");
  });

  it("signs Fog ledger's output capacity, and sizes the enclave for it", async () => {
    await expect(run("manifest", "--program", "fog-ledger")).rejects.toThrow("needs --oblivious-outputs");
    await run("manifest", "--program", "fog-ledger", "--oblivious-outputs", "off");
    expect(out).not.toContain("MC_SIGNED_OUTPUT_CAPACITY");
    expect(out).toContain('enclave_size = "8192M"');
    out = "";
    await run("manifest", "--program", "fog-ledger", "--oblivious-outputs", "12582912");
    expect(out).toContain('MC_SIGNED_OUTPUT_CAPACITY = "12582912"');
    expect(out).toContain('enclave_size = "16384M"');
  });

  it.each([
    ["--program", "fog-view", "--oblivious-outputs", "1000"],
    ["--program", "fog-view", "--oblivious-outputs", "off"],
    ["--program", "fog-ledger", "--oblivious-outputs", "0"],
    ["--program", "fog-ledger", "--oblivious-outputs", "36000001"],
    ["--workers", "many"],
    ["--size-gib", "1"],
    ["--size-gib", "3"],
  ])("rejects %s %s", async (...args) => {
    await expect(run("manifest", ...args)).rejects.toThrow();
    expect(out).toBe("");
  });
});

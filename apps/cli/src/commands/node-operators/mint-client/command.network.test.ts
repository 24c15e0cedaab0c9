import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import os, { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { Readable, Writable } from "node:stream";
import { AccountKey, encodePrintable, generateMnemonic, type PublicAddress } from "@mobilecoin-ts/account";
import { simulatedSigStruct } from "@mobilecoin-ts/attestation";
import {
  DEFAULT_MINTING_TRUST_ROOT,
  formatMintTransaction,
  type MintProposal,
  type MintTransaction,
  mintTransactionHash,
  parseMintTransaction,
  parseTokensConfig,
  TEST_MINTING_TRUST_ROOT_SEED,
  verifyGovernorsSignature,
} from "@mobilecoin-ts/consensus";
import {
  bytesToHex,
  cryptoBoxOpen,
  ed25519PublicKey,
  ed25519Sign,
  ed25519VerifyStrict,
  encodeEd25519PrivateDer,
  encodeEd25519PublicDer,
  encodePem,
} from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { MemoryReports } from "@mobilecoin-ts/fog/testing";
import { UserError } from "@mobilecoin-ts/operations";
import type { OpenNode } from "@mobilecoin-ts/operations/chain";
import { startServer } from "@mobilecoin-ts/service";
import type { MintTx } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Command } from "commander";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { addMintClientCommands } from "./command.ts";

const NODE = "insecure-mc://localhost:3200/";
const LAST_BLOCK = 100n;
const seed = (fill: number) => new Uint8Array(32).fill(fill);

let directory: string;
let proposed: MintTransaction[];
/** The node's response, or the error with which the connection fails after the node has received the transaction. */
let proposal: MintProposal | Error;
let hasReferenceName: boolean;
let closed: number;

const path = (name: string) => join(directory, name);

function write(name: string, content: string | Uint8Array): string {
  writeFileSync(path(name), content);
  return path(name);
}

const signingKey = (fill: number) =>
  write(`key-${fill}.pem`, encodePem("PRIVATE KEY", encodeEd25519PrivateDer(seed(fill))));

const publicKeyPem = (fill: number) =>
  encodePem("PUBLIC KEY", encodeEd25519PublicDer(ed25519PublicKey(seed(fill))));

const open: OpenNode = (uri, chainId) => ({
  uri: new ServiceUri("consensusClient", uri),
  client: {
    lastBlockInfo: async () => ({ index: LAST_BLOCK, minimumFees: new Map(), networkBlockVersion: 3 }),
    propose: async (transaction) => {
      expect(chainId).toBe("local");
      expect(errors).toContain("if this command is interrupted");
      proposed.push(transaction);
      if (proposal instanceof Error) throw proposal;
      return proposal;
    },
  },
  [Symbol.asyncDispose]: async () => {
    closed += 1;
  },
});

/** The standard error of the last command. */
let errors: string;
/** The answer to a prompt. If it is undefined, the command runs without a terminal. */
let answer: string | undefined;
/** Called when the command waits for that answer. */
let onPrompt: (() => void) | undefined;

/** Runs a subcommand and returns its standard output. */
async function run(...args: string[]): Promise<string> {
  let text = "";
  errors = "";
  const collect = (add: (chunk: string) => void) =>
    new Writable({
      write(chunk, _, done) {
        add(`${chunk}`);
        done();
      },
    });
  function* type() {
    onPrompt?.();
    yield `${answer}\n`;
  }
  const isTTY = answer !== undefined;
  const terminal = {
    out: collect((chunk) => {
      text += chunk;
    }),
    err: Object.assign(
      collect((chunk) => {
        errors += chunk;
      }),
      { isTTY },
    ),
    input: Object.assign(Readable.from(type()), { isTTY }),
  };
  const program = new Command("mobilecoin")
    .exitOverride()
    .configureOutput({ writeErr: () => {}, writeOut: () => {} });
  addMintClientCommands(program, { terminal, hasReferenceName }, open);
  await program.parseAsync(["mint-client", ...args], { from: "user" });
  return text;
}

const atNode = ["--node", NODE, "--chain-id", "local"];
const account = AccountKey.fromMnemonic(generateMnemonic());
const address = account.defaultSubaddress;
const recipient = encodePrintable({ kind: "publicAddress", address });
const mint = ["--recipient", recipient, "--token-id", "1", "--amount", "18446744073709551615"];

const configFile = (overrides: object = {}) =>
  write(
    "config.json",
    JSON.stringify({
      token_id: 1,
      configs: [{ mint_limit: 100, minters: { type: "Single", pub_key: publicKeyPem(1) } }],
      total_mint_limit: 100,
      ...overrides,
    }),
  );

beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "mint-client-"));
});

afterAll(() => rmSync(directory, { recursive: true, force: true }));
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

beforeEach(() => {
  // In a worker thread, changing HOME would not change the home directory.
  vi.spyOn(os, "homedir").mockReturnValue(mkdtempSync(path("home-")));
  syncBuiltinESMExports();
  hasReferenceName = false;
  proposed = [];
  proposal = { kind: "accepted", blockCount: 101n };
  closed = 0;
  answer = undefined;
  onPrompt = undefined;
});

describe("mobilecoin mint-client", () => {
  it("generate-and-submit-mint-tx mints to an address with multiple signers", async () => {
    const keys = [signingKey(1), signingKey(2)];
    const out = await run("generate-and-submit-mint-tx", ...atNode, ...mint, "--signing-key", ...keys);
    const [transaction] = proposed;
    if (transaction?.kind !== "mintTx") throw new Error("no mint transaction was submitted");
    expect(transaction.tx.prefix).toMatchObject({
      tokenId: 1n,
      amount: 2n ** 64n - 1n,
      viewPublicKey: address.viewPublicKey,
      spendPublicKey: address.spendPublicKey,
      tombstoneBlock: LAST_BLOCK + 20160n - 1n,
      eFogHint: undefined,
    });
    expect(transaction.tx.signature).toHaveLength(2);
    expect(errors).toContain(`--nonce ${bytesToHex(transaction.tx.prefix.nonce)}\n`);
    expect(out).toContain("Accepted by insecure-mc://localhost:3200/ at block count 101.");
    expect(out).toContain(`Hash: ${bytesToHex(mintTransactionHash(transaction))}`);
    expect(closed).toBe(1);
  });

  it("generate-and-submit-mint-config-tx reads its request from a file", async () => {
    const file = configFile({ tombstone_block: 150, nonce: "cd".repeat(64) });
    await run(
      "generate-and-submit-mint-config-tx",
      ...atNode,
      "--mint-config-tx-file",
      file,
      "--signing-key",
      signingKey(9),
    );
    expect(proposed).toMatchObject([
      { kind: "mintConfigTx", tx: { prefix: { tokenId: 1n, tombstoneBlock: 150n, totalMintLimit: 100n } } },
    ]);
  });

  it("treats a tombstone block of 0 as unset", async () => {
    const file = configFile({ tombstone_block: 0 });
    await run(
      "generate-and-submit-mint-config-tx",
      ...atNode,
      "--mint-config-tx-file",
      file,
      "--signing-key",
      signingKey(9),
    );
    expect(proposed).toMatchObject([{ tx: { prefix: { tombstoneBlock: LAST_BLOCK + 20159n } } }]);
  });

  it("treats an empty nonce as unset, and lets options override the file", async () => {
    const args = ["hash-mint-config-tx", "--mint-config-tx-file"];
    const withRandomNonce = await run(...args, configFile({ tombstone_block: 150, nonce: "" }));
    expect(withRandomNonce).toMatch(/^Nonce: [0-9a-f]{128}\n/);
    const file = configFile({ tombstone_block: 150, nonce: "cd".repeat(64) });
    const nonce = "ab".repeat(64);
    const written = configFile({ tombstone_block: 200, nonce });
    expect(await run(...args, file, "--tombstone", "200", "--nonce", nonce)).toBe(
      await run(...args, written),
    );
  });

  it("accepts comma-separated keys and signatures, and bare PEM signatures with any label", async () => {
    const outputFile = path("listed.json");
    const keys = [signingKey(1), write("key,2.pem", readFileSync(signingKey(2), "utf8"))];
    const generate = ["generate-mint-tx", ...mint, "--tombstone", "500", "--out", outputFile];
    await run(...generate, "--signing-key", `${signingKey(3)},${keys[0]}`, keys[1]!);
    const hash = mintTransactionHash(parseMintTransaction(readFileSync(outputFile, "utf8")));
    const [inHex, inPem] = [4, 5].map((fill) => ed25519Sign(seed(fill), hash));
    const pem = encodePem("PUBLIC KEY", inPem!).replaceAll("PUBLIC KEY", "ED25519 SIGNATURE");
    const signatures = `${bytesToHex(inHex!)},${write("signature.pem", pem)}`;
    expect(await run("sign", "--tx-file", outputFile, "--signature", signatures)).toContain(
      "has 5 signature(s)",
    );
    const publicKeys = [1, 2, 3, 4, 5].map((fill) => bytesToHex(ed25519PublicKey(seed(fill))));
    await run("check-sig", "--tx-file", outputFile, "--public-key", ...publicKeys);
  });

  it("reads missing options from the environment", async () => {
    const [a, b] = [path("a-env.json"), path("b-env.json")];
    vi.stubEnv("MC_CONSENSUS_URI", NODE);
    vi.stubEnv("MC_CHAIN_ID", "local");
    vi.stubEnv("MC_MINTING_RECIPIENT", recipient);
    vi.stubEnv("MC_MINTING_TOKEN_ID", "1");
    vi.stubEnv("MC_MINTING_AMOUNT", "7");
    vi.stubEnv("MC_MINTING_NONCE", "ab".repeat(64));
    vi.stubEnv("MC_MINTING_SIGNING_KEYS", `${signingKey(1)},${signingKey(2)}`);
    await run("generate-mint-tx", "--out", a, "--amount", "8");
    await run("generate-mint-tx", "--out", b, "--amount", "8", "--signing-key", signingKey(3));
    vi.stubEnv("MC_MINTING_TX_FILES", `${a},${b}`);
    await run("submit-mint-tx");
    expect(proposed).toMatchObject([
      { tx: { prefix: { amount: 8n, tombstoneBlock: LAST_BLOCK + 20159n }, signature: { length: 3 } } },
    ]);
  });

  it("generates a transaction, signs it separately, and submits the merged signatures", async () => {
    const [a, b] = [path("a.json"), path("b.json")];
    const generated = await run(
      "generate-mint-tx",
      ...mint,
      "--tombstone",
      "500",
      "--out",
      a,
      "--signing-key",
      signingKey(1),
    );
    expect(generated).toContain(
      `Hash: ${bytesToHex(mintTransactionHash(parseMintTransaction(readFileSync(a, "utf8"))))}`,
    );
    await run("sign", "--yes", "--tx-file", a, "--out", b, "--signing-key", signingKey(2));
    const hash = (await run("hash-tx-file", "--tx-file", b)).trim();
    const otherHash = bytesToHex(
      ed25519Sign(seed(3), mintTransactionHash(parseMintTransaction(readFileSync(b, "utf8")))),
    );
    expect(await run("sign", "--tx-file", b, "--signature", otherHash)).toContain("has 3 signature(s)");
    await run("submit-mint-tx", ...atNode, "--tx-file", a, b);
    expect(proposed).toHaveLength(1);
    expect(bytesToHex(mintTransactionHash(proposed[0]!))).toBe(hash);
    for (const fill of [1, 2, 3]) {
      const valid = proposed[0]!.tx.signature.some((signature) =>
        ed25519VerifyStrict(ed25519PublicKey(seed(fill)), mintTransactionHash(proposed[0]!), signature),
      );
      expect(valid).toBe(true);
    }
  });

  it("generate-mint-config-tx gets its tombstone block from a node on request", async () => {
    const args = ["generate-mint-config-tx", "--mint-config-tx-file", configFile(), "--out", path("c.json")];
    await expect(run(...args)).rejects.toMatchObject({ code: "MissingTombstone" });
    await run(...args, "--tombstone-from-node", NODE);
    expect(parseMintTransaction(readFileSync(path("c.json"), "utf8"))).toMatchObject({
      kind: "mintConfigTx",
      tx: { prefix: { tombstoneBlock: LAST_BLOCK + 20159n }, signature: [] },
    });
  });

  it("hash-… prints the transaction hash without querying a node for a tombstone block", async () => {
    const nonce = "ab".repeat(64);
    const generated = [...mint, "--nonce", nonce, "--tombstone", "500"];
    await run("generate-mint-tx", ...generated, "--out", path("d.json"));
    const hash = (await run("hash-tx-file", "--tx-file", path("d.json"))).trim();
    expect(await run("hash-mint-tx", ...generated)).toBe(`Nonce: ${nonce}\nHash: ${hash}\n`);
    await expect(run("hash-mint-tx", ...mint)).rejects.toMatchObject({ code: "MissingTombstone" });
    const config = ["hash-mint-config-tx", "--mint-config-tx-file"];
    expect(await run(...config, configFile({ nonce, tombstone_block: 7 }))).toMatch(
      /^Nonce: (?:ab){64}\nHash: [0-9a-f]{64}\n$/,
    );
    await expect(run(...config, configFile({ nonce }))).rejects.toMatchObject({ code: "MissingTombstone" });
  });

  it("sign-governors prints and writes the trust root's signature", async () => {
    const tokens = write(
      "tokens.json",
      JSON.stringify({
        tokens: [
          { token_id: 0 },
          { token_id: 1, minimum_fee: 1024, governors: { type: "Single", pub_key: publicKeyPem(9) } },
        ],
      }),
    );
    const root = write(
      "root.pem",
      encodePem("PRIVATE KEY", encodeEd25519PrivateDer(TEST_MINTING_TRUST_ROOT_SEED)),
    );
    const out = await run(
      "sign-governors",
      "--tokens",
      tokens,
      "--signing-key",
      root,
      "--output-json",
      path("signed.json"),
    );
    const { governors, governorsSignature } = parseTokensConfig(readFileSync(path("signed.json"), "utf8"));
    expect(out).toBe(`Signature: ${bytesToHex(governorsSignature!)}\n`);
    expect(verifyGovernorsSignature(governors, governorsSignature!, DEFAULT_MINTING_TRUST_ROOT)).toBe(true);
  });

  it("sign-governors updates its input file and does not overwrite unrelated files", async () => {
    const content = (fee: number) =>
      JSON.stringify({
        tokens: [
          { token_id: 0 },
          { token_id: 1, minimum_fee: fee, governors: { type: "Single", pub_key: publicKeyPem(9) } },
        ],
      });
    const tokens = write("in-place.json", content(1024));
    const key = signingKey(8);
    const sign = (out: string) =>
      run("sign-governors", "--tokens", tokens, "--signing-key", key, "--output-json", out);
    await sign(tokens);
    expect(parseTokensConfig(readFileSync(tokens, "utf8")).governorsSignature).toHaveLength(64);
    const copy = path("copy.json");
    await sign(copy);
    await sign(copy);
    await expect(sign(key)).rejects.toThrow(/is an input of this command/);
    expect(readFileSync(key, "utf8")).toContain("PRIVATE KEY");
    const other = write("other.json", content(2048));
    await expect(sign(other)).rejects.toThrow(/was not written by this command/);
    expect(readFileSync(other, "utf8")).toBe(content(2048));
  });

  it("generate-mint-tx replaces its earlier output but preserves other signers' signatures", async () => {
    const out = path("collected.json");
    const generate = (...extraArgs: readonly string[]) =>
      run("generate-mint-tx", ...mint, "--tombstone", "500", "--out", out, ...extraArgs);
    await generate();
    await generate("--signing-key", signingKey(1));
    await generate("--signing-key", signingKey(1));
    await run("sign", "--yes", "--tx-file", out, "--signing-key", signingKey(2));
    const collected = readFileSync(out, "utf8");
    for (const extraArgs of [[], ["--signing-key", signingKey(1)]]) {
      await expect(generate(...extraArgs)).rejects.toThrow(/was not written by this command/);
    }
    expect(readFileSync(out, "utf8")).toBe(collected);

    const signed = write("signed-by-others.json", collected);
    await generate("--overwrite");
    const signArgs = ["sign", "--yes", "--tx-file", out, "--out", signed, "--signing-key", signingKey(1)];
    await expect(run(...signArgs)).rejects.toThrow(/was not written by this command/);
    await expect(run(...signArgs.slice(0, 5), out, "--signing-key", signingKey(1))).resolves.toContain(
      "has 1",
    );
  });

  it("dump shows a transaction in hex and decimals", async () => {
    await run(
      "generate-mint-tx",
      ...mint,
      "--tombstone",
      "500",
      "--out",
      path("e.json"),
      "--signing-key",
      signingKey(1),
    );
    const dumped = JSON.parse(await run("dump", "--tx-file", path("e.json")));
    expect(dumped).toMatchObject({
      kind: "mintTx",
      prefix: {
        tokenId: "1",
        amount: "18446744073709551615",
        viewPublicKey: bytesToHex(address.viewPublicKey),
      },
    });
    expect(dumped.hash).toBe((await run("hash-tx-file", "--tx-file", path("e.json"))).trim());
    expect(dumped.signatures[0]).toMatch(/^[0-9a-f]{128}$/);
  });

  it("check-sig reports which keys have signed, and fails unless all have", async () => {
    const file = path("f.json");
    await run(
      "generate-mint-tx",
      ...mint,
      "--tombstone",
      "500",
      "--out",
      file,
      "--signing-key",
      signingKey(1),
      signingKey(2),
    );
    const [one, two, three] = [1, 2, 3].map((fill) => bytesToHex(ed25519PublicKey(seed(fill))));
    const pem = write("key.pub.pem", publicKeyPem(2));
    expect(await run("check-sig", "--tx-file", file, "--public-key", one!, pem)).toBe(
      `signed by ${one}\nsigned by ${two}\n`,
    );
    expect(await run("check-sig", "--tx-file", file, "--public-key", one!)).toContain(
      "signature from an unknown key: ",
    );
    await expect(run("check-sig", "--tx-file", file, "--public-key", three!, one!)).rejects.toThrow(
      "1 of 2 keys have not signed",
    );
  });

  it("exits with the node's result code and suggests a fix", async () => {
    proposal = { kind: "refused", blockCount: 1n, code: 10, reason: "NoGovernors", detail: 1n };
    const args = ["generate-and-submit-mint-tx", ...atNode, ...mint, "--signing-key", signingKey(1)];
    await expect(run(...args)).rejects.toMatchObject({
      name: "UserError",
      exitCode: 10,
      message: expect.stringContaining("NoGovernors (1)"),
      advice: expect.stringContaining("tokens.json"),
    });
    expect(closed).toBe(1);
    for (const reason of [
      "InvalidSignature",
      "TombstoneBlockTooFar",
      "NonceAlreadyUsed",
      "AmountExceedsMintLimit",
      "Unknown",
    ]) {
      proposal = { kind: "refused", blockCount: 1n, code: 5, reason, detail: undefined };
      await expect(run(...args)).rejects.toMatchObject({ exitCode: 5, advice: expect.any(String) });
    }
  });

  it("does not submit an unsigned transaction or merge different transactions", async () => {
    await expect(run("generate-and-submit-mint-tx", ...atNode, ...mint)).rejects.toMatchObject({
      code: "MissingSignature",
    });
    const [a, b] = [path("g.json"), path("h.json")];
    for (const out of [a, b]) {
      await run(
        "generate-mint-tx",
        ...mint,
        "--tombstone",
        "500",
        "--out",
        out,
        "--signing-key",
        signingKey(1),
      );
    }
    await expect(run("submit-mint-tx", ...atNode, "--tx-file", a, b)).rejects.toMatchObject({
      code: "DifferentTransactions",
    });
    await expect(run("submit-mint-config-tx", ...atNode, "--tx-file", a)).rejects.toThrow(
      "contains a mintTx",
    );
    expect(proposed).toEqual([]);
  });

  it("mints to a Fog recipient with a hint for the specified enclave", async () => {
    const fog = await MemoryReports.create();
    const ingressKey = Scalar.fromBigInt(7n);
    fog.reports = [await fog.reportOf(Point.multiplyBase(ingressKey).encode(), 90n)];
    await using server = await startServer({
      listen: new ServiceUri("fogReport", "insecure-fog://127.0.0.1:0/"),
      routes: fog.routes,
    });
    const withFog = account.withFog(fog.fogAt(server.uri.href)).defaultSubaddress;
    const root = write("root.pem", encodePem("CERTIFICATE", fog.trust.root.der));
    const args = [
      ...["generate-and-submit-mint-tx", ...atNode, "--token-id", "1", "--amount", "5"],
      ...["--signing-key", signingKey(1), "--attestation-root", root],
      ...["--recipient", encodePrintable({ kind: "publicAddress", address: withFog })],
    ];
    await run(...args, "--fog-ingest-enclave-css", write("ingest.css", fog.sigStruct));
    const { prefix } = proposed[0]!.tx as MintTx;
    expect(prefix.tombstoneBlock).toBe(90n);
    expect(cryptoBoxOpen(ingressKey, prefix.eFogHint!).subarray(0, 32)).toEqual(withFog.viewPublicKey);
    const other = simulatedSigStruct({ mrEnclave: new Uint8Array(32), productId: 9, securityVersion: 1 });
    await expect(run(...args, "--fog-ingest-enclave-css", write("other.css", other))).rejects.toMatchObject({
      name: "UserError",
      message: "cannot get a Fog ingress key for the recipient",
    });
    expect(proposed).toHaveLength(1);
  });

  it("rejects recipients that it cannot mint to", async () => {
    const fog = {
      ...address,
      fogReportUrl: "fog://fog.example",
      fogReportId: "",
      fogAuthoritySig: new Uint8Array(64),
    };
    const code = encodePrintable({ kind: "publicAddress", address: fog });
    const args = [
      "generate-and-submit-mint-tx",
      ...atNode,
      "--token-id",
      "1",
      "--amount",
      "5",
      "--signing-key",
      signingKey(1),
    ];
    await expect(run(...args, "--recipient", code)).rejects.toMatchObject({
      name: "UserError",
      message: expect.stringContaining("uses Fog"),
    });
    await expect(run(...args, "--recipient", recipient.slice(1))).rejects.toThrow("not a valid address code");
    expect(proposed).toEqual([]);
  });

  it("rejects invalid files and keys by name", async () => {
    const bad = write("bad.pem", "no key");
    const args = ["generate-mint-tx", ...mint, "--tombstone", "5", "--out", path("i.json")];
    await expect(run(...args, "--signing-key", bad)).rejects.toThrow(
      `${bad} does not contain an Ed25519 private key`,
    );
    await expect(run(...args, "--signing-key", path("missing.pem"))).rejects.toThrow("cannot be read");
    await expect(run(...args, "--signature", bad)).rejects.toThrow(`cannot parse ${bad}`);
    await expect(run("dump", "--tx-file", bad)).rejects.toThrow(`cannot parse ${bad}`);
    await expect(run("check-sig", "--tx-file", path("a.json"), "--public-key", bad)).rejects.toThrow(
      "not an Ed25519 public key",
    );
    await expect(run("dump")).rejects.toMatchObject({
      exitCode: 1,
      code: "commander.missingMandatoryOptionValue",
    });
    for (const option of [
      ["--amount", "-1"],
      ["--amount", `${2n ** 64n}`],
      ["--nonce", "ab"],
    ]) {
      await expect(run(...args, ...option)).rejects.toMatchObject({ code: "commander.invalidArgument" });
    }
  });
});

describe("a mint signer", () => {
  const encode = (address: PublicAddress) => encodePrintable({ kind: "publicAddress", address });
  const fogAddress = {
    ...address,
    fogReportUrl: "fog://fog.example.com",
    fogAuthoritySig: new Uint8Array(64),
  };

  function writeMint(eFogHint?: Uint8Array): string {
    const { viewPublicKey, spendPublicKey } = address;
    const terms = { tokenId: 1n, amount: 5_000_000n, tombstoneBlock: 900n, nonce: new Uint8Array(64) };
    const prefix = { ...terms, viewPublicKey, spendPublicKey, eFogHint };
    return write("review.json", formatMintTransaction({ kind: "mintTx", tx: { prefix, signature: [] } }));
  }

  const countSignatures = (file: string) =>
    parseMintTransaction(readFileSync(file, "utf8")).tx.signature.length;

  it("sees the recipient, token, amount and expiry, while standard output stays as scripts expect", async () => {
    const file = writeMint();
    const summary = new RegExp(
      `^Token +1\\nMint +5 eUSD \\(5000000 in the smallest unit\\)\\nTo +${recipient}\\nExpires +at block 900\\n`,
    );
    expect(JSON.parse(await run("dump", "--tx-file", file))).toMatchObject({ recipient });
    expect(errors).toMatch(summary);
    vi.stubEnv("MC_MINTING_RECIPIENT", encode(account.subaddress(7n)));
    expect(await run("sign", "--yes", "--tx-file", file, "--signing-key", signingKey(1))).toBe(
      `${file} has 1 signature(s).\n`,
    );
    expect(errors).toMatch(summary);
  });

  it.each([
    ["n", [], 0],
    ["y", [], 1],
    ["n", ["--yes"], 1],
  ])(
    "who answers %s in a terminal, with the options %j, adds %i signatures",
    async (given, options, count) => {
      const file = writeMint();
      answer = given;
      const signing = run("sign", "--tx-file", file, "--signing-key", signingKey(1), ...options);
      if (count === 0) await expect(signing).rejects.toThrow("signing was declined");
      else await signing;
      expect(countSignatures(file)).toBe(count);
    },
  );

  it("needs --yes without a terminal, except under the reference's name", async () => {
    const file = writeMint();
    const sign = () => run("sign", "--tx-file", file, "--signing-key", signingKey(1));
    await expect(sign()).rejects.toMatchObject({ exitCode: 2, advice: expect.stringContaining("--yes") });
    expect(countSignatures(file)).toBe(0);
    hasReferenceName = true;
    await sign();
    expect(countSignatures(file)).toBe(1);
  });

  it("keeps a signature that another signer adds during the prompt", async () => {
    const file = writeMint();
    const unsigned = readFileSync(file);
    await run("sign", "--yes", "--tx-file", file, "--signing-key", signingKey(2));
    const cosigned = readFileSync(file);
    writeFileSync(file, unsigned);
    answer = "y";
    onPrompt = () => writeFileSync(file, cosigned);
    await run("sign", "--tx-file", file, "--signing-key", signingKey(1));
    expect(countSignatures(file)).toBe(2);
  });

  it("is shown a Fog address only after it has been compared with the transaction", async () => {
    const file = writeMint(new Uint8Array(84).fill(1));
    expect(JSON.parse(await run("dump", "--tx-file", file))).not.toHaveProperty("recipient");
    expect(errors).toContain("UNCHECKED Fog address");
    await run("dump", "--tx-file", file, "--recipient", encode(fogAddress));
    expect(errors).toContain(encode(fogAddress));
  });

  it.each([
    ["view key", { ...address, viewPublicKey: address.spendPublicKey }, "different address"],
    ["spend key", { ...address, spendPublicKey: address.viewPublicKey }, "different address"],
    ["use of Fog", fogAddress, "no Fog hint"],
  ])("signs nothing if the recipient's %s differs", async (_, expected, problem) => {
    const file = writeMint();
    const signing = run(
      "sign",
      "--tx-file",
      file,
      "--signing-key",
      signingKey(1),
      "--recipient",
      encode(expected),
    );
    await expect(signing).rejects.toThrow(problem);
    expect(countSignatures(file)).toBe(0);
  });

  it("sees the minters and limits of a configuration", async () => {
    const file = path("review-config.json");
    await run(
      "generate-mint-config-tx",
      "--mint-config-tx-file",
      configFile(),
      "--tombstone",
      "9",
      "--out",
      file,
    );
    await run("sign", "--yes", "--tx-file", file, "--signing-key", signingKey(2));
    const minter = bytesToHex(ed25519PublicKey(seed(1)));
    expect(errors).toContain(`(100 in the smallest unit) with signatures from 1 of (${minter})`);
    await expect(run("dump", "--tx-file", file, "--recipient", recipient)).rejects.toThrow(
      "has no recipient",
    );
  });
});

describe("an interrupted mint", () => {
  const accepted: MintProposal = { kind: "accepted", blockCount: 101n };
  const refuse = (reason: string): MintProposal => ({
    kind: "refused",
    blockCount: 101n,
    code: 5,
    reason,
    detail: undefined,
  });
  const listNonces = () => proposed.map(({ tx }) => bytesToHex(tx.prefix.nonce));
  const countNonces = () => new Set(listNonces()).size;
  const submit = (...args: string[]) =>
    run(
      "generate-and-submit-mint-tx",
      ...atNode,
      "--signing-key",
      signingKey(1),
      ...(args.includes("--amount") ? [] : mint),
      ...args,
    );
  const submitFile = () => run("submit-mint-tx", ...atNode, "--tx-file", path("retried.json"));

  async function generateAndSubmitFile(): Promise<string> {
    const output = ["--out", path("retried.json"), "--overwrite"];
    await run("generate-mint-tx", ...mint, "--tombstone", "500", "--signing-key", signingKey(1), ...output);
    return submitFile();
  }

  async function interrupt(command: () => Promise<unknown> = submit): Promise<void> {
    proposal = new Error("connection lost");
    await expect(command()).rejects.toThrow("connection lost");
    proposal = accepted;
  }

  it("is resumed by the same command, after which an equal mint is a new one", async () => {
    await interrupt();
    await submit();
    expect([proposed.length, countNonces()]).toEqual([2, 1]);
    await submit();
    expect(countNonces()).toBe(2);
  });

  it("that has succeeded is not repeated by any number of retries, until its record is deleted", async () => {
    await interrupt();
    proposal = refuse("AmountExceedsMintLimit");
    await expect(submit()).rejects.toThrow("AmountExceedsMintLimit");
    proposal = refuse("NonceAlreadyUsed");
    await expect(submit()).rejects.toThrow("has succeeded");
    const advice = await submit().catch((error: unknown) => (error instanceof UserError ? error.advice : ""));
    expect(countNonces()).toBe(1);

    rmSync(String(advice).split("delete ")[1]!);
    proposal = accepted;
    await submit();
    expect(countNonces()).toBe(2);
  });

  it("ends when a retry with its nonce reports the result, but not with another nonce", async () => {
    await interrupt();
    await submit("--nonce", "ab".repeat(64));
    await interrupt();
    expect(countNonces()).toBe(2);
    proposal = refuse("NonceAlreadyUsed");
    await expect(submit("--nonce", listNonces()[0]!)).rejects.toThrow("NonceAlreadyUsed");
    proposal = accepted;
    await submit();
    expect(countNonces()).toBe(3);
  });

  it("does not affect a mint with another amount, token or recipient", async () => {
    const other = encodePrintable({ kind: "publicAddress", address: account.subaddress(7n) });
    const submitTerms = (to: string, token: string, amount: string) =>
      submit("--recipient", to, "--token-id", token, "--amount", amount);
    await interrupt(() => submitTerms(recipient, "1", "5"));
    await submitTerms(recipient, "1", "6");
    await submitTerms(recipient, "2", "5");
    await submitTerms(other, "1", "5");
    expect(countNonces()).toBe(4);
  });

  it("is resumed by its file, and not repeated by a newly generated one", async () => {
    await interrupt(generateAndSubmitFile);
    const first = readFileSync(path("retried.json"));
    await expect(generateAndSubmitFile()).rejects.toThrow("may have succeeded");
    write("retried.json", first);
    await submitFile();
    expect([proposed.length, countNonces()]).toEqual([2, 1]);
    await generateAndSubmitFile();
  });

  it("differs from a rejected one, which can be rebuilt", async () => {
    proposal = refuse("TombstoneBlockExceeded");
    await expect(generateAndSubmitFile()).rejects.toThrow("TombstoneBlockExceeded");
    proposal = accepted;
    expect(await generateAndSubmitFile()).toContain("Accepted");
  });

  it("is not repeated if its record is damaged", async () => {
    await interrupt();
    const records = join(homedir(), ".mobilecoin-mints");
    writeFileSync(join(records, readdirSync(records)[0]!), "");
    await expect(submit()).rejects.toThrow("may record an interrupted mint");
    expect(proposed).toHaveLength(1);
  });

  it("must be resumable, so a generated nonce that cannot be stored is not sent", async () => {
    writeFileSync(join(homedir(), ".mobilecoin-mints"), "");
    await expect(submit()).rejects.toThrow("cannot store the mint's nonce");
    expect(proposed).toEqual([]);
    await submit("--nonce", "ab".repeat(64));
    await generateAndSubmitFile();
    expect(errors).toContain("retry only with the same --tx-file");
  });

  it("is not recorded under the reference's name", async () => {
    hasReferenceName = true;
    await interrupt();
    expect(readdirSync(homedir())).toEqual([]);
    proposal = refuse("NonceAlreadyUsed");
    await expect(submit()).rejects.toThrow("rejected the transaction: NonceAlreadyUsed");
  });
});

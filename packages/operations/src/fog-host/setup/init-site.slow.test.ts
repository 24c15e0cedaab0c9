import { generateKeyPairSync } from "node:crypto";
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join, relative } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { formatNetwork, mainnet, testnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { programNamed } from "../../enclaves/programs.ts";
import { formatConfig, parseConfig } from "../config/fog-toml.ts";
import { readSiteSettings, readStartupSettings } from "../config/read-settings.ts";
import { exchangeFiles } from "../config/shared-files.ts";
import { identifyEnclave } from "../config/site-enclaves.ts";
import { listSiteFiles } from "../config/site-files.ts";
import { loadNetwork } from "../config/site-network.ts";
import { updateWalletDescription } from "../config/wallet-description.ts";
import { initTestSite, prepareSite } from "../testing/site-fixture.ts";
import { planAuthority } from "./authority.ts";
import { createKey, formatKey, issueRoot } from "./certificates.ts";
import { createFiles } from "./new-files.ts";
import { renewCertificate } from "./renew-certificate.ts";

const read = (file: string) => readFileSync(file, "utf8");

test("a repeated init creates no authority and permits no key, even without fog.toml", async () => {
  const { options, files } = await prepareSite();
  await initTestSite(options);
  const before = exchangeFiles(files, []);
  rmSync(files.firstStart);
  rmSync(files.rootKey);
  await initTestSite(options);
  await expect(initTestSite({ ...options, url: "fog://other.example" })).rejects.toThrow("--url differs");
  await expect(initTestSite({ ...options, network: "mainnet" })).rejects.toThrow("--network differs");
  rmSync(files.config);
  await initTestSite(options);
  expect(exchangeFiles(files, [])).toEqual(before);
  expect([files.firstStart, files.rootKey].filter(existsSync)).toEqual([]);

  rmSync(join(options.dir, "certificates"), { recursive: true });
  await expect(initTestSite(options)).rejects.toThrow("a new authority would invalidate");
});

test("a repeated init refreshes the network's nodes and enclaves, and nothing else", async () => {
  const { parent, options, files } = await prepareSite();
  await initTestSite(options);
  rmSync(files.firstStart);
  const config = read(files.config);
  const { trust, asOf } = loadNetwork(files.wallets, parent);
  const network = loadNetwork(options.network, parent);
  const consensus = [...network.consensus, "mc://new.example/"];
  const upgraded = {
    ...network,
    consensus,
    trust: { ...network.trust, consensus: mainnet.trust.consensus, fogIngest: [] },
  };
  writeFileSync(options.network, formatNetwork(upgraded));

  writeFileSync(join(options.dir, "own.json"), read(files.network));
  writeFileSync(files.config, config.replace('"network.json"', '"own.json"'));
  await expect(initTestSite(options)).rejects.toThrow("init cannot replace");
  writeFileSync(files.config, config);

  expect((await initTestSite(options)).outcome).toContain("Updated");
  // An app ignores a signed update that has the same date as its description.
  expect(Date.parse(loadNetwork(files.wallets, parent).asOf) - Date.parse(asOf)).toBe(86_400_000);
  expect(loadNetwork(files.wallets, parent)).toMatchObject({
    consensus,
    trust: { ...trust, consensus: mainnet.trust.consensus },
  });
  expect(read(files.config)).toBe(config);
  expect((await initTestSite(options)).outcome).not.toContain("Updated");
});

test("the permanent settings can change until Fog has a key, and an older directory adopts its own", async () => {
  const { parent, options, files } = await prepareSite();
  const other = await prepareSite();
  await Promise.all([initTestSite(options), initTestSite(other.options)]);
  const start = async () => updateWalletDescription(await readSiteSettings(options.dir));
  const withPort = (port: number) => read(files.config).replace(/localhost:\d+/g, `localhost:${port}`);
  writeFileSync(files.config, withPort(1));
  await start();
  rmSync(files.firstStart);
  await start();
  rmSync(files.identity);
  writeFileSync(files.config, withPort(2));
  await start();

  for (const [file, contents, message] of [
    [files.config, withPort(3), "differs from insecure-fog://localhost:2"],
    [
      files.network,
      formatNetwork({ ...loadNetwork(files.network, parent), chainId: "other" }),
      "this Fog's chain",
    ],
    [files.network, read(other.files.network), "development root"],
    [files.rootCertificate, read(other.files.rootCertificate), "is not the root"],
  ] as const) {
    const original = read(file);
    writeFileSync(file, contents);
    await expect(readSiteSettings(options.dir)).rejects.toThrow(message);
    writeFileSync(file, original);
  }
  expect(await start()).toBe(false);
  rmSync(files.config);
  await expect(initTestSite(options)).rejects.toThrow("--url differs");
  expect(existsSync(files.config)).toBe(false);
});

test.for([1, 2, 3, 4])("init continues after an interruption at file %i", async (count) => {
  const { options, files } = await prepareSite();
  const written = planAuthority(files, {}, true).slice(0, count);
  createFiles([[files.unfinishedInit, ""], ...written]);
  await initTestSite(options);
  expect(written.map(([path]) => [path, read(path)])).toEqual(written);
  expect(read(files.reportChain)).toContain(read(files.rootCertificate));
  expect([files.firstStart, files.unfinishedInit].filter(existsSync)).toEqual([files.firstStart]);
});

test("an offline RSA authority issues and renews the report certificate", async () => {
  const { parent, options, files } = await prepareSite();
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const rootKey = join(parent, "root.key");
  const rootCertificate = join(parent, "root.pem");
  writeFileSync(rootKey, formatKey(privateKey));
  writeFileSync(rootCertificate, `${issueRoot(privateKey)}`);
  await initTestSite({ ...options, rootKey, rootCertificate });
  const chain = read(files.reportChain);

  expect(() => renewCertificate(options)).toThrow("needs the root key");
  expect(() => renewCertificate({ ...options, rootKey: files.reportKey })).toThrow("does not belong");
  renewCertificate({ ...options, rootKey });
  expect(read(files.reportChain)).not.toBe(chain);
  expect(read(files.reportChain)).toContain(read(rootCertificate));
});

test("a moved directory's description keeps earlier enclaves and other Fogs", async () => {
  const { parent, options } = await prepareSite();
  await initTestSite(options);
  renameSync(options.dir, join(parent, "moved"));
  const site = await readSiteSettings(join(parent, "moved"));
  const { wallets } = site.files;
  expect(await updateWalletDescription(site)).toBe(false);

  writeFileSync(wallets, read(wallets).replace(await identifyEnclave(site, "view"), "ab".repeat(32)));
  expect(await updateWalletDescription(site)).toBe(true);
  const { trust, fogLedger } = loadNetwork(wallets, parent);
  expect(trust.fogView).toHaveLength(2);
  expect(trust.fogIngest.slice(0, -1)).toEqual(testnet.trust.fogIngest);
  expect(fogLedger).toEqual(["insecure-fog-ledger://localhost:8443/"]);
});

test("init rejects the settings that run rejects, before it writes a file", async () => {
  const { parent, options, files } = await prepareSite();
  const save = (name: string, contents: string) => {
    writeFileSync(join(parent, name), contents);
    return join(parent, name);
  };
  const manifest = save("invalid.manifest", "not a manifest");
  const network = loadNetwork(options.network, parent);
  const consensus = ["insecure-mc://127.0.0.1:1/", "insecure-mc://127.0.0.1:1"];
  const tls = {
    url: "fog://localhost:8443",
    tlsCertificate: save("chain.pem", `${issueRoot(createKey("root"))}`),
    tlsKey: save("other.key", formatKey(createKey("root"))),
  };
  const hashes = new Map<string, string>();
  for (const name of ["fog-ingest", "fog-view", "fog-ledger"]) {
    const program = await programNamed(name);
    hashes.set(name, bytesToHex((await program.bundle()).sha256));
  }
  const saveManifest = (program: string, size = "64G") =>
    save(
      `${program}-${size}.manifest`,
      `sgx = { enclave_size = "${size}", max_threads = 64, trusted_files = [{ sha256 = "${hashes.get(program)}" }] }`,
    );
  const gramine = {
    enclaveMode: "gramine-direct",
    ingestManifest: saveManifest("fog-ingest"),
    viewManifest: saveManifest("fog-view"),
    ledgerManifest: saveManifest("fog-ledger"),
  };
  await initTestSite({ ...options, ...gramine, dir: join(parent, "gramine") });
  await initTestSite({ ...options, dir: join(parent, "edited") });
  const edited = listSiteFiles(join(parent, "edited"));
  const valid = parseConfig(read(edited.config), "fog.toml");

  for (const [settings, flag] of [
    [{ corsOrigins: ["https://*.example.org"] }, "--cors-origins"],
    [{ corsOrigins: ["https://wallet.example", "*"] }, "--cors-origins"],
    [{ archives: ["s3://"] }, "--archives"],
    [{ archives: ["file://elsewhere/blocks"] }, "--archives"],
    [{ database: "postgres://127.0.0.1:1/fog?sslmode=always" }, "--database"],
    [tls, "--tls-certificate"],
    [{ ...tls, tlsKey: parent }, "--tls-certificate"],
    [{ ...gramine, ingestManifest: manifest }, "--ingest-manifest"],
    [{ ...gramine, viewManifest: gramine.ledgerManifest }, "--view-manifest"],
    [{ ...gramine, ledgerManifest: saveManifest("fog-ledger", "1M") }, "--ledger-manifest"],
  ] as const) {
    await expect(initTestSite({ ...options, ...settings })).rejects.toThrow(flag);
    expect(existsSync(files.directory)).toBe(false);
    writeFileSync(edited.config, formatConfig({ ...valid, ...settings }));
    await expect(readStartupSettings(edited.directory)).rejects.toThrow(/fog\.toml.*line \d+/);
    await expect(initTestSite({ ...options, ...settings, dir: edited.directory })).rejects.toThrow(
      /fog\.toml.*line \d+/,
    );
  }
  const repeated = save("repeated.json", formatNetwork({ ...network, consensus }));
  await expect(initTestSite({ ...options, network: repeated })).rejects.toThrow(/once|twice|same/);
  expect(existsSync(files.directory)).toBe(false);

  await initTestSite(options);
  await expect(initTestSite({ ...options, network: repeated })).rejects.toThrow("--network is not usable");
  writeFileSync(files.network, read(repeated));
  await expect(readStartupSettings(files.directory)).rejects.toThrow("is not usable");
  await initTestSite(options);
  await readStartupSettings(files.directory);
});

test.for(["~/", "file://", "../"] as const)(
  "a path that starts with %s means the same as in a flag",
  async (start) => {
    const { parent, options, files } = await prepareSite();
    const key = createKey("root");
    const flags = {
      ...options,
      url: "fog://localhost:8443",
      archives: [join(parent, "blocks")],
      tlsCertificate: join(parent, "chain.pem"),
      tlsKey: join(parent, "tls.key"),
    };
    writeFileSync(flags.tlsCertificate, `${issueRoot(key)}`);
    writeFileSync(flags.tlsKey, formatKey(key));
    const { listen, chain } = (await initTestSite(flags)).site;

    const locations = {
      "~/": `~/${relative(homedir(), parent)}`,
      "file://": `file://${parent}`,
      "../": "..",
    };
    const toml = read(files.config).replace('"network.json"', `"${options.network}"`);
    writeFileSync(files.config, toml.replaceAll(parent, locations[start]));
    expect((await initTestSite(flags)).site).toMatchObject({ listen, chain });
  },
);

import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { formatNetwork, mainnet } from "@mobilecoin-ts/sdk/internal/network";
import { expect, test } from "vitest";
import { programNamed } from "../../enclaves/programs.ts";
import { readHost } from "../backup/read-host.ts";
import { formatConfig, parseConfig } from "../config/fog-toml.ts";
import { readManifestSets, selectManifests } from "../config/manifest-sets.ts";
import { readSiteSettings, readStartupSettings } from "../config/read-settings.ts";
import { FOG_PROGRAMS, identifyEnclaves } from "../config/site-enclaves.ts";
import { loadNetwork } from "../config/site-network.ts";
import { requireTrustedEnclaves, updateWalletDescription } from "../config/wallet-description.ts";
import { findPreviousRelease } from "../keys/previous-release.ts";
import { initTestSite, prepareSite } from "../testing/site-fixture.ts";
import { prepareUpgrade } from "./prepare-upgrade.ts";

const OLD = "ab".repeat(32);
const read = (file: string) => readFileSync(file, "utf8");

/** Returns a host that has users, and whose wallets.json was written by a release with the enclave `OLD`. */
async function createOutdatedHost(settings: object = {}) {
  const { parent, options, files } = await prepareSite();
  const ids = await identifyEnclaves((await initTestSite(options)).site);
  rmSync(files.firstStart);
  const config = { ...parseConfig(read(files.config), "fog.toml"), database: "postgres://127.0.0.1:1/fog" };
  writeFileSync(files.config, formatConfig({ ...config, ...settings }));
  writeFileSync(
    files.wallets,
    read(files.wallets).replace(new RegExp(Object.values(ids).join("|"), "g"), OLD),
  );
  const listTrusted = (list: "fogIngest" | "fogView" | "fogLedger") =>
    loadNetwork(files.wallets, parent).trust[list].map((identity) =>
      identity.kind === "mrEnclave" ? bytesToHex(identity.mrEnclave) : identity.kind,
    );
  return { parent, options, files, ids, listTrusted };
}

async function writeManifests(directory: string, hash?: string) {
  mkdirSync(directory);
  for (const name of FOG_PROGRAMS) {
    const sha256 = hash ?? bytesToHex((await (await programNamed(`fog-${name}`)).bundle()).sha256);
    const toml = `sgx = { enclave_size = "64G", max_threads = 64, trusted_files = [{ sha256 = "${sha256}" }] }`;
    writeFileSync(join(directory, `${name}.manifest`), toml);
  }
  return {
    ingestManifest: join(directory, "ingest"),
    viewManifest: join(directory, "view"),
    ledgerManifest: join(directory, "ledger"),
  };
}

test("a release runs only after the upgrade is prepared, and earlier enclaves stay trusted until it is finished", async () => {
  const { parent, options, files, ids, listTrusted } = await createOutdatedHost();
  const site = await readSiteSettings(options.dir);
  const network = loadNetwork(options.network, parent);
  const others = listTrusted("fogIngest").slice(0, -1);
  const stored = [files.wallets, files.network].map(read);
  const upgraded = { ...network, trust: { ...network.trust, consensus: mainnet.trust.consensus } };
  writeFileSync(options.network, formatNetwork(upgraded));

  await expect(requireTrustedEnclaves(site)).rejects.toThrow("does not trust this release's enclaves");
  await expect(initTestSite(options)).rejects.toThrow("does not trust this release's enclaves");
  await expect(prepareUpgrade({ dir: options.dir }, { ...network, chainId: "other" })).rejects.toThrow(
    "--network differs",
  );
  expect([files.wallets, files.network].map(read)).toEqual(stored);

  expect(await prepareUpgrade({ dir: options.dir }, upgraded)).not.toMatch(/restart|fog run/);
  await requireTrustedEnclaves(site);
  expect(await updateWalletDescription(site)).toBe(false);
  expect(await updateWalletDescription(site, "prepare")).toBe(false);
  expect(loadNetwork(files.wallets, parent).trust.consensus).toEqual(mainnet.trust.consensus);
  expect(listTrusted("fogIngest")).toEqual([...others, OLD, ids.ingest]);
  expect(listTrusted("fogView")).toEqual([OLD, ids.view]);

  expect(await updateWalletDescription(site, "finish")).toBe(true);
  expect(listTrusted("fogIngest")).toEqual([...others, ids.ingest]);
  expect(listTrusted("fogView")).toEqual([ids.view]);
  expect(listTrusted("fogLedger")).toEqual([ids.ledger]);
});

test("the running release keeps the enclaves that a later one has prepared", async () => {
  const { options, files, ids, listTrusted } = await createOutdatedHost();
  await prepareUpgrade({ dir: options.dir }, undefined);
  const swapped = read(files.wallets).replace(
    new RegExp(`("fog-view"[^]*?)${OLD}([^]*?)${ids.view}`),
    `$1${ids.view}$2${OLD}`,
  );
  writeFileSync(files.wallets, swapped);

  await updateWalletDescription(await readSiteSettings(options.dir), "finish");
  expect(listTrusted("fogView")).toEqual([ids.view, OLD]);
  await prepareUpgrade({ dir: options.dir }, undefined);
  expect(listTrusted("fogView")).toEqual([OLD, ids.view]);
});

test("a trial cannot be prepared", async () => {
  const { options } = await createOutdatedHost({ database: undefined });
  await expect(prepareUpgrade({ dir: options.dir }, undefined)).rejects.toThrow("a trial");
});

test("a host switches to the prepared manifests when the new release starts, and backs up both sets", async () => {
  const store = (await prepareSite()).parent;
  const previous = await writeManifests(join(store, "previous"), OLD);
  const next = await writeManifests(join(store, "next"));
  const { options, files } = await createOutdatedHost({ enclaveMode: "gramine-direct", ...previous });
  const config = `${read(files.config)}# ingest_manifest = "a comment"\n`;
  writeFileSync(files.config, config);

  await expect(prepareUpgrade({ dir: options.dir }, undefined)).rejects.toThrow(
    "--ingest-manifest is not usable",
  );
  expect(await selectManifests(options.dir)).toBe(false);
  await prepareUpgrade({ dir: options.dir, ...next }, undefined);
  expect(read(files.config)).toBe(config);

  expect(await selectManifests(options.dir)).toBe(true);
  expect(read(files.config)).toBe(config.replaceAll("/previous/", "/next/"));
  await readStartupSettings(options.dir);
  expect(await selectManifests(options.dir)).toBe(false);
  await prepareUpgrade({ dir: options.dir, ...next }, undefined);
  expect(readManifestSets(files)).toEqual([previous, next]);
  expect(
    [...readHost(files).entries.keys()].filter((name) => /ingest.manifest$|manifests.json/.test(name)),
  ).toHaveLength(3);

  // Manifests that the same release has generated again never replace working ones.
  cpSync(join(store, "next"), join(store, "again"), { recursive: true });
  await prepareUpgrade({ dir: options.dir, ...next, viewManifest: join(store, "again/view") }, undefined);
  expect(await selectManifests(options.dir)).toBe(false);

  rmSync(files.manifests);
  await selectManifests(options.dir);
  expect(readManifestSets(files)).toEqual([next]);
});

test("the previous release is found by its measurement, and only in install.sh's directory", async () => {
  const store = (await prepareSite()).parent;
  const previous = await writeManifests(join(store, "previous"), OLD);
  const next = await writeManifests(join(store, "next"));
  const { options } = await createOutdatedHost({ enclaveMode: "gramine-direct", ...previous });
  await prepareUpgrade({ dir: options.dir, ...next }, undefined);
  const site = await readSiteSettings(options.dir);
  const install = (release: string, measurement: string) => {
    mkdirSync(join(store, release, "bin"), { recursive: true });
    const command = join(store, release, "bin/mobilecoin.mjs");
    writeFileSync(command, `console.log('{"mrEnclave": "${measurement}", "bundleSha256": "${OLD}"}')`);
    return command;
  };
  const command = install("mobilecoin/releases/0.9.0", "first");
  install("mobilecoin/releases/0.10.0", '"');
  const own = install("mobilecoin/releases/0.11.0", "second");
  install("downloads/neighbor", "first");

  expect(await findPreviousRelease(site, "first", own)).toEqual({
    command,
    gramineManifest: previous.ingestManifest,
  });
  const rejection = { code: "EnclaveChanged" };
  await expect(findPreviousRelease(site, "third", own)).rejects.toMatchObject(rejection);
  await expect(findPreviousRelease(site, "first", install("downloads/own", "second"))).rejects.toMatchObject(
    rejection,
  );
  rmSync(`${previous.ingestManifest}.manifest`);
  await expect(findPreviousRelease(site, "first", own)).rejects.toMatchObject(rejection);
});

import {
  appendFileSync,
  chmodSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { backUpHost } from "../backup/backup-host.ts";
import { restoreHost } from "../backup/restore-host.ts";
import { initTestSite, prepareSite } from "./site-fixture.ts";

const BUNDLES = {
  "fog-ingest": { sha256: "01" },
  "fog-view": { sha256: "02" },
  "fog-ledger": { sha256: "03" },
};

/** Backs up a host as the fixture's release. */
export async function backUpTestHost(path: string, directory: string): Promise<string> {
  using release = mkdtempDisposableSync(join(tmpdir(), "fog-release-"));
  const lockFile = join(release.path, "enclaves.lock.json");
  writeFileSync(lockFile, JSON.stringify({ bundles: BUNDLES }, undefined, 2));
  return await backUpHost(path, directory, lockFile);
}

/** Restores a host as the fixture's release. */
export function restoreTestHost(file: string, directory: string): Promise<string> {
  return restoreHost(file, directory, BUNDLES);
}

export function write(path: string, contents: string | Uint8Array, mode = 0o600): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, contents);
  chmodSync(path, mode);
}

/** Returns a stopped host whose fog.toml names files of every kind in `parent/etc`, which `outside` lists. */
export async function prepareHost() {
  const { parent, options, files } = await prepareSite();
  await initTestSite(options);
  write(join(files.keys, "server-0"), "a sealed key");
  write(files.sealRoot, new Uint8Array(32));
  const backup = join(parent, "storage/host.tar");
  mkdirSync(dirname(backup));

  const etc = join(parent, "etc");
  const outside: string[] = [];
  const add = (name: string, contents = `<${name}>`, mode = 0o640) => {
    write(join(etc, name), contents, mode);
    outside.push(join(etc, name));
    return join(etc, name);
  };
  const node = add("enclaves/lib/node", "<node>", 0o755);
  const library = add(`enclaves/lib/${"long-".repeat(30)}libstdc++.so.6`);
  const manifest = `fs.mounts = [{ path = "/usr/bin/node", uri = "file:${node}" }, { type = "tmpfs", path = "/tmp" }]
    sgx.trusted_files = [{ uri = "file:${library}" }, "file:/usr/lib/gramine/libc.so.6", "file:enclave.mjs"]`;
  const manifests = ["ingest", "view", "ledger"].map((program) => {
    for (const suffix of ["manifest", "sig", "template"]) add(`enclaves/fog-${program}.${suffix}`);
    add(`enclaves/fog-${program}.manifest.sgx`, manifest);
    return `${program}_manifest = "${etc}/enclaves/fog-${program}"`;
  });
  // Certbot's files are links.
  write(join(parent, "certbot/chain1.pem"), "<chain>");
  symlinkSync(join(parent, "certbot/chain1.pem"), join(etc, "chain.pem"));
  outside.push(join(etc, "chain.pem"));

  const network = add("network.json", readFileSync(files.network, "utf8"));
  write(
    files.config,
    readFileSync(files.config, "utf8")
      .replace('"network.json"', `"${network}"`)
      .replace(/^archives.*/m, ""),
  );
  appendFileSync(
    files.config,
    `database = "postgres://fog@127.0.0.1:1/fog?sslrootcert=${add("database.pem")}&sslcert=${add("client.pem")}&sslkey=${add("client.key")}"
    archives = ["blocks", "http://127.0.0.1:1/"]
    tls_certificate = "${etc}/chain.pem"
    tls_key = "${add("tls.key")}"
    client_secret_file = "${add("client-secret")}"
    [enclaves]
    pccs_ca = "${add("pccs.pem")}"
    ${manifests.join("\n")}\n`,
  );
  return { parent, files, backup, outside };
}

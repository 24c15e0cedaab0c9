import { chmodSync, mkdtempDisposableSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { healthRoutes, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { describe, expect, test } from "vitest";
import { mobilecoinHere, startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { readProcedure } from "../../testkit/cli/procedure.ts";
import { createPrivateCa, hasOpenSsl, runCommands } from "./certificate-steps.ts";

const doctor = async (...words: string[]) => (await mobilecoinHere(["doctor", ...words])).out;

describe.skipIf(!hasOpenSsl())("the manual's certificates", () => {
  test("satisfy the reference's rules for report chains", async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "report-chain-"));
    const [chain, key] = [join(directory.path, "chain.pem"), join(directory.path, "report.key")];
    const { steps } = readProcedure("fog-certificates.md#create-report-certificates");
    const [root = "", leaf = ""] = steps.map(({ commands }) => commands);
    const check = () => doctor("fog-report-server", "--signing-chain", chain, "--signing-key", key);

    runCommands(directory.path, root + leaf);
    chmodSync(key, 0o600);
    expect(await check()).not.toMatch(/^(problem|warning): --signing-/m);

    rmSync(key);
    runCommands(directory.path, leaf.replace("-CAcreateserial", "-set_serial 0"));
    expect(await check()).toMatch(
      /warning: --signing-chain: wallets built on the reference .* serial number/,
    );
  });

  test.each([
    ["fog-certificates.md#create-report-certificates", "root.key"],
    ["tls.md", "ca.key"],
  ])("are never replaced by repeating %s, even if %s is offline", (link, offlineKey) => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "certificates-"));
    const { path } = directory;
    const [root = "", leaf = ""] = readProcedure(link).steps.map(({ commands }) => commands);
    const run = (commands: string) => runCommands(path, `SERVER_NAME=localhost\n${commands}`);
    const readFiles = () => readdirSync(path).map((name) => readFileSync(join(path, name), "utf8"));
    const expectRejected = (commands: string) => {
      const before = readFiles();
      expect(() => run(commands)).toThrow();
      expect(readFiles()).toEqual(before);
    };

    run(root + leaf);
    expectRejected(root);
    expectRejected(leaf);
    rmSync(join(path, offlineKey));
    expectRejected(root);
  });

  async function serveTls(directory: string) {
    const files = `tls-chain=${join(directory, "server.pem")}&tls-key=${join(directory, "server.key")}`;
    const server = await startServer({
      listen: new ServiceUri("watcher", `watcher://127.0.0.1:0/?${files}`),
      routes: healthRoutes,
    });
    const uri = `watcher://localhost:${server.port}/`;
    return { uri, ca: join(directory, "ca.pem"), [Symbol.asyncDispose]: () => server.close() };
  }

  test("are trusted for TLS once the private CA is configured", async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "private-ca-"));
    createPrivateCa(directory.path);
    await using server = await serveTls(directory.path);
    const { uri, ca } = server;

    expect(await doctor(uri, "--timeout", "60")).toMatch(/not trusted .* CN=Example internal CA/);
    expect(await doctor(`${uri}?ca-bundle=${ca}`, "--timeout", "60")).toMatch(/^No problem found\./);
    await using client = startMobilecoin(["doctor", uri, "--timeout", "60"], {
      ...process.env,
      NODE_EXTRA_CA_CERTS: ca,
    });
    expect((await client.ended).out).toMatch(/^No problem found\./);
  });

  test("are reported when they expire", async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "private-ca-"));
    createPrivateCa(directory.path, 0);
    await using server = await serveTls(directory.path);
    await expect
      .poll(() => doctor(`${server.uri}?ca-bundle=${server.ca}`, "--timeout", "60"))
      .toMatch(/^problem: .* the certificate of CN=localhost expired on .*\n.*\n1 problem found/);
  });
});

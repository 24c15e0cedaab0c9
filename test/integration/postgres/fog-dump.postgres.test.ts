/** Runs the Fog host's commands against dumps that a real server has loaded only in part. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { formatNetwork, parseNetwork } from "@mobilecoin-ts/sdk";
import { expect, test, vi } from "vitest";
import { TestChain } from "../../../packages/fog/ingest/src/testing/test-chain.ts";
import { serveNode } from "../../../packages/node/ledger-sync/src/testing/node-server.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { prepareSite } from "../../../packages/operations/src/fog-host/testing/site-fixture.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { serveLedgerArchive } from "../../testkit/ledger/serve-archive.ts";
import {
  hasPostgres,
  postgresProgram,
  temporaryPostgres,
} from "../../testkit/postgres/temporary-postgres.ts";

const EXPLANATION = /loaded only in part.*load a complete dump/s;

test.skipIf(!hasPostgres())("a host's commands explain a partly loaded dump and a wrong clock", async () => {
  const [port = 0, listen, admin, peer] = await freePorts(4);
  using postgres = temporaryPostgres(undefined, { port, settings: ["fsync = off"] });
  const { parent, options } = await prepareSite();
  await using chain = new TestChain(join(parent, "chain"));
  chain.addEmpty(2);
  const blocks = [0n, 1n].map((index) => chain.ledger.blockData(index));
  await using node = await serveNode(blocks, { responderId: "node:8443", publicKey: new Uint8Array(32) });
  await using archive = await serveLedgerArchive(() => chain.ledger);
  const network = parseNetwork(readFileSync(options.network, "utf8"));
  const servers = {
    consensus: [`insecure-mc://127.0.0.1:${node.port}/`],
    archives: [`http://${archive.address}/`],
  };
  writeFileSync(options.network, formatNetwork({ ...network, ...servers }));

  const fog = async (command: string, ...words: string[]) => {
    const { status, out, err } = await mobilecoinHere(["fog", command, "--dir", options.dir, ...words]);
    return { status, text: out + err };
  };
  const init = await fog(
    "init",
    ...["--network", options.network, "--development-root", options.developmentRoot],
    ...["--url", `insecure-fog://localhost:${listen}`, "--database", postgres.url],
    ...["--admin", `127.0.0.1:${admin}`, "--peer-address", `127.0.0.1:${peer}`],
  );
  expect(init).toMatchObject({ status: 0 });

  const dump = execFileSync(postgresProgram("pg_dump"), [postgres.url], { encoding: "utf8" });
  const psql = (input: string) =>
    execFileSync(postgresProgram("psql"), ["--quiet", "--tuples-only", postgres.url], {
      input,
      encoding: "utf8",
    });
  const load = (sql: string) =>
    psql(`SET client_min_messages = error; DROP SCHEMA public CASCADE; CREATE SCHEMA public;\n${sql}`);
  const countObjects = () => psql("SELECT count(*) FROM pg_class");
  for (const end of [
    dump.indexOf("CREATE TABLE"),
    dump.indexOf("COPY "),
    dump.lastIndexOf(" FOREIGN KEY "),
  ]) {
    load(dump.slice(0, dump.lastIndexOf("\n--", end)));
    const objects = countObjects();
    for (const command of ["run", "restore", "status"]) {
      const { status, text } = await fog(command);
      expect(text, command).toMatch(EXPLANATION);
      expect(status, command).not.toBe(0);
    }
    expect((await mobilecoinHere(["doctor", postgres.url])).out).toMatch(EXPLANATION);
    expect(countObjects()).toBe(objects);
  }

  load(dump);
  expect((await fog("restore")).text).toContain("cannot reach the ingest part");
  expect((await fog("status")).text).not.toMatch(/only in part|its clock/);

  const readTime = Date.now;
  using _ = vi.spyOn(Date, "now").mockImplementation(() => readTime() - 720_000);
  expect((await fog("status")).text).toMatch(/this host: its clock is about 12 minutes behind.*\n.*set-ntp/);
});

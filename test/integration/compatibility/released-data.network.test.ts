import { existsSync, mkdtempDisposableSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type AccountKey, accountKeyOfKeyFile, parseKeyFile } from "@mobilecoin-ts/account";
import { parseSigStruct } from "@mobilecoin-ts/attestation";
import { Devnet, devnetAccount } from "@mobilecoin-ts/devnet";
import { LedgerStore, verifyLedger } from "@mobilecoin-ts/ledger-store";
import { WatcherDb } from "@mobilecoin-ts/ledger-sync";
import { formatTokenAmount, openWallet, parseTokenAmount } from "@mobilecoin-ts/sdk";
import { afterAll, beforeAll, expect, test } from "vitest";
import { VoteDatabase } from "../../../packages/node/consensus/src/node/votes/vote-database.ts";
import { VoteFiles } from "../../../packages/node/consensus/src/node/votes/vote-files.ts";
import { readIdentities } from "../../../packages/operations/src/trust/trust-files.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { describeReleases, extractArchive, listArchive } from "./released.ts";

describeReleases("network and ledger reader data", (released) => {
  let directory: string;
  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), "released-"));
    for (const archive of ["devnet-data.tar", "reader-data.tar"]) {
      extractArchive(released, archive, directory);
    }
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  test("the network starts, and its accounts keep their balances and can pay", async () => {
    const dataDir = join(directory, "data");
    const account = (name: string): AccountKey =>
      accountKeyOfKeyFile(parseKeyFile(readFileSync(join(dataDir, "accounts", `${name}.json`), "utf8")));
    const css = join(dataDir, "consensus-enclave.css");
    const trustFile = join(dataDir, "trusted-identities.json");
    // Release 0.1 did not write a SIGSTRUCT.
    const before = existsSync(css) ? parseSigStruct(new Uint8Array(readFileSync(css))) : undefined;
    expect(readIdentities(trustFile, "consensus")).toMatchObject([{ kind: "mrEnclave" }]);
    await using devnet = await Devnet.start(dataDir);
    const { mrEnclave, mrSigner, isvProdId, isvSvn } = parseSigStruct(new Uint8Array(readFileSync(css)));
    expect(readIdentities(trustFile, "consensus")).toContainEqual(expect.objectContaining({ mrEnclave }));
    if (before !== undefined) {
      // A client that trusts the released enclave's signer must accept this enclave.
      expect(before).toMatchObject({ mrSigner, isvProdId });
      expect(isvSvn).toBeGreaterThanOrEqual(before.isvSvn);
    }

    await using alice = await openWallet({ account: account("alice"), network: devnet.ledger });
    await using bob = await openWallet({ account: account("bob"), network: devnet.ledger });
    const wallets = [alice, bob];
    const balances = async () => {
      await Promise.all(wallets.map((wallet) => wallet.sync()));
      return wallets.map((wallet) => formatTokenAmount(wallet.snapshot.balance().total));
    };
    expect(await balances()).toEqual(["99.2496 MOB", "8.25 MOB"]);
    expect(devnet.store.blockCount()).toBe(4n);

    const payment = await alice.pay({ to: bob.address, amount: parseTokenAmount("9.2492") });
    expect(await payment.confirmed()).toBe(4n);
    expect(await balances()).toEqual(["90 MOB", "17.4992 MOB"]);
    expect(await verifyLedger(devnet.store)).toMatchObject({ blocks: 5 });
  });

  test("a synced ledger and a watcher database open", async () => {
    await using ledger = LedgerStore.open(join(directory, "ledger"));
    expect(await verifyLedger(ledger)).toMatchObject({ blocks: 4 });
    await using watcher = new WatcherDb(join(directory, "watcher-db"));
    expect(watcher.urls.map((url) => watcher.lastSynced(url))).toEqual(watcher.urls.map(() => 3n));
    expect(watcher.signers().length).toBeGreaterThan(0);
  });
});

describeReleases(
  "Votes",
  (released) => {
    test("a node that has lost its votes still waits, and returns to format version 1 after the next block", async () => {
      using directory = mkdtempDisposableSync(join(tmpdir(), "released-"));
      extractArchive(released, "devnet-data.tar", directory.path);
      const dataDir = join(directory.path, "data");
      const originId = await readOriginId(join(dataDir, "nodes/node0/ledger"));
      const read = (node: string) => readVotes(join(dataDir, "nodes", node), originId);
      expect(read("node0")).toEqual({ version: 1, isMarked: true, hasVotes: true, wait: undefined });
      expect(read("node2")).toEqual({
        version: 2,
        isMarked: true,
        hasVotes: false,
        wait: { until: 5n, isPending: true },
      });

      await using devnet = await Devnet.start(dataDir);
      const admin = `insecure-mca://127.0.0.1:${devnet.plan.nodes[2]!.adminPort}/`;
      expect((await mobilecoinHere(["doctor", admin])).out).toContain("until its peers have decided block 4");
      await using wallet = await openWallet({ account: devnetAccount(1), network: devnet.ledger });
      await (await wallet.pay({ to: wallet.address, amount: 1n })).confirmed();
      expect(await mobilecoinHere(["consensus-tool", "check", admin, "--wait", "240"])).toMatchObject({
        status: 0,
      });

      await devnet.stopNode("node2");
      expect(read("node2")).toMatchObject({ version: 1, wait: { until: 5n, isPending: false } });
    });
  },
  "devnet-data.tar",
  (released) => listArchive(released, "devnet-data.tar").some((path) => path.includes(".voted-")),
);

async function readOriginId(path: string): Promise<Uint8Array> {
  await using ledger = LedgerStore.open(path);
  return ledger.block(0n).id;
}

/** Returns the state of a stopped node's votes. */
function readVotes(nodeDirectory: string, originId: Uint8Array) {
  const { directory, isMarked } = new VoteFiles(join(nodeDirectory, "sealed-block-signing-key"), originId);
  const version = readUserVersion(join(directory, "votes.sqlite"));
  using votes = new VoteDatabase({ directory, originId, create: false });
  return { version, isMarked, hasVotes: votes.read().length > 0, wait: votes.readWait() };
}

function readUserVersion(path: string) {
  using database = new DatabaseSync(path);
  return database.prepare("PRAGMA user_version").get()?.user_version;
}

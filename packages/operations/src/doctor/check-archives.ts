import { archiveAddress, type Block, blocksEqual, LedgerError, shownAddress } from "@mobilecoin-ts/ledger";
import { archiveFetcher } from "@mobilecoin-ts/ledger-sync";
import { reasonOf, sleep } from "@mobilecoin-ts/runtime";
import { CATCH_UP_MS } from "./compare-heights.ts";
import type { Findings } from "./findings.ts";
import { type NetworkCheck, runStep } from "./network-step.ts";
import { BLOCKED_ADVICE, isBlockedStatus } from "./report-failure.ts";
import type { ServerCheck } from "./server-check.ts";

const ADVICE =
  "check the URL, or notify the archive's operator; ledger sync needs at least one working archive";

/** Verifies a block from each archive against the quorum's latest headers. Without headers, it only tries to read one. */
export async function checkArchives(
  findings: Findings,
  check: NetworkCheck,
  headers: readonly Block[],
): Promise<void> {
  const { archives = [] } = check.network;
  if (archives.length === 0) findings.skip("archives, because the network description lists none");
  const results = await Promise.all(
    archives.map(async (url) => {
      const about = shownAddress(archiveAddress(url));
      const name = `a recent block of ${about}`;
      const index = await runStep(findings, check, { about, name }, (step) =>
        checkArchive(step, name, url, headers),
      );
      return { about, verifiedBlock: index ?? null };
    }),
  );
  for (const result of results) {
    if (result.verifiedBlock !== null) findings.checked(result.about);
    findings.observed.archives.push(result);
  }
}

/** Returns the index of the verified block, or undefined after recording why there is none. */
async function checkArchive(
  { findings, about, signal }: ServerCheck & NetworkCheck,
  name: string,
  url: string,
  headers: readonly Block[],
): Promise<bigint | undefined> {
  const fetcher = archiveFetcher([url], { mergeBuckets: [], attempts: 1 });
  const [oldest] = headers;
  try {
    if (oldest === undefined) {
      if ((await fetcher.block(0n, { signal })) === undefined)
        findings.problem(about, "the archive has no origin block", ADVICE);
      findings.skip(`${name}, because there is no quorum to verify it against`);
      return undefined;
    }
    for (const header of headers.toReversed()) {
      // The fetcher verifies the contents against the block's own header.
      const data = await fetcher.block(header.index, { signal });
      if (data === undefined) {
        if (header === headers.at(-1)) await sleep(CATCH_UP_MS, signal);
        continue;
      }
      if (blocksEqual(data.block, header)) return header.index;
      findings.problem(about, `its block ${header.index} differs from the quorum's`, ADVICE);
      return undefined;
    }
    findings.problem(about, `the archive is behind or empty: it does not have block ${oldest.index}`, ADVICE);
    findings.skip(`${name}, because the archive has none`);
  } catch (error) {
    const isBlocked =
      error instanceof LedgerError && error.is("ReqwestError") && isBlockedStatus(error.data.status);
    findings.problem(
      about,
      `cannot read the archive: ${reasonOf(error)}`,
      isBlocked ? BLOCKED_ADVICE : ADVICE,
    );
    findings.skip(`${name}, because the archive cannot be read`);
  }
  return undefined;
}

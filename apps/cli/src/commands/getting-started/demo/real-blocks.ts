import { ChainVerifier } from "@mobilecoin-ts/ledger";
import { readArchiveFiles } from "@mobilecoin-ts/ledger-store";
import { UserError } from "@mobilecoin-ts/operations";
import { count, milliseconds, type Narrator, timed } from "./narrator.ts";

/** Verifies the blocks in archive files, which may contain separate ranges of a chain. */
export async function verifyRealBlocks(narrator: Narrator, archives: readonly string[]): Promise<void> {
  narrator.step("Real blocks");
  const runs: ChainVerifier[] = [];
  const { ms } = await timed(async () => {
    try {
      for await (const data of readArchiveFiles(archives)) {
        const last = runs.at(-1);
        const follows =
          last?.summary.lastBlockIndex !== undefined && data.block.index === last.summary.lastBlockIndex + 1n;
        const run = follows ? last : new ChainVerifier();
        if (!follows) runs.push(run);
        run.add(data);
      }
    } catch (cause) {
      throw new UserError("the archive files failed verification", { cause });
    }
  });
  narrator.say(`${count(archives.length, "archive file")}, verified in ${milliseconds(ms)}:`);
  for (const { summary } of runs) {
    const { firstBlockIndex, lastBlockIndex, blocks, txOuts, keyImages, signatures, metadata } = summary;
    const range =
      firstBlockIndex === lastBlockIndex ? `${lastBlockIndex}` : `${firstBlockIndex} to ${lastBlockIndex}`;
    narrator.say(
      `${blocks === 1 ? "block" : "blocks"} ${range}: ${count(txOuts, "output")}, ${count(keyImages, "key image")};`,
    );
    narrator.detail(
      `contents hash and id of ${count(blocks, "block")}, ${count(signatures, "block signature")} and ` +
        `${count(metadata, "metadata signature")} are valid`,
    );
  }
  if (runs.length > 1) {
    narrator.say(
      `The files contain ${runs.length} separate ranges of the chain; the blocks between them were not verified.`,
    );
  }
}

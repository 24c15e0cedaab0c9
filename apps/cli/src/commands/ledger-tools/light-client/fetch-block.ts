import type { BlockData } from "@mobilecoin-ts/ledger";
import { archiveSource, type ContentsSource } from "@mobilecoin-ts/ledger-sync";
import { archiveUrl, UserError } from "@mobilecoin-ts/operations";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { interruptible } from "../../../core/interruptible.ts";
import type { Terminal } from "../../../terminal/terminal.ts";

export const NOTHING_CHANGED = "nothing was changed; run the same command again";

/** The options of the commands that fetch a block. */
export interface SourceOptions {
  readonly lightClientVerifierConfig: string;
  readonly txSourceUrl: readonly string[];
  readonly blockIndex: BlockIndex;
  readonly json?: boolean;
}

/** One archive's copy of a block. */
export interface SourcedBlock {
  readonly url: string;
  readonly data: BlockData;
}

/**
 * Fetches a block from every archive. If an archive's copy is missing or invalid, prints a warning and skips that
 * archive.
 */
export async function fetchFromAll(
  { txSourceUrl, blockIndex }: Pick<SourceOptions, "txSourceUrl" | "blockIndex">,
  terminal: Terminal,
): Promise<SourcedBlock[]> {
  const sources = txSourceUrl.map((location) => archiveSource(archiveUrl(location), { mergeBuckets: [] }));
  const blocks = await interruptible(NOTHING_CHANGED, (signal) =>
    Promise.all(
      sources.map(async (source): Promise<SourcedBlock | undefined> => {
        try {
          const data = await source.fetchBlock(blockIndex, undefined, signal);
          if (data?.block.index === blockIndex) return { url: source.name, data };
          const description =
            data === undefined
              ? `does not have the block${await explainMissingBlock(source, blockIndex, signal)}`
              : `returned block ${data.block.index} instead`;
          terminal.err.write(`warning: ${source.name} ${description}\n`);
        } catch (error) {
          signal.throwIfAborted();
          terminal.err.write(`warning: ${source.name}: ${error instanceof Error ? error.message : error}\n`);
        }
        return undefined;
      }),
    ),
  );
  const found = blocks.filter((block) => block !== undefined);
  if (found.length === 0) {
    throw new UserError(`no archive has block ${blockIndex}`, {
      advice: "check that the URLs are correct and that the block exists",
    });
  }
  return found;
}

/**
 * Returns the reason that a block is missing from an archive, if the archive has a gap or is empty. Otherwise, returns
 * an empty string.
 */
async function explainMissingBlock(
  source: ContentsSource,
  blockIndex: BlockIndex,
  signal: AbortSignal,
): Promise<string> {
  try {
    await source.requireEnd?.(blockIndex, signal);
    return "";
  } catch (error) {
    signal.throwIfAborted();
    return `: ${error instanceof Error ? error.message : error}`;
  }
}

export function metadataOf(blocks: readonly SourcedBlock[]) {
  return blocks.flatMap(({ data }) => (data.metadata === undefined ? [] : [data.metadata]));
}

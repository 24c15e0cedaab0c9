import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { TxOut } from "@mobilecoin-ts/transaction";
import type * as Api from "../api-types.ts";
import { mintedOutputs, readBlocks, type WholeBlock } from "../index/read-block.ts";
import type { OpenedOutput } from "../index/records.ts";
import { scanOutputs } from "../index/scan-outputs.ts";
import { burnAnswers } from "./burns.ts";
import { mintAnswer, mintConfigTxAnswer } from "./mints.ts";

/** The parts of a block response that can be derived from the block alone. */
export type BlockItself = Pick<
  Api.Block,
  "header" | "outputs" | "keyImages" | "mints" | "mintConfigs" | "burns"
>;

/**
 * Returns a block's API representation using only the block itself. Works in any JavaScript runtime.
 *
 * @param opened The outputs whose purpose is known. Defaults to mints and burns, whose amounts anyone can read.
 */
export function describeBlock(
  { block, contents }: WholeBlock,
  opened: readonly OpenedOutput[] = readBlocks(
    [{ block, contents }],
    undefined,
    scanOutputs(contents.outputs, undefined),
  )[0]!.row.opened,
): BlockItself {
  const firstOutput = block.cumulativeTxOutCount - BigInt(contents.outputs.length);
  const { rootElement } = block;
  return {
    header: {
      index: `${block.index}`,
      id: bytesToHex(block.id),
      version: block.version,
      parentId: bytesToHex(block.parentId),
      cumulativeOutputCount: `${block.cumulativeTxOutCount}`,
      rootElement: {
        from: `${rootElement.range.from}`,
        to: `${rootElement.range.to}`,
        hash: bytesToHex(rootElement.hash),
      },
      contentsHash: bytesToHex(block.contentsHash),
    },
    outputs: contents.outputs.map((output, i) => describeOutput(output, firstOutput + BigInt(i), opened, i)),
    keyImages: contents.keyImages.map(bytesToHex),
    mints: mintedOutputs({ block, contents }).map((output, i) => mintAnswer(contents.mintTxs[i]!, output)),
    mintConfigs: contents.validatedMintConfigTxs.map(mintConfigTxAnswer),
    burns: burnAnswers(contents.outputs, opened, firstOutput),
  };
}

function describeOutput(
  output: TxOut,
  index: bigint,
  opened: readonly OpenedOutput[],
  position: number,
): Api.Output {
  const { maskedAmount } = output;
  return {
    index: `${index}`,
    publicKey: bytesToHex(output.publicKey),
    targetKey: bytesToHex(output.targetKey),
    maskedAmount:
      maskedAmount === undefined
        ? null
        : {
            version: maskedAmount.version,
            commitment: bytesToHex(maskedAmount.commitment),
            value: `${maskedAmount.maskedValue}`,
            tokenId: bytesToHex(maskedAmount.maskedTokenId),
          },
    fogHint: bytesToHex(output.eFogHint),
    memo: output.eMemo === undefined ? null : bytesToHex(output.eMemo),
    // An output minted to the burn address has both a mint entry and a burn entry. Report the burn, which comes last.
    purpose: opened.findLast((known) => known.position === position)?.purpose ?? null,
  };
}

import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Link, number, Table, When } from "@mobilecoin-ts/ui";
import { fieldAddress } from "../components/field-place.ts";
import { ShortCode } from "../components/short-code.tsx";
import { words } from "./words.ts";
import "./block-table.css";

/** Renders a table of blocks, noting any mints, burns and mint configurations. */
export function BlockTable({ blocks }: { readonly blocks: readonly Api.BlockSummary[] }) {
  const hasSpecial = blocks.some((block) => specialOf(block) !== "");
  return (
    <div class="block-table">
      <Table
        label={words.newest}
        items={blocks}
        keyOf={({ index }) => index}
        columns={[
          {
            title: words.lastBlock,
            cell: ({ index }) => <Link to={fieldAddress(index)}>{number(BigInt(index))}</Link>,
          },
          {
            title: words.time,
            cell: ({ time }) => (time === null ? words.unknownTime : <When time={Number(time) * 1_000} />),
            wide: !hasSpecial,
          },
          { title: words.outputs, cell: ({ outputCount }) => number(outputCount), figures: true },
          { title: words.keyImages, cell: ({ keyImageCount }) => number(keyImageCount), figures: true },
          ...(hasSpecial ? [{ title: words.contents, cell: specialOf, wide: true }] : []),
          { title: words.id, cell: ({ id }) => <ShortCode value={id} /> },
        ]}
      />
    </div>
  );
}

function specialOf({ mintCount, burnCount, mintConfigCount }: Api.BlockSummary): string {
  return [
    mintCount > 0 && words.mints(mintCount),
    burnCount > 0 && words.burns(burnCount),
    mintConfigCount > 0 && words.configs(mintConfigCount),
  ]
    .filter((part) => part !== false)
    .join(", ");
}

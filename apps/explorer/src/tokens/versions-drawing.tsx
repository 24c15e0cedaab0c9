import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { exactTime, Link, number, Table } from "@mobilecoin-ts/ui";
import { fieldAddress } from "../components/field-place.ts";
import { StepsDrawing } from "../components/steps-drawing.tsx";
import { words } from "./words.ts";

export interface VersionsDrawingProps extends Api.BlockVersions {
  readonly lastBlock: string;
}

/** Charts the block at which each block version took effect. */
export function VersionsDrawing({ versions, lastBlock }: VersionsDrawingProps) {
  return (
    <>
      <p class="quiet">{words.versionsDetail}</p>
      <StepsDrawing
        label={words.versions}
        steps={versions.map(({ version, firstBlock }) => ({
          at: BigInt(firstBlock),
          value: BigInt(version),
        }))}
        to={BigInt(lastBlock)}
        valueText={(version) => words.version(Number(version))}
        placeText={(at) => words.atBlock(number(at))}
        table={<VersionsTable versions={versions} />}
      />
    </>
  );
}

function VersionsTable({ versions }: Api.BlockVersions) {
  return (
    <Table
      label={words.versions}
      items={versions}
      keyOf={({ version }) => version}
      columns={[
        { title: words.versions, cell: ({ version }) => words.version(version) },
        {
          title: words.firstBlock,
          cell: ({ firstBlock }) => <Link to={fieldAddress(firstBlock)}>{number(BigInt(firstBlock))}</Link>,
        },
        {
          title: words.time,
          cell: ({ time }) => (time === null ? words.unknownTime : exactTime(Number(time) * 1_000)),
          wide: true,
        },
      ]}
    />
  );
}

import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { Code, number, ShortCode } from "@mobilecoin-ts/ui";
import { useContext } from "preact/hooks";
import { Unfolding } from "../components/expandable-row.tsx";
import { Fact, Facts, FactsContext } from "../components/facts.tsx";
import { isWithin } from "../components/field-place.ts";
import { messages } from "./messages.ts";

export interface OutputFoldProps {
  readonly output: Api.Output;
  /** The output's position within its block. */
  readonly position: number;
}

/** Renders an output's index and public key as a row that expands to show all of its public fields. */
export function OutputFold({ output, position }: OutputFoldProps) {
  const { wrong } = useContext(FactsContext);
  const place = `outputs[${position}]`;
  const { maskedAmount, purpose, memo } = output;
  const { fields, explain } = messages;
  return (
    <Unfolding
      name={output.publicKey}
      title={<ShortCode value={output.publicKey} />}
      leading={number(BigInt(output.index))}
      trailing={purpose === null ? undefined : messages.purposes[purpose]}
      field={place}
      isWrong={wrong.some((field) => isWithin(field, place))}
    >
      <Facts>
        <Fact name={fields.publicKey} field={`${place}.publicKey`} detail={explain.publicKey}>
          <Code value={output.publicKey} label={fields.publicKey} />
        </Fact>
        <Fact name={fields.targetKey} field={`${place}.targetKey`} detail={explain.targetKey}>
          <Code value={output.targetKey} label={fields.targetKey} />
        </Fact>
        {maskedAmount !== null && (
          <>
            <Fact
              name={fields.commitment}
              field={`${place}.maskedAmount.commitment`}
              detail={explain.commitment}
            >
              <Code value={maskedAmount.commitment} label={fields.commitment} />
            </Fact>
            <Fact name={fields.value} field={`${place}.maskedAmount.value`} detail={explain.masked}>
              <code>{maskedAmount.value}</code>
            </Fact>
            {maskedAmount.tokenId !== "" && (
              <Fact name={fields.tokenId} field={`${place}.maskedAmount.tokenId`} detail={explain.masked}>
                <Code value={maskedAmount.tokenId} label={fields.tokenId} copy={false} />
              </Fact>
            )}
          </>
        )}
        {memo !== null && (
          <Fact name={fields.memo} field={`${place}.memo`} detail={explain.memo}>
            <Code value={memo} label={fields.memo} folded />
          </Fact>
        )}
        <Fact name={fields.fogHint} field={`${place}.fogHint`} detail={explain.fogHint}>
          <Code value={output.fogHint} label={fields.fogHint} folded />
        </Fact>
      </Facts>
    </Unfolding>
  );
}

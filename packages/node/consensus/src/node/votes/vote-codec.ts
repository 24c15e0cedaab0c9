/** The stored form of a slot's ballots and blocks. See docs/internals/adr/0017-stored-votes.md. */
import {
  blockCodec,
  blockContentsCodec,
  blockSignatureCodec,
  dcapEvidenceCodec,
} from "@mobilecoin-ts/ledger";
import type { Ballot, Phase } from "@mobilecoin-ts/scp";
import type { SlotVotes, StoredBlock } from "@mobilecoin-ts/scp/internal";
import { type MintConfigTx, type MintTx, mintConfigTxCodec, mintTxCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, mapped, message } from "@mobilecoin-ts/wire";
import type { ConsensusValue } from "../../messages/index.ts";
import type { CandidateBlock } from "../worker/block-maker.ts";

type Values = readonly ConsensusValue[];
type Ballots = SlotVotes<ConsensusValue, CandidateBlock>["ballots"];

/** The phases, by their stored numbers. */
const PHASES: readonly Phase[] = ["nominatePrepare", "prepare", "commit", "externalize"];

interface ValueRecord {
  readonly hash: Uint8Array;
  readonly mintConfigTx: MintConfigTx | undefined;
  readonly mintTx: MintTx | undefined;
}

const NO_VALUE: ValueRecord = { hash: new Uint8Array(0), mintConfigTx: undefined, mintTx: undefined };

const valueCodec: Codec<ConsensusValue> = mapped(
  message<ValueRecord>("Value", {
    hash: f.bytes(1),
    mintConfigTx: f.message(2, mintConfigTxCodec, { optional: true }),
    mintTx: f.message(3, mintTxCodec, { optional: true }),
  }),
  ({ hash, mintConfigTx, mintTx }): ConsensusValue => {
    if (mintConfigTx !== undefined) return { kind: "mintConfigTx", tx: mintConfigTx };
    return mintTx === undefined ? { kind: "txHash", hash } : { kind: "mintTx", tx: mintTx };
  },
  (value) =>
    value.kind === "txHash" ? { ...NO_VALUE, hash: value.hash } : { ...NO_VALUE, [value.kind]: value.tx },
);

const valuesCodec: Codec<Values> = mapped(
  message<{ readonly values: Values }>("Values", { values: f.repeated(1, valueCodec) }),
  ({ values }) => values,
  (values) => ({ values }),
);

/** A ballot that refers to its values by their position in `lists`, because most ballots of a slot share them. */
interface BallotRecord {
  readonly counter: number;
  readonly list: number;
}

const ballotCodec = message<BallotRecord>("Ballot", { counter: f.uint32(1), list: f.uint32(2) });

interface BallotsRecord extends Readonly<Record<"p" | "pp" | "h" | "c", BallotRecord | undefined>> {
  readonly phase: number;
  readonly lists: readonly Values[];
  readonly b: BallotRecord;
  readonly told: readonly BallotRecord[];
}

const ballotsCodec = message<BallotsRecord>("Ballots", {
  phase: f.uint32(1),
  lists: f.repeated(2, valuesCodec),
  b: f.message(3, ballotCodec),
  p: f.message(4, ballotCodec, { optional: true }),
  pp: f.message(5, ballotCodec, { optional: true }),
  h: f.message(6, ballotCodec, { optional: true }),
  c: f.message(7, ballotCodec, { optional: true }),
  told: f.repeated(8, ballotCodec),
});

export function encodeBallots({ phase, b, p, pp, h, c, told }: Ballots): Uint8Array {
  const lists = [...new Set([b, p, pp, h, c, ...told].flatMap((ballot) => (ballot ? [ballot.values] : [])))];
  const write = ({ counter, values }: Ballot<ConsensusValue>) => ({ counter, list: lists.indexOf(values) });
  return ballotsCodec.encode({
    phase: PHASES.indexOf(phase),
    lists,
    b: write(b),
    p: p && write(p),
    pp: pp && write(pp),
    h: h && write(h),
    c: c && write(c),
    told: told.map(write),
  });
}

/** Decodes the result of `encodeBallots`. Throws if the bytes are damaged. */
export function decodeBallots(bytes: Uint8Array): Ballots {
  const { phase, lists, b, p, pp, h, c, told } = ballotsCodec.decode(bytes);
  const read = ({ counter, list }: BallotRecord) => ({ counter, values: requireAt(lists, list) });
  return {
    phase: requireAt(PHASES, phase),
    b: read(b),
    p: p && read(p),
    pp: pp && read(pp),
    h: h && read(h),
    c: c && read(c),
    told: told.map(read),
  };
}

const candidateBlockCodec = message<CandidateBlock>("CandidateBlock", {
  block: f.message(1, blockCodec),
  contents: f.message(2, blockContentsCodec),
  signature: f.message(3, blockSignatureCodec),
  evidence: f.message(4, dcapEvidenceCodec),
});

export const storedBlockCodec = message<StoredBlock<ConsensusValue, CandidateBlock>>("StoredBlock", {
  values: f.message(1, valuesCodec),
  block: f.message(2, candidateBlockCodec),
});

function requireAt<T>(items: readonly T[], position: number): T {
  const item = items[position];
  if (item === undefined) throw new RangeError(`expected a position below ${items.length}, got ${position}`);
  return item;
}

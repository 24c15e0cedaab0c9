import { type ProposeOutcome, SdkError } from "@mobilecoin-ts/sdk";
import type { Tx } from "@mobilecoin-ts/transaction";
import type { Nodes } from "../../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import type { Step } from "../../../testkit/network/fog-connection.ts";
import type { MortalProcess } from "../mortal-process.ts";
import { FOG_RESOLVER } from "./fog-resolver.ts";
import type { World } from "./world.ts";

const FALSE_REJECTIONS = [
  "InvalidRangeProof",
  "ContainsSpentKeyImage",
  "ContainsExistingOutputPublicKey",
  "TombstoneBlockExceeded",
  "TxFeeError",
  "LedgerTxOutIndexOutOfBounds",
];

export function remoteCallFrom(world: World, process: MortalProcess): Step {
  return (request) =>
    process.step(async () => {
      await world.sleepUpTo(0.2);
      if (world.faults.occurs("unreachable")) throw unavailable("no");
      return request();
    });
}

/** Returns consensus nodes and block servers that lag, lose messages, and lie about heights and proposal results. */
export function connectNodes(world: World, call: Step, onProposal: (tx: Tx) => void): Nodes {
  const { ledger, faults, random } = world;
  const height = () => {
    const lag = faults.occurs("lag") ? 1 + random.below(3) : 0;
    return BigInt(Math.max(world.settledBlockCount, ledger.blocks.length - lag));
  };
  return {
    networkState: () =>
      call(async () => {
        const state = ledger.stateAt(height());
        const excess = faults.occurs("inflatedHeight") ? BigInt(1 + random.below(8)) : 0n;
        return { ...state, blockCount: state.blockCount + excess };
      }),
    async *blocks(from, to) {
      yield* await call(async () =>
        ledger.blocks.slice(Number(from), Math.min(Number(to), Number(height()))),
      );
    },
    readLedgerSizes: (offset, limit) =>
      call(() => ledger.headers.readLedgerSizes(offset, Math.min(limit, Number(height() - offset)))),
    provenTxOuts: (indices) => call(async () => ledger.provenTxOuts(indices)),
    fogResolver: async () => FOG_RESOLVER,
    async propose(tx, options) {
      const { handshakeMs } = world.plan;
      if (handshakeMs !== undefined) {
        await call(() => world.clock.sleep(handshakeMs));
        await options?.beforeSending?.();
      }
      return call(async () => {
        onProposal(tx);
        world.proposals.push({ at: world.clock.now(), tx });
        return propose(world, tx);
      });
    },
  };
}

function propose(world: World, tx: Tx): ProposeOutcome {
  const { ledger, faults, random } = world;
  const log = (text: string) => world.log("node", `${world.nameOf(tx.prefix)}: ${text}`);
  const accepted = { accepted: true, blockCount: ledger.blockCount } as const;
  if (faults.occurs("requestLost")) {
    log("request lost");
    throw unavailable("unknown");
  }
  if (faults.occurs("falseAcceptance")) {
    log("dropped, but reported as accepted");
    return accepted;
  }
  const isDelayed = faults.occurs("delayedProposal");
  const rejection = isDelayed ? ledger.rejectionOf(tx) : ledger.submit(tx);
  if (isDelayed) void world.sleepUpTo(6).then(() => ledger.submit(tx));
  const outcome = rejection ?? (isDelayed ? "accepted with a delay" : "accepted");
  if (faults.occurs("responseLost")) {
    log(`${outcome}, response lost`);
    throw unavailable("unknown");
  }
  const result = faults.occurs("falseRejection") ? random.pick(FALSE_REJECTIONS) : rejection;
  log(result === rejection ? outcome : `${outcome}, but reported as ${result}`);
  return result === undefined ? accepted : { accepted: false, result, message: result };
}

function unavailable(taken: "no" | "unknown"): SdkError {
  return new SdkError("NodeUnavailable", "simulated network failure", {
    retryable: taken === "no",
    data: { code: "Unavailable", taken },
  });
}

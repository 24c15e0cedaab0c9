import { DEVNET_BLOCK_VERSION, type Devnet } from "@mobilecoin-ts/devnet";
import { membershipProofCodec, txCodec } from "@mobilecoin-ts/transaction";
import { bareValidation } from "./bare-validation.ts";
import {
  type LoadFigures,
  type LoneFigures,
  memoryOf,
  payAlone,
  payUnderLoad,
  RUN_PAYMENTS,
  warmUp,
  withNetwork,
} from "./network-run.ts";
import { load } from "./payments.ts";
import { prepareLedger } from "./prepare-ledger.ts";
import type { Payment } from "./prepared-ledger.ts";
import { profileNodes } from "./profiled-nodes.ts";

/** Of how many payments bare validation is measured. */
const VALIDATED = 60;

/** Payments more, in which nodes are profiled. */
const PROFILED = 200;

export interface NetworkFigures {
  readonly nodes: number;
  readonly load: LoadFigures;
  readonly lone: LoneFigures;
  readonly memory: number | undefined;
  /** Processor time, milliseconds. */
  readonly cpu: {
    /** Decoding and validating one payment, nothing else, on all processors at once; mean of before and after the load. */
    readonly bareValidationMs: number;
    /** Of one node for one payment of the load, everything included. */
    readonly perPaymentAndNodeMs: number;
    readonly ratio: number;
    /** Where the nodes' time goes under load: shares of 1 by part, the largest first; of another round, profiled. */
    readonly parts: Readonly<Record<string, number>>;
  };
}

export interface NetworkBenchOptions {
  readonly nodes: number;
  readonly log: (line: string) => void;
}

/** Measures a network of processes on this machine, which the clients share. */
export async function networkBench({ nodes, log }: NetworkBenchOptions): Promise<NetworkFigures> {
  const ledger = await prepareLedger(RUN_PAYMENTS + PROFILED, log);
  const payments = ledger.payments();
  log(`${nodes} nodes: paying`);
  return withNetwork(nodes, ledger, async (network) => {
    const { devnet } = network;
    const bareValidationNow = () => bareValidationOf(devnet, payments.slice(0, VALIDATED));
    const lone = await payAlone(network, payments);
    await warmUp(network, payments);
    // Before and after the load: what a machine shared with others does in a given time changes by the minute.
    const bareMsBefore = await bareValidationNow();
    const underLoad = await payUnderLoad(network, payments);
    const memory = memoryOf(network);
    const bareValidationMs = (bareMsBefore + (await bareValidationNow())) / 2;
    log(`${nodes} nodes: where the time goes`);
    const profiled = payments.slice(RUN_PAYMENTS, RUN_PAYMENTS + PROFILED);
    const parts = await profileNodes(network.processes, () => load(devnet, profiled));
    const perPaymentAndNodeMs = underLoad.cpuMs / underLoad.payments / nodes;
    return {
      nodes,
      load: underLoad,
      lone,
      memory,
      cpu: {
        bareValidationMs,
        perPaymentAndNodeMs,
        ratio: perPaymentAndNodeMs / bareValidationMs,
        parts: Object.fromEntries(parts),
      },
    };
  });
}

function bareValidationOf(devnet: Devnet, payments: readonly Payment[]): Promise<number> {
  const highestIndex = payments[0]?.tx.prefix.inputs[0]?.proofs[0]?.highestIndex ?? 0n;
  const [proof] = devnet.store.membershipProofs([highestIndex]);
  if (proof === undefined) throw new Error("the ledger gave no proof");
  return bareValidation({
    payments: payments.map(({ tx }) => txCodec.encode(tx)),
    rootProof: membershipProofCodec.encode(proof),
    version: DEVNET_BLOCK_VERSION,
  });
}

/** Lets payments and snapshots outlive the engine that returned them. */
import { findErrorOutcome } from "../payments/model/outcome.ts";
import type { Payment } from "../payments/payment.ts";
import type { FromWorker } from "../worker/page-wallet.ts";
import type { ReceivedSnapshot } from "../worker/sent-snapshot.ts";
import { signalIn, unknownOutcome } from "./restartable-methods.ts";
import type { Instance, Supervisor } from "./supervisor.ts";

type Method = (...args: unknown[]) => Promise<unknown>;

/** The range of snapshot revisions for each engine. Each engine counts from zero. */
const REVISIONS_PER_ENGINE = 2 ** 32;

/** The methods of each object as its own engine implements them. */
const originals = new WeakMap<object, Readonly<Record<string, Method>>>();

/** Replaces the methods of a received payment or snapshot with ones that also work after a restart. */
export function makeRestartable(copy: object, generation: number, supervisor: Supervisor): void {
  if (isPayment(copy)) {
    redirect(copy, async (name, args) => {
      if (name === "confirmed" && copy.status.state === "paid") {
        // If no engine receives this, the payment only keeps rejecting keyless repeats.
        supervisor.run(({ methods }) => methods.internals.acknowledge(copy.id)).catch(() => {});
        return copy.status.blockIndex;
      }
      const call = async (instance: Instance) => {
        const live = instance.generation === generation ? copy : await instance.methods.payment(copy.id);
        if (live === undefined) throw unknownOutcome(copy.id, undefined);
        try {
          return await originals.get(live)?.[name]?.(...args);
        } finally {
          if (live !== copy && name === "confirmed") refresh(copy, live);
        }
      };
      return supervisor.run(call, signalIn(args)).catch((error: unknown) => {
        throw name === "confirmed" && !isVerdict(error, args) ? unknownOutcome(copy.id, error) : error;
      });
    });
  } else if (isSnapshot(copy)) {
    Object.assign(copy, { revision: copy.revision + generation * REVISIONS_PER_ENGINE });
    redirect(copy, (name, args) =>
      supervisor.run(async (instance) => {
        const live = instance.generation === generation ? copy : await snapshotAt(instance, copy.blockCount);
        return originals.get(live)?.[name]?.(...args);
      }),
    );
  }
}

function redirect(copy: object, call: (name: string, args: unknown[]) => Promise<unknown>): void {
  const methods = Object.entries(copy).filter(([, value]) => typeof value === "function");
  originals.set(copy, Object.fromEntries(methods));
  for (const [name] of methods) Reflect.set(copy, name, (...args: unknown[]) => call(name, args));
}

function refresh(copy: object, live: FromWorker<Payment>): void {
  for (const [name, value] of Object.entries(live))
    if (typeof value !== "function") Reflect.set(copy, name, value);
  Reflect.set(copy, "toJSON", live.toJSON);
}

async function snapshotAt(instance: Instance, blockCount: bigint): Promise<ReceivedSnapshot> {
  // The engine may have crashed before it saved its latest blocks.
  if (instance.state.snapshot.blockCount < blockCount) await instance.methods.sync();
  return instance.state.snapshot.at(blockCount);
}

/** Returns whether an error from `confirmed` describes the payment, as opposed to a failure to reopen the wallet. */
function isVerdict(error: unknown, args: readonly unknown[]): boolean {
  return findErrorOutcome(error) !== undefined || signalIn(args)?.aborted === true;
}

/** Returns whether an object has these members of `Type`. The type checker rejects a name that `Type` lacks. */
function hasMembers<Type>(copy: object, ...names: readonly (keyof Type)[]): boolean {
  return names.every((name) => name in copy);
}

function isPayment(copy: object): copy is FromWorker<Payment> {
  return hasMembers<Payment>(copy, "confirmed", "signingRequest");
}

function isSnapshot(copy: object): copy is ReceivedSnapshot {
  return hasMembers<ReceivedSnapshot>(copy, "isSnapshot");
}

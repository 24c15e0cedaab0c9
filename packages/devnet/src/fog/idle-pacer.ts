import { PollPacer } from "@mobilecoin-ts/operations/fog-host/for-devnet";
import { blockEvents } from "../nodes/block-events.ts";

/** How long the services poll at their normal rate after a block. */
const ACTIVE_MS = 3_000;
/** The longest sleep. It bounds the delay of a change that is not a block, such as an operator's command. */
const IDLE_MS = 2_000;

/** Lets the Fog services of an idle network sleep until a node in this process appends a block. */
export class IdlePacer extends PollPacer implements Disposable {
  constructor() {
    super({ activeMs: ACTIVE_MS, chooseDelay: (intervalMs, isActive) => (isActive ? intervalMs : IDLE_MS) });
    blockEvents.on("block", this.wake);
  }

  [Symbol.dispose](): void {
    blockEvents.off("block", this.wake);
  }
}

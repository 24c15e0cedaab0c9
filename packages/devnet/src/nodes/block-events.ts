import { EventEmitter } from "node:events";

/** Emits `block` when a node in this process starts or appends a block. */
export const blockEvents: EventEmitter<{ block: [] }> = new EventEmitter<{ block: [] }>().setMaxListeners(0);

import { f, message } from "@mobilecoin-ts/wire";
import { call, defineEnclave } from "../declaration.ts";

/** The demo enclave's only message type: a byte array and a word. */
export interface DemoMessage {
  readonly bytes: Uint8Array;
  readonly word: string;
}

const demoCodec = message<DemoMessage>("DemoMessage", { bytes: f.bytes(1), word: f.string(2) });
const viewCodec = message<DemoMessage>("DemoMessage", { bytes: f.bytesView(1), word: f.string(2) });
const demoCall = call(demoCodec, demoCodec, { maxInput: 4096, maxOutput: 4096 });

/** An enclave for testing the boundary between host and enclave. */
export const demoEnclave = defineEnclave({
  name: "demo",
  productId: 7,
  securityVersion: 1,
  calls: {
    /** Returns its input. */
    echo: demoCall,
    /** Returns its input, and the length that the previous call's input has now as the word. */
    transient: call(viewCodec, demoCodec, { isTransient: true }),
    /** Returns after `release` is called with the same word. */
    hold: demoCall,
    release: demoCall,
    /** Occupies the main thread forever. */
    spin: demoCall,
    /** Returns 8192 bytes, which is twice the output limit. */
    flood: demoCall,
    /** Fails with a code and data. */
    refuse: demoCall,
    /** Fails with an unexpected error. */
    stumble: demoCall,
    /** Runs the named task. */
    task: demoCall,
    /** Seals or unseals data for the named purpose. */
    seal: demoCall,
    unseal: demoCall,
    /** Writes to the log. */
    log: demoCall,
    /** Returns the names of the program's environment variables, and its process id. */
    environment: demoCall,
    /** Exits the program immediately. */
    die: demoCall,
    /** Has no handler. */
    nobody: demoCall,
  },
});

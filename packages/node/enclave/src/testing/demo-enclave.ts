import { utf8 } from "@mobilecoin-ts/crypto";
import { type EnclaveHandlers, enclaveMain, seal, unseal } from "../trusted/index.ts";
import { type DemoMessage, demoEnclave } from "./demo-declaration.ts";

const MEASUREMENT_LENGTH = 32;
const NO_BYTES = new Uint8Array(0);

class DemoError extends Error {
  readonly code = "NotToday";
  readonly data = { day: "Monday", secret: 7 };
}

const withBytes = (bytes: Uint8Array): DemoMessage => ({ bytes, word: "" });

enclaveMain({
  declaration: demoEnclave,
  bundle: new URL(import.meta.url),
  tasks: {
    double: (input) => input.map((byte) => byte * 2),
    fail: () => {
      throw new Error("a task failed");
    },
    die: () => process.exit(3),
  },
  setup: ({ platform, pool, log }) => {
    if (platform.mrEnclave.length !== MEASUREMENT_LENGTH) throw new Error("no measurement");
    const held = new Map<string, () => void>();
    let previous: Uint8Array = NO_BYTES;
    const handlers: Omit<EnclaveHandlers<typeof demoEnclave>, "nobody"> = {
      echo: (input) => input,
      transient: ({ bytes }) => {
        const word = `${previous.length}`;
        previous = bytes;
        return { bytes, word };
      },
      hold: (input) => new Promise((resolve) => held.set(input.word, () => resolve(input))),
      release: (input) => {
        held.get(input.word)?.();
        return input;
      },
      spin: () => {
        for (;;) performance.now();
      },
      flood: () => withBytes(new Uint8Array(8192)),
      refuse: () => {
        throw new DemoError("not on this day");
      },
      stumble: ({ bytes }) => {
        if (bytes.length > 0) Buffer.alloc("1234" as unknown as number);
        throw new TypeError("the key is 1234");
      },
      task: async ({ bytes, word }) => withBytes(await pool.run(word, bytes)),
      seal: ({ bytes, word }) => withBytes(seal(platform, word, bytes)),
      unseal: ({ bytes, word }) => withBytes(unseal(platform, word, bytes)),
      log: ({ bytes, word }) => {
        log(bytes.length === 0 ? "info" : "warn", word);
        return withBytes(NO_BYTES);
      },
      environment: () => ({ bytes: utf8(Object.keys(process.env).join()), word: `${process.pid}` }),
      die: () => process.exit(9),
    };
    return handlers as EnclaveHandlers<typeof demoEnclave>;
  },
});

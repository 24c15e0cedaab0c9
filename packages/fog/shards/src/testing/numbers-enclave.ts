import { enclaveMain } from "@mobilecoin-ts/enclave/trusted";
import { ShardProgram } from "../enclave/index.ts";
import { numbersCodec, numbersEnclave, SLOW_NUMBER } from "./numbers-declaration.ts";

enclaveMain({
  declaration: numbersEnclave,
  bundle: new URL(import.meta.url),
  setup: ({ platform }) => {
    const kept = new Set<number>();
    const delayed: (() => void)[] = [];
    const program = new ShardProgram(platform, {
      readQuery: (_aad, plaintext) => numbersCodec.decode(plaintext),
      async answer({ numbers }) {
        if (numbers.includes(SLOW_NUMBER)) await new Promise<void>((resolve) => delayed.push(resolve));
        else for (const resume of delayed.splice(0)) resume();
        return { numbers: numbers.map((number) => (kept.has(number) ? 1 : 0)) };
      },
      part: numbersCodec,
      collate({ numbers }, parts) {
        const counts = numbers.map((_, i) =>
          parts.reduce((sum, { part }) => sum + (part?.numbers[i] ?? 0), 0),
        );
        const silent = parts.filter(({ part }) => part === undefined).length;
        return numbersCodec.encode({ numbers: [...counts, silent] });
      },
    });
    return {
      ...program.handlers,
      keep({ numbers }) {
        for (const number of numbers) kept.add(number);
        return {};
      },
    };
  },
});

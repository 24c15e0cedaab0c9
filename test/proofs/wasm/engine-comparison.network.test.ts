import { describe, expect, it } from "vitest";
import { OPERATIONS } from "../../../packages/fog/oblivious/src/kernel.ts";
import { createRealEngine, type Engine, runWorkload, WORKLOAD_PAGES } from "../curve/workload.ts";
import { CURVE_VARIANTS, createImage, type KernelName, loadModule, readBinary } from "../kernels.ts";
import { Machine } from "./machine.ts";
import { Memory } from "./memory.ts";

const MEMORY_BYTES = WORKLOAD_PAGES * 2 ** 16;

type Host = Readonly<Record<string, (engine: Engine, ...args: number[]) => void>>;

function createInterpreter(name: KernelName, host: Host = {}): Engine & { listSkipped(): string[] } {
  const module = loadModule(name);
  const [image, coverage] = [createImage(module, MEMORY_BYTES), new Uint8Array(readBinary(name).length)];
  const fail = () => expect.unreachable("every value is known");
  const machine = new Machine<never>(
    module,
    { compute: fail, assemble: fail, resolve: fail },
    new Memory((at) => image[at]),
  );
  machine.coverage = coverage;
  machine.pageCount = WORKLOAD_PAGES;
  const engine: Engine = {
    call: (callee, ...args) => Number(machine.call(callee, ...args)),
    read: (address, length) => new Uint8Array(machine.memory.read(address, length).map(Number)),
    write: (address, bytes) => machine.memory.write(address, [...bytes]),
  };
  for (const [callee, run] of Object.entries(host)) {
    machine.replacements.set(machine.find(callee), (args) => {
      run(engine, ...args.map(Number));
      return [];
    });
  }
  if (module.start !== undefined) machine.invoke(module.start, []);
  const instructions = module.functions.flatMap(({ code = [] }) => code);
  const listSkipped = () => {
    const executed = new Set(
      instructions.filter(({ position }) => coverage[position] === 1).map(({ name }) => name),
    );
    return [...new Set(instructions.map(({ name }) => name))].filter((kind) => !executed.has(kind));
  };
  return { ...engine, listSkipped };
}

function expectSameMemory(a: Engine, b: Engine): void {
  const other = b.read(0, MEMORY_BYTES);
  expect(a.read(0, MEMORY_BYTES).findIndex((byte, address) => byte !== other[address])).toBe(-1);
}

describe("the interpreter agrees with the engine", () => {
  it.each(CURVE_VARIANTS)("on the %s variant of the curve kernel", (variant) => {
    const [interpreter, real] = [createInterpreter(variant), createRealEngine(readBinary(variant))];
    expect(runWorkload(interpreter, 2)).toEqual(runWorkload(real, 2));
    expectSameMemory(interpreter, real);
    // The variant without SIMD covers the two kinds of instruction that the others use only outside this workload.
    const skipped = { fused: ["f64.const", "i32.store"], integer: ["f64.const"], plain: [] }[variant];
    expect(interpreter.listSkipped()).toEqual(skipped);
  });

  it("on the oblivious kernel", () => {
    const noise = (length: number, seed: number) =>
      Uint8Array.from({ length }, (_, i) => Math.imul(i + seed, i * 0x9e3779b1) >>> 24);
    const fillRandom = (engine: Engine, address = 0, length = 0) => engine.write(address, noise(length, 1));
    const interpreter = createInterpreter("oblivious", { fillRandom });
    const real: Engine = createRealEngine(readBinary("oblivious"), {
      env: { memory: new WebAssembly.Memory({ initial: WORKLOAD_PAGES, maximum: WORKLOAD_PAGES }) },
      host: {
        fillRandom: (address: number, length: number) => fillRandom(real, address, length),
        fetchNode() {},
        storeNode() {},
      },
    });
    const run = ({ call, write }: Engine) => {
      const results = [
        call("createIndex", 16, 20, 10, 5, 2, 4),
        call("createValues", 24, 0, 24, 10, 0),
        call("createRouter", 16, 24, 2, 16),
      ];
      write(call("keysAddress"), noise(16 * 8, 2));
      write(call("valuesAddress"), noise(24 * 8, 3));
      results.push(
        call("stageKeys", 6),
        call("stageValues", 6),
        call("finishIndex"),
        call("finishValues", 6),
      );
      for (const operation of Object.values(OPERATIONS))
        results.push(call("accessKeys", operation, 1), call("accessValues", operation, 1));
      write(call("routedKeysAddress"), noise(16 * 7, 4));
      return [
        ...results,
        call("routeKeys", 7, 8, 1, 1),
        call("routeResults", 7, 8),
        call("stashSize", call("valueTree")),
      ];
    };
    expect(run(interpreter)).toEqual(run(real));
    expectSameMemory(interpreter, real);
    expect(interpreter.listSkipped()).toEqual(["unreachable"]);
  });
});

/** The meaning of each instruction that the kernels use. Vector instructions are scalar operations on their lanes. */
import { reject } from "../proof-error.ts";
import type { Context, Frame } from "./context.ts";
import type { Instruction } from "./module.ts";
import { OPERATIONS, type Operation } from "./operations.ts";
import { type Byte, popVector, popWord, toBytes, toWord, Vector, type Word } from "./values.ts";

type Handler = <Unknown>(machine: Context<Unknown>, frame: Frame<Unknown>, instruction: Instruction) => void;

/** No kernel fills or copies more than this, so a larger length is a fault. */
const MAX_LENGTH = 2 ** 24;

function getOperation(name: string): Operation {
  const operation = OPERATIONS.get(name);
  if (operation === undefined) throw new Error(`unknown instruction: ${name}`);
  return operation;
}

function popCondition<Unknown>(machine: Context<Unknown>, frame: Frame<Unknown>): boolean {
  return machine.resolve(popWord(frame.stack), "a branch") !== 0n;
}

function popAddress<Unknown>(machine: Context<Unknown>, frame: Frame<Unknown>): number {
  return Number(machine.resolve(popWord(frame.stack), "an address"));
}

function popLength<Unknown>(machine: Context<Unknown>, frame: Frame<Unknown>): number {
  const length = popAddress(machine, frame);
  return length <= MAX_LENGTH ? length : reject(`a bulk operation has ${length} bytes`);
}

const enterBlock: Handler = (_, { blocks, stack }, { name, index }) => {
  blocks.push({ height: stack.length, resultCount: name === "loop" ? 0 : index });
};

const branch: Handler = (_, frame, { index, target }) => {
  const { blocks, stack } = frame;
  const { height, resultCount } = blocks.at(-1 - index)!;
  stack.splice(height, stack.length - height - resultCount);
  // The target is an `end`, which leaves the block, or a `loop`, which enters it again.
  blocks.length -= frame.callee.code?.[target]?.name === "loop" ? index + 1 : index;
  frame.next = target;
};

const pushConstant: Handler = (_, { stack }, { constant }) => void stack.push(constant);

function mapBits(name: string): Handler {
  const [narrow, wide] = [mapLanes(4, getOperation(`i32.${name}`)), mapLanes(2, getOperation(`i64.${name}`))];
  const { arity } = getOperation(`i32.${name}`);
  // Both widths give the same bits. The choice only avoids splitting or joining unknown words.
  return (machine, frame, instruction) => {
    const isWide = frame.stack.slice(-arity).every((value) => value instanceof Vector && value.hasWideLanes);
    (isWide ? wide : narrow)(machine, frame, instruction);
  };
}

function mapLanes(count: number, operation: Operation): Handler {
  const isShift = operation.name.startsWith("sh");
  return <Unknown>(machine: Context<Unknown>, { stack }: Frame<Unknown>) => {
    const popLanes = () => popVector(stack).lanes(machine.domain, count);
    const c = operation.arity === 3 ? popLanes() : [];
    const b = isShift ? Array<Word<Unknown>>(count).fill(popWord(stack)) : popLanes();
    stack.push(new Vector({ lanes: popLanes().map((a, i) => machine.compute(operation, a, b[i], c[i])) }));
  };
}

function multiplyHalves(first: number): Handler {
  const [extend, multiply] = [getOperation("i64.extend_i32_u"), getOperation("i64.mul")];
  return (machine, { stack }) => {
    const popHalf = () =>
      popVector(stack)
        .lanes(machine.domain, 4)
        .slice(first, first + 2);
    const [b, a] = [popHalf(), popHalf()];
    const lanes = a.map((x, i) =>
      machine.compute(multiply, machine.compute(extend, x), machine.compute(extend, b[i]!)),
    );
    stack.push(new Vector({ lanes }));
  };
}

const HANDLERS: Readonly<Record<string, Handler>> = {
  block: enterBlock,
  loop: enterBlock,
  if(machine, frame, instruction) {
    if (!popCondition(machine, frame)) frame.next = instruction.target;
    enterBlock(machine, frame, instruction);
  },
  else(_, frame, { target }) {
    frame.next = target;
  },
  end: (_, { blocks }) => void blocks.pop(),
  br: branch,
  br_if(machine, frame, instruction) {
    if (popCondition(machine, frame)) branch(machine, frame, instruction);
  },
  return(_, frame) {
    frame.next = Number.POSITIVE_INFINITY;
  },
  unreachable: () => reject("the kernel traps"),
  call(machine, { stack }, { index }) {
    const callee = machine.module.functions[index]!;
    stack.push(...machine.invoke(callee, stack.splice(stack.length - callee.parameterCount)));
  },
  drop: (_, { stack }) => void stack.pop(),
  // Engines may compile `select` to a branch.
  select(machine, frame) {
    const [other] = frame.stack.splice(popCondition(machine, frame) ? -1 : -2, 1);
    const chosen = frame.stack.pop()!;
    frame.stack.push(machine.domain.select?.(chosen, other!) ?? chosen);
  },
  "local.get": (_, { stack, locals }, { index }) => void stack.push(locals[index]!),
  "local.set"(_, { stack, locals }, { index }) {
    locals[index] = stack.pop()!;
  },
  "local.tee"(_, { stack, locals }, { index }) {
    locals[index] = stack.at(-1)!;
  },
  "global.get": ({ globals }, { stack }, { index }) => void stack.push(globals[index]!),
  "global.set"({ globals }, { stack }, { index }) {
    globals[index] = stack.pop()!;
  },
  "i32.const": pushConstant,
  "i64.const": pushConstant,
  "f64.const": pushConstant,
  "memory.size": ({ pageCount }, { stack }) => void stack.push(BigInt(pageCount)),
  "memory.copy"(machine, frame) {
    const length = popLength(machine, frame);
    const bytes = machine.load(popAddress(machine, frame), length);
    machine.store(popAddress(machine, frame), bytes);
  },
  "memory.fill"<Unknown>(machine: Context<Unknown>, frame: Frame<Unknown>) {
    const length = popLength(machine, frame);
    const byte = toBytes(popWord(frame.stack), 4)[0]!;
    machine.store(popAddress(machine, frame), Array<Byte<Unknown>>(length).fill(byte));
  },
  "v128.const": (_, { stack }, { bytes }) => void stack.push(new Vector({ bytes })),
  "v128.load"(machine, frame, { offset }) {
    frame.stack.push(new Vector({ bytes: machine.load(popAddress(machine, frame) + offset, 16) }));
  },
  "v128.load64_zero"(machine, frame, { offset }) {
    const low = machine.load(popAddress(machine, frame) + offset, 8);
    frame.stack.push(new Vector({ bytes: low.concat(Array<number>(8).fill(0)) }));
  },
  "v128.load64_lane"(machine, frame, { offset, index }) {
    const { bytes } = popVector(frame.stack);
    const lane = machine.load(popAddress(machine, frame) + offset, 8);
    frame.stack.push(new Vector({ bytes: bytes.toSpliced(8 * index, 8, ...lane) }));
  },
  "v128.store"(machine, frame, { offset }) {
    const { bytes } = popVector(frame.stack);
    machine.store(popAddress(machine, frame) + offset, bytes);
  },
  "v128.and": mapBits("and"),
  "v128.or": mapBits("or"),
  "v128.xor": mapBits("xor"),
  "v128.bitselect": mapBits("bitselect"),
  "i8x16.shuffle"(_, { stack }, { bytes }) {
    const [b, a] = [popVector(stack).bytes, popVector(stack).bytes];
    stack.push(new Vector({ bytes: bytes.map((i) => (i < 16 ? a[i]! : b[i - 16]!)) }));
  },
  "i32x4.eq"(machine, { stack }) {
    const [equal, subtract] = [getOperation("i32.eq"), getOperation("i32.sub")];
    const [b, a] = [popVector(stack).lanes(machine.domain, 4), popVector(stack).lanes(machine.domain, 4)];
    const lanes = a.map((x, i) => machine.compute(subtract, 0n, machine.compute(equal, x, b[i])));
    stack.push(new Vector({ lanes }));
  },
  "i64x2.extmul_low_i32x4_u": multiplyHalves(0),
  "i64x2.extmul_high_i32x4_u": multiplyHalves(2),
  "f64x2.relaxed_madd": mapLanes(2, getOperation("f64.madd")),
};

function createVectorHandler(type: string, count: number, action: string): Handler | undefined {
  const size = 16 / count;
  if (/^(add|sub|mul|shl|shr_[su])$/.test(action)) return mapLanes(count, getOperation(`${type}.${action}`));
  if (action === "splat") {
    return <Unknown>(_: Context<Unknown>, { stack }: Frame<Unknown>) =>
      void stack.push(new Vector({ lanes: Array<Word<Unknown>>(count).fill(popWord(stack)) }));
  }
  if (action === "extract_lane") {
    return ({ domain }, { stack }, { index }) =>
      void stack.push(toWord(domain, popVector(stack).bytes, index * size, size));
  }
  if (action !== "replace_lane") return undefined;
  return (_, { stack }, { index }) => {
    const lane = toBytes(popWord(stack), size);
    stack.push(new Vector({ bytes: popVector(stack).bytes.toSpliced(index * size, size, ...lane) }));
  };
}

function createAccessHandler(name: string, action: string, width: number, accessWidth: number): Handler {
  if (action === "store") {
    return (machine, frame, { offset }) => {
      const bytes = toBytes(popWord(frame.stack), width / 8).slice(0, accessWidth / 8);
      machine.store(popAddress(machine, frame) + offset, bytes);
    };
  }
  const extend = accessWidth < width ? getOperation(name) : undefined;
  return (machine, frame, { offset }) => {
    const word = toWord(machine.domain, machine.load(popAddress(machine, frame) + offset, accessWidth / 8));
    frame.stack.push(extend === undefined ? word : machine.compute(extend, word));
  };
}

function createScalarHandler(operation: Operation): Handler {
  const isDivision = /^(div|rem)_/.test(operation.name);
  return (machine, { stack }) => {
    const b = operation.arity === 2 ? popWord(stack) : 0n;
    const a = popWord(stack);
    // The duration of a division depends on its operands.
    if (isDivision)
      stack.push(
        machine.compute(operation, machine.resolve(a, "a division"), machine.resolve(b, "a division")),
      );
    else stack.push(machine.compute(operation, a, b));
  };
}

function createHandler(name: string): Handler {
  const access = /^(?:i(32|64)|f(64))\.(load|store)(\d*)/.exec(name);
  if (access !== null) {
    const width = Number(access[1] ?? access[2]);
    return createAccessHandler(name, access[3]!, width, Number(access[4] || width));
  }
  const vector = /^(i32|i64|f64)x([24])\.(.*)/.exec(name);
  return (
    (vector && createVectorHandler(vector[1]!, Number(vector[2]), vector[3]!)) ??
    createScalarHandler(getOperation(name))
  );
}

const handlers = new Map(Object.entries(HANDLERS));
const compiled = new WeakMap<readonly Instruction[], readonly Handler[]>();

/** Returns the handler of each instruction. @throws Error if an instruction is unknown, even if it never runs. */
export function compileFunction(code: readonly Instruction[]): readonly Handler[] {
  let result = compiled.get(code);
  if (result === undefined) {
    for (const { name } of code) if (!handlers.has(name)) handlers.set(name, createHandler(name));
    result = code.map(({ name }) => handlers.get(name)!);
    compiled.set(code, result);
  }
  return result;
}

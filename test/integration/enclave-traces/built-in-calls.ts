/** Replaces built-in functions and WebAssembly exports with proxies that report what each call can reveal. */
import { hash } from "node:crypto";

/** Selects the values that a call reveals. */
type Reveal = (receiver: unknown, values: unknown[], result: unknown) => unknown[];

/** Reveals primitives, and the offsets and lengths of buffers. */
const shape: Reveal = (receiver, values, result) => [receiver, result, ...values];
/** Reveals only the position of an element that is read or written. */
const position: Reveal = (receiver, values) => [receiver, values[0]];
/** Also reveals the contents of buffers and arrays, because the function searches, compares, sorts or converts them. */
const contents: Reveal = (receiver, values, result) =>
  shape(receiver, values, result).map((value) => {
    if (Array.isArray(value)) return value.map(describe).join();
    if (!ArrayBuffer.isView(value)) return value;
    return hash("sha1", new Uint8Array(value.buffer, value.byteOffset, value.byteLength));
  });

const typedArray: object = Object.getPrototypeOf(Uint8Array.prototype);

/** The functions to record, by owner and name. The first matching rule applies. */
const RULES: readonly (readonly [owner: object, names: RegExp, reveal: Reveal])[] = [
  [globalThis, /^(\w+Array|ArrayBuffer|DataView|BigInt)$/, shape],
  [globalThis, /^(Map|Set)$/, contents],
  [typedArray, /^(at|with|reduce|reduceRight)$/, position],
  [typedArray, /^(set|subarray|slice|fill|copyWithin|map|forEach|reverse|keys|values|entries)$/, shape],
  // These stop early only if their callback does, and the callback is traced.
  [typedArray, /^(every|some|find|filter)/, shape],
  [typedArray, /./, contents],
  [DataView.prototype, /^getBig/, shape],
  [DataView.prototype, /./, position],
  [Buffer, /^compare$/, contents],
  [Buffer, /^(from|alloc)/, shape],
  [Buffer.prototype, /^(toString|equals|compare|includes|indexOf|lastIndexOf)$/, contents],
  [Buffer.prototype, /^(copy|fill|slice|subarray|read|write)/, shape],
  [Array.prototype, /^(at|with)$/, position],
  [Array.prototype, /^(slice|splice|fill|copyWithin)$/, shape],
  [Array.prototype, /^(includes|indexOf|lastIndexOf|join|sort|toSorted)$/, contents],
  [String, /./, shape],
  [String.prototype, /./, shape],
  [Number.prototype, /./, shape],
  [Math, /^random$/, shape],
  [JSON, /./, shape],
  [Atomics, /./, shape],
  [Reflect, /^(get|set|has)$/, shape],
  [Object, /^hasOwn$/, shape],
  [TextDecoder.prototype, /^decode$/, shape],
  [Map.prototype, /./, shape],
  [Set.prototype, /./, shape],
];

/** Describes a value by what its memory use and position can reveal: a buffer's range, or a primitive itself. */
export function describe(value: unknown): string {
  if (value instanceof DataView && value.buffer.byteLength === 0) return "an empty or released view";
  if (ArrayBuffer.isView(value)) return `${value.byteLength} bytes at ${value.byteOffset}`;
  return typeof value === "object" || typeof value === "function" ? typeof value : String(value);
}

/** Receives the name of a function, followed by the values that its call revealed. */
type Listener = (call: unknown[]) => void;
let listener: Listener | undefined;

export function setCallListener(next: Listener | undefined): void {
  listener = next;
}

function recorded(name: string, target: unknown, reveal: Reveal): unknown {
  if (typeof target !== "function") return target;
  const report = <Result>(receiver: unknown, values: unknown[], result: Result): Result => {
    const active = listener;
    // Do not record the calls that the recording itself makes.
    listener = undefined;
    active?.([name, ...reveal(receiver, values, result)]);
    listener = active;
    return result;
  };
  const proxy: unknown = new Proxy(target, {
    apply: (_, receiver, values) => report(receiver, values, Reflect.apply(target, receiver, values)),
    construct: (_, values, subclass) =>
      report(undefined, values, Reflect.construct(target, values, subclass === proxy ? target : subclass)),
  });
  return proxy;
}

function installProxies(owner: object): void {
  for (const name of Object.getOwnPropertyNames(owner)) {
    const rule = RULES.find(([other, names]) => other === owner && names.test(name));
    if (rule === undefined || name === "constructor") continue;
    const value: unknown = Object.getOwnPropertyDescriptor(owner, name)?.value;
    if (typeof value === "function") Reflect.set(owner, name, recorded(name, value, rule[2]));
  }
}

const randomPools: string[] = [];

/** Returns a hash of each pool of random bytes that a kernel received since the previous call. */
export function takeRandomPools(): string[] {
  return randomPools.splice(0);
}

const OWNERS = [...new Set(RULES.map(([owner]) => owner))];
const isPrototype = (owner: object) => Object.hasOwn(owner, "constructor");

/** Records methods. Call it after importing the traced modules, because it makes their parsers much slower. */
export function recordMethods(): void {
  OWNERS.filter(isPrototype).forEach(installProxies);
}

/** Records functions and constructors. Call it before importing the traced modules, which can hold references to them. */
export function recordFunctions(): void {
  // A pooled buffer's offset depends on earlier allocations.
  Buffer.poolSize = 0;
  OWNERS.filter((owner) => !isPrototype(owner)).forEach(installProxies);
  WebAssembly.Instance = new Proxy(WebAssembly.Instance, {
    construct(Instance, [module, imports]) {
      const fillRandom = (address: number, length: number) => {
        imports.host.fillRandom(address, length);
        if (!(exports.memory instanceof WebAssembly.Memory))
          throw new Error("a kernel must export its memory");
        randomPools.push(hash("sha1", new Uint8Array(exports.memory.buffer, address, length)));
      };
      const { exports }: WebAssembly.Instance = new Instance(module, {
        ...imports,
        host: { ...imports?.host, fillRandom },
      });
      const entries = Object.entries(exports).map(([name, value]) => [
        name,
        recorded(`wasm.${name}`, value, shape),
      ]);
      return { exports: Object.fromEntries(entries) };
    },
  });
}

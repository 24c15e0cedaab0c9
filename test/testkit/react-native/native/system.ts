/** Calls the phone's operating system. The Hermes CLI has no sockets, so it writes to stdout and reads from a FIFO. */
import {
  decodeToApp,
  encodeFromApp,
  type FromApp,
  type Platform,
  type System,
  type ToApp,
} from "../protocol.ts";

/** Defined by the Hermes CLI if it runs with `-Xhermes-internal-test-methods`. */
declare const hermescli: {
  loadFile(path: string): Uint8Array;
  loadHBC(bytecode: Uint8Array): unknown;
  getScriptArgs(): [fifo: string, platform: Platform];
};
declare function print(line: string): void;

const cli = hermescli;
const [fifo, platform] = cli.getScriptArgs();

export { platform };

type Result = Extract<ToApp, { kind: "result" }>;
type Returned<Name extends keyof System> = Awaited<ReturnType<System[Name]>>;

const pending = new Map<number, (result: Result) => void>();
let nextId = 1;
/** The time spent serializing messages. It is not counted as the app's, because real native modules do not need it. */
export let overheadMs = 0;

export function send(message: FromApp): void {
  const start = Date.now();
  print(encodeFromApp(message));
  overheadMs += Date.now() - start;
}

/** Blocks until the next message arrives. */
export function receive(): ToApp {
  return decodeToApp(cli.loadFile(fifo));
}

export function runBytecode(file: string): void {
  cli.loadHBC(cli.loadFile(file));
}

export function call<Name extends keyof System>(
  name: Name,
  ...args: Parameters<System[Name]>
): Promise<Returned<Name>> {
  const id = nextId++;
  send({ kind: "call", id, name, args });
  return new Promise<Result>((resolve) => pending.set(id, resolve)).then(unwrap<Name>);
}

export function callSync<Name extends keyof System>(
  name: Name,
  ...args: Parameters<System[Name]>
): Returned<Name> {
  send({ kind: "callSync", name, args });
  const start = Date.now();
  const result = receive() as Result;
  overheadMs += Date.now() - start;
  return unwrap(result);
}

export function settle(result: Result): void {
  pending.get(result.id)?.(result);
  pending.delete(result.id);
}

function unwrap<Name extends keyof System>({ value, error }: Result): Returned<Name> {
  if (error !== undefined) throw new Error(error);
  return value as Returned<Name>;
}

import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath, pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import {
  createDevelopmentRoot,
  type DevelopmentAuthority,
  simulatedMeasurement,
} from "@mobilecoin-ts/attestation";
import { utf8 } from "@mobilecoin-ts/crypto";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { decodeFrame, encodeFrame, type Frame } from "../frame.ts";
import { decodeFailure, startSettingsCodec } from "../settings.ts";
import { type DemoMessage, demoEnclave } from "../testing/demo-declaration.ts";
import { bundleEnclave, type EnclaveBundle } from "./bundle.ts";
import {
  type EnclaveMode,
  type RunningEnclave,
  type StartEnclaveOptions,
  startEnclave,
} from "./start-enclave.ts";
import { readCpuTime } from "./watchdog.ts";

const directory = mkdtempSync(join(tmpdir(), "enclave-"));
const running: RunningEnclave<typeof demoEnclave>[] = [];
let bundle: EnclaveBundle;
let authority: DevelopmentAuthority;
beforeAll(async () => {
  authority = await createDevelopmentRoot({ now: new Date() });
  const entry = fileURLToPath(new URL("../testing/demo-enclave.ts", import.meta.url));
  bundle = await bundleEnclave(entry, { folder: join(directory, "bundles") });
});
afterAll(async () => {
  await Promise.all(running.map((enclave) => enclave.close()));
  rmSync(directory, { recursive: true });
});

const optionsWith = (changed: Partial<StartEnclaveOptions>): StartEnclaveOptions => ({
  mode: { kind: "worker" },
  sealFolder: join(directory, "seal"),
  root: authority.root,
  ...changed,
});

async function start(changed: Partial<StartEnclaveOptions>, program = bundle) {
  const enclave = await startEnclave(demoEnclave, program, optionsWith(changed));
  running.push(enclave);
  return enclave;
}

/** Returns a bundle that consists of these lines. */
function written(name: string, source: string): EnclaveBundle {
  const file = join(directory, `${name}.mjs`);
  writeFileSync(file, source);
  return { file, sha256: new Uint8Array(32) };
}

const input = (length: number, word = ""): DemoMessage => ({ bytes: new Uint8Array(length).fill(5), word });

describe.each<[string, EnclaveMode]>([
  ["a thread", { kind: "worker" }],
  ["a process", { kind: "process" }],
])("an enclave in %s", (_, mode) => {
  test("handles concurrent calls and returns each result as it completes", async () => {
    const { calls } = await start({ mode });
    const done: string[] = [];
    const held = ["first", "second"].map(async (word) => {
      expect(await calls.hold(input(3, word))).toEqual(input(3, word));
      done.push(word);
    });
    await calls.release(input(0, "second"));
    await held[1];
    await calls.release(input(0, "first"));
    await held[0];
    expect(done).toEqual(["second", "first"]);
    const words = Array.from({ length: 200 }, (__, i) => `word ${i}`);
    const echoes = await Promise.all(words.map((word) => calls.echo(input(3, word))));
    expect(echoes.map(({ word }) => word)).toEqual(words);
  });

  test("frees a transient call's buffers, but not the caller's input, result or observations", async () => {
    const observed: Uint8Array[] = [];
    const { calls } = await start({ mode, observe: (_direction, _name, payload) => observed.push(payload) });
    observed.length = 0;
    const sent = input(9000);
    const results = [await calls.transient(sent), await calls.transient(sent)];
    expect(results).toEqual([input(9000, "0"), input(9000, "0")]);
    expect(sent).toEqual(input(9000));
    expect(observed.map(({ length }) => length > 9000)).toEqual([true, true, true, true]);
  });

  test("reports the details of coded errors and hides those of other errors", async () => {
    const { calls } = await start({ mode });
    await expect(calls.refuse(input(0))).rejects.toMatchObject({
      name: "EnclaveError",
      code: "CallFailed",
      remote: { code: "NotToday", message: "not on this day", data: { day: "Monday" } },
    });
    // The second error comes from Node.js. It has a code, and its message quotes the argument.
    for (const size of [0, 1]) {
      const stumbled = await calls.stumble(input(size)).catch((error: unknown) => error);
      expect(stumbled).toMatchObject({ code: "CallFailed", remote: { code: "Failed", data: {} } });
      expect(JSON.stringify(stumbled)).not.toContain("1234");
    }
    await expect(calls.nobody(input(0))).rejects.toMatchObject({ remote: { code: "UnknownCall" } });
  });

  test("enforces the declared input and output limits", async () => {
    const { calls } = await start({ mode });
    await expect(calls.echo(input(5000))).rejects.toMatchObject({ code: "TooLarge" });
    await expect(calls.flood(input(0))).rejects.toMatchObject({ remote: { code: "TooLarge" } });
    expect(await calls.echo(input(4000))).toEqual(input(4000));
  });

  test("cannot see the host's environment variables", async () => {
    const { calls } = await start({ mode });
    expect((await calls.environment(input(0))).bytes).toEqual(utf8(""));
  });

  test("writes to the host's log and lets the host observe every frame", async () => {
    const lines: [string, string][] = [];
    const seen: [string, string][] = [];
    const { calls } = await start({
      mode,
      onLog: (level, text) => lines.push([level, text]),
      observe: (direction, name) => seen.push([direction, name]),
    });
    await calls.log(input(0, "a line"));
    await calls.log(input(1, "a warning"));
    expect(lines).toEqual([
      ["info", "a line"],
      ["warn", "a warning"],
    ]);
    expect(seen).toEqual([
      ["in", ""],
      ["out", "demo"],
      ["in", "log"],
      ["out", "info"],
      ["out", "log"],
      ["in", "log"],
      ["out", "warn"],
      ["out", "log"],
    ]);
  });

  test.each([0, 2])("runs tasks with %i workers", async (workers) => {
    const { calls } = await start({ mode, workers });
    const results = await Promise.all(
      [1, 2, 3, 4].map((byte) => calls.task({ bytes: Uint8Array.of(byte), word: "double" })),
    );
    expect(results.map(({ bytes }) => bytes[0])).toEqual([2, 4, 6, 8]);
    await expect(calls.task(input(1, "unheard of"))).rejects.toMatchObject({ code: "CallFailed" });
    await expect(calls.task(input(1, "fail"))).rejects.toMatchObject({ code: "CallFailed" });
  });

  test("replaces a worker that has exited", async () => {
    const { calls } = await start({ mode, workers: 1 });
    await expect(calls.task(input(1, "die"))).rejects.toMatchObject({ remote: { code: "Ended" } });
    expect((await calls.task(input(1, "double"))).bytes).toEqual(Uint8Array.of(10));
  });

  test("unseals its own data after a restart, but only for the same purpose", async () => {
    const sealed = await (await start({ mode })).calls.seal(input(9, "a key"));
    const { calls } = await start({ mode });
    const opened = await calls.unseal({ bytes: sealed.bytes, word: "a key" });
    expect(opened.bytes).toEqual(input(9).bytes);
    await expect(calls.unseal({ bytes: sealed.bytes, word: "another" })).rejects.toMatchObject({
      remote: { code: "Unseal" },
    });
    const elsewhere = await start({ mode, sealFolder: join(directory, "another machine") });
    await expect(elsewhere.calls.unseal({ bytes: sealed.bytes, word: "a key" })).rejects.toMatchObject({
      remote: { code: "Unseal" },
    });
  });

  test("fails pending and future calls when it exits, and notifies the host once", async () => {
    const reasons: string[] = [];
    const { calls, close } = await start({ mode, onExit: (reason) => reasons.push(reason) });
    const under = Promise.allSettled([calls.hold(input(0)), calls.die(input(0))]);
    for (const result of await under) expect(result).toMatchObject({ reason: { code: "Ended" } });
    await expect(calls.echo(input(0))).rejects.toMatchObject({ code: "Ended" });
    expect(reasons).toEqual([expect.stringContaining("9")]);
    await close();
    expect(reasons.length).toBe(1);
  });

  test("rejects calls after it is closed, and does not report the exit", async () => {
    const reasons: string[] = [];
    const { calls, close } = await start({ mode, onExit: (reason) => reasons.push(reason) });
    const under = calls.hold(input(0));
    const rejected = expect(under).rejects.toMatchObject({ code: "Ended" });
    await close();
    await rejected;
    await expect(calls.echo(input(0))).rejects.toMatchObject({ code: "Ended" });
    expect(reasons).toEqual([]);
  });

  test("reports why it failed to start", async () => {
    await expect(start({ mode }, written("broken", "process.exit(5);"))).rejects.toMatchObject({
      code: "StartFailed",
      message: expect.stringContaining("5"),
    });
    const failing = written(
      "failing",
      readFileSync(bundle.file, "utf8").replace("MEASUREMENT_LENGTH = 32", "MEASUREMENT_LENGTH = 0"),
    );
    await expect(start({ mode }, failing)).rejects.toMatchObject({
      code: "StartFailed",
      message: expect.stringContaining("no measurement"),
    });
  });
});

test("a simulated enclave is measured by its bundle, and needs a development root", async () => {
  const { measurement } = await start({});
  expect(measurement).toEqual(simulatedMeasurement(bundle.sha256, 7));
  await expect((await start({})).quote()).rejects.toMatchObject({ remote: { code: "Evidence" } });
  const intel = { der: authority.root.der, kind: "intel" } as const;
  await expect(start({ root: intel })).rejects.toMatchObject({ code: "StartFailed" });
});

test("immediately rejects calls beyond the concurrency limit, but not calls of other names", async () => {
  const { calls } = await start({});
  const flood = Promise.allSettled(Array.from({ length: 4100 }, () => calls.echo(input(0))));
  await calls.release(input(0));
  const results = await flood;
  const rejected = results.filter(({ status }) => status === "rejected");
  expect(rejected.length).toBe(4);
  expect(rejected[0]).toMatchObject({ reason: { code: "Busy" } });
  await calls.echo(input(0));
});

test("stops a program that sends malformed frames", async () => {
  const babbling = written(
    "babbling",
    'import { parentPort } from "node:worker_threads"; parentPort.postMessage(new Uint8Array(3)); setInterval(() => {}, 1000);',
  );
  await expect(start({}, babbling)).rejects.toMatchObject({ code: "StartFailed" });
});

test("an enclave on the loopback channel, as under Gramine, reports that SGX is unavailable", async () => {
  const mode: EnclaveMode = { kind: "gramine", command: [process.execPath, bundle.file] };
  await expect(start({ mode })).rejects.toMatchObject({
    code: "StartFailed",
    message: expect.stringContaining("not running under Gramine"),
  });
  await expect(start({ mode: { kind: "gramine", command: ["/no/such/program"] } })).rejects.toThrow("ENOENT");
});

test("calls fail after the enclave's process is killed", async () => {
  const enclave = await start({ mode: { kind: "process" } });
  const pid = Number((await enclave.calls.environment(input(0))).word);
  const under = enclave.calls.hold(input(0));
  const rejected = expect(under).rejects.toMatchObject({
    code: "Ended",
    message: expect.stringContaining("SIGKILL"),
  });
  process.kill(pid, "SIGKILL");
  await rejected;
});

test.runIf(process.platform === "linux")("an enclave's process exits with its host", async () => {
  const host = written(
    "host",
    `import { spawn } from "node:child_process";
     const child = spawn(process.execPath, [${JSON.stringify(bundle.file)}], { stdio: ["ignore", "ignore", "ignore", "pipe"], detached: true });
     process.stdout.write(String(child.pid));
     setInterval(() => {}, 1000);`,
  );
  const process_ = spawn(process.execPath, [host.file], { stdio: ["ignore", "pipe", "ignore"] });
  const pid = await new Promise<number>((resolve) =>
    process_.stdout.once("data", (data) => resolve(Number(data))),
  );
  const isAlive = () => {
    try {
      return !readFileSync(`/proc/${pid}/stat`, "utf8").includes(") Z ");
    } catch {
      return false;
    }
  };
  await setTimeout(300);
  expect(isAlive()).toBe(true);
  process_.kill("SIGKILL");
  await expect.poll(isAlive).toBe(false);
});

/** Starts the demo program in a bare worker thread, so that tests can send frames that a real host never would. */
async function bare() {
  const worker = new Worker(pathToFileURL(bundle.file), { env: {} });
  const frames: Frame[] = [];
  worker.on("message", (bytes: Uint8Array) => frames.push(decodeFrame(bytes)));
  const settings = (measurement: number) =>
    encodeFrame({
      kind: "start",
      id: 0,
      name: "",
      payload: startSettingsCodec.encode({
        workers: 0,
        simulated: {
          mrEnclave: new Uint8Array(32).fill(measurement),
          mrSigner: new Uint8Array(32),
          productId: 7,
          securityVersion: 1,
          debug: false,
          sealRoot: new Uint8Array(32),
          root: authority.root.der,
        },
      }),
    });
  const echo = (id: number) =>
    encodeFrame({ kind: "call", id, name: "echo", payload: demoEnclave.calls.echo.input.encode(input(1)) });
  return { worker, frames, settings, echo };
}

describe("a hostile host", () => {
  test("can start a program only once, and gets no response before that", async () => {
    const { worker, frames, settings, echo } = await bare();
    worker.postMessage(echo(1));
    worker.postMessage(settings(1));
    worker.postMessage(settings(2));
    await expect.poll(() => frames.length).toBe(1);
    expect(frames[0]).toMatchObject({ kind: "ready", name: "demo" });
    worker.postMessage(settings(2));
    worker.postMessage(echo(2));
    await expect.poll(() => frames.length).toBe(2);
    expect(frames[1]).toMatchObject({ kind: "result", id: 2 });
    await worker.terminate();
  });

  test("gets no response to garbage, and the program keeps running", async () => {
    const { worker, frames, settings, echo } = await bare();
    worker.postMessage(settings(1));
    await expect.poll(() => frames.length).toBe(1);
    for (const garbage of await fc.sample(fc.uint8Array({ maxLength: 60 }), { numRuns: 500 })) {
      // The first byte is not a valid frame kind.
      worker.postMessage(Uint8Array.of(0, ...garbage));
    }
    for (const value of [undefined, "start", { kind: "call" }, 7n]) worker.postMessage(value);
    worker.postMessage(echo(9));
    await expect.poll(() => frames.length).toBe(2);
    expect(frames[1]).toMatchObject({ kind: "result", id: 9 });
    await worker.terminate();
  });

  test("gets a failure for every call with malformed arguments", async () => {
    const { worker, frames, settings } = await bare();
    worker.postMessage(settings(1));
    await expect.poll(() => frames.length).toBe(1);
    const names = ["__proto__", "constructor", "toString", "echo", "", "nobody"];
    for (const [id, name] of names.entries()) {
      const payload = new Uint8Array(20).fill(0xff);
      worker.postMessage(encodeFrame({ kind: "call", id: id + 1, name, payload }));
    }
    worker.postMessage(encodeFrame({ kind: "call", id: 7, name: "echo", payload: new Uint8Array(5000) }));
    await expect.poll(() => frames.length).toBe(8);
    const failures = frames.slice(1).sort((a, b) => a.id - b.id);
    expect(failures.map(({ kind }) => kind)).toEqual(Array.from({ length: 7 }, () => "failure"));
    const codes = failures.map(({ payload }) => decodeFailure(payload).code);
    expect([...codes.slice(0, 3), ...codes.slice(4)]).toEqual([
      ...Array.from({ length: 5 }, () => "UnknownCall"),
      "TooLarge",
    ]);
    await worker.terminate();
  });
});

describe.runIf(process.platform === "linux")("a watched enclave", () => {
  /** Starts an enclave whose checks run only when the test advances the timers. */
  async function startWatched() {
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    const onExit = vi.fn();
    const enclave = await start({ mode: { kind: "process" }, stopsIfFrozen: true, onExit });
    const pid = Number((await enclave.calls.environment(input(0))).word);
    return { enclave, pid, onExit };
  }

  test("is stopped if it is frozen, but not while a call waits", async () => {
    const { enclave, pid, onExit } = await startWatched();
    const held = enclave.calls.hold(input(0, "long")).catch((error: unknown) => error);
    for (let second = 0; second < 100; second++) {
      vi.advanceTimersByTime(1_000);
      await enclave.calls.echo(input(0));
    }
    expect(enclave.isSilent()).toBe(false);

    process.kill(pid, "SIGSTOP");
    vi.advanceTimersByTime(30_000);
    expect(enclave.isSilent()).toBe(true);
    expect(onExit).not.toHaveBeenCalled();
    vi.advanceTimersByTime(60_000);
    expect(onExit.mock.calls).toEqual([[expect.stringContaining("had not responded")]]);
    expect(await held).toMatchObject({ code: "Ended" });
    await expect.poll(() => existsSync(`/proc/${pid}`)).toBe(false);
  });

  test("keeps running while a long call gets little CPU time", async () => {
    const { enclave, pid, onExit } = await startWatched();
    const spinning = enclave.calls.spin(input(0)).catch((error: unknown) => error);
    const computeFor = async (seconds: number) => {
      for (let second = 0; second < seconds; second += 5) {
        const before = readCpuTime(pid);
        while (readCpuTime(pid) === before) await setTimeout(5);
        vi.advanceTimersByTime(5_000);
      }
    };
    await computeFor(55);
    expect(enclave.isSilent()).toBe(false);
    await computeFor(245);
    expect(enclave.isSilent()).toBe(true);
    expect(onExit).not.toHaveBeenCalled();

    await enclave.close();
    expect(await spinning).toMatchObject({ code: "Ended" });
  });
});

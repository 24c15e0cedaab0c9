/**
 * The script that the Hermes CLI runs. It defines what React Native's native side would, loads an unmodified release
 * bundle, and runs the event loop.
 */
import type { ToApp } from "../protocol.ts";
import { expo } from "./expo-modules.ts";
import { changedScreen, emitViewEvent, nativeFabricUIManager } from "./fabric.ts";
import { callModule, reportError, runtimeGlobals } from "./runtime.ts";
import { overheadMs, receive, runBytecode, send, settle } from "./system.ts";
import { turboModules } from "./turbo-modules.ts";

/** The CLI's `setTimeout` ignores the delay, and runs the callback after all microtasks. */
const afterMicrotasks = setTimeout;

Object.assign(globalThis, runtimeGlobals, { expo, nativeFabricUIManager, nativeModuleProxy: turboModules });

function handle(message: ToApp): void {
  if (message.kind === "load") runBytecode(message.bytecodeFile);
  else if (message.kind === "result") settle(message);
  else if (message.kind === "viewEvent") emitViewEvent(message.tag, message.type, message.payload);
  else callModule(message.module, message.method, message.args);
}

function runNextTask(previousTaskMs: number): void {
  send({ kind: "idle", taskMs: previousTaskMs, screen: changedScreen() });
  const message = receive();
  const start = Date.now() - overheadMs;
  try {
    handle(message);
  } catch (error) {
    reportError(error);
  }
  afterMicrotasks(() => runNextTask(Date.now() - overheadMs - start));
}

runNextTask(0);

/** The globals that React Native's C++ runtime installs: timers, React's scheduler, logging and callable modules. */
import { call, callSync } from "./system.ts";

type CallableModule = Record<string, (...args: unknown[]) => unknown>;
type SchedulerTask = (didTimeout: boolean) => SchedulerTask | null | undefined;

const ERROR_LEVEL = 3;
const callableModules = new Map<string, () => CallableModule>();
const timers = new Set<number>();
let nextTimer = 1;

export function callModule(module: string, method: string, args: unknown[]): void {
  const load = callableModules.get(module);
  if (load === undefined) throw new Error(`the callable module ${module} is not registered`);
  load()[method]!(...args);
}

export function reportError(error: unknown): void {
  callSync("log", ERROR_LEVEL, `uncaught: ${error instanceof Error ? error.stack : error}`);
}

function startTimer(callback: () => void, ms: number, repeats: boolean): number {
  const id = nextTimer++;
  const fire = () => {
    if (!timers.has(id)) return;
    if (repeats) wait();
    else timers.delete(id);
    callback();
  };
  const wait = () => void call("sleep", ms).then(fire).catch(reportError);
  timers.add(id);
  wait();
  return id;
}

const timer =
  (repeats: boolean) =>
  (callback: (...args: unknown[]) => void, ms = 0, ...args: unknown[]) =>
    startTimer(() => callback(...args), ms, repeats);
const clearTimer = (id: number) => void timers.delete(id);

function schedule(_priority: number, callback: SchedulerTask): { id: number } {
  const task = { id: 0 };
  const run = (step: SchedulerTask) => {
    task.id = timer(false)(() => {
      const continuation = step(false);
      if (typeof continuation === "function") run(continuation);
    });
  };
  run(callback);
  return task;
}

export const runtimeGlobals = {
  RN$Bridgeless: true,
  RN$registerCallableModule: (name: string, load: () => CallableModule) => callableModules.set(name, load),
  RN$useAlwaysAvailableJSErrorHandling: true,
  RN$handleException: (error: unknown) => {
    reportError(error);
    return true;
  },
  nativeLoggingHook: (message: string, level: number) => callSync("log", level, message),
  setTimeout: timer(false),
  setInterval: timer(true),
  requestAnimationFrame: (callback: (time: number) => void) => timer(false)(() => callback(Date.now())),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
  cancelAnimationFrame: clearTimer,
  nativeRuntimeScheduler: {
    unstable_ImmediatePriority: 1,
    unstable_UserBlockingPriority: 2,
    unstable_NormalPriority: 3,
    unstable_LowPriority: 4,
    unstable_IdlePriority: 5,
    unstable_scheduleCallback: schedule,
    unstable_cancelCallback: ({ id }: { id: number }) => clearTimer(id),
    unstable_getCurrentPriorityLevel: () => 3,
    unstable_shouldYield: () => false,
    unstable_requestPaint: () => {},
    unstable_now: () => Date.now(),
  },
};

export { describeProgress, type Progress, ProgressMeter, toProgressJson } from "./progress-meter.ts";
export { type ConnectionProxy, defaultFetch, getDefaultProxy, setDefaultProxy } from "./proxy.ts";

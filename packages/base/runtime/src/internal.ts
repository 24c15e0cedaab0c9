export { describeProgress, type Progress, ProgressMeter, toProgressJson } from "./progress-meter.ts";

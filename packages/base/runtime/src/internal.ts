export { isBytes, toPlainBytes } from "./bytes.ts";
export { ContentPolicyError, compileWasm } from "./content-policy.ts";
export { assertInvariant, isInvariantError } from "./invariant.ts";
export { describeProgress, type Progress, ProgressMeter, toProgressJson } from "./progress-meter.ts";
export {
  type ConnectionProxy,
  chooseFetch,
  defaultFetch,
  getDefaultProxy,
  platformFetch,
  setDefaultProxy,
} from "./proxy.ts";

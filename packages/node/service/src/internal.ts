export {
  guardAdminCalls,
  guardAdminPages,
  rejectWrongAdminToken,
  requireAdminToken,
} from "./admin/admin-guard.ts";
export {
  blameEnclave,
  CHAIN_METRICS,
  type ChainDependency,
  type ChainRole,
  type ChainStatus,
  reportChainStatus,
} from "./chain/chain-status.ts";
export { DependencyWatch } from "./chain/dependency-watch.ts";
export { parseBasicAuthorization } from "./checks/basic-authorization.ts";
export { adminTransport, NO_ADMIN_TOKEN, readAdminToken } from "./client/admin-transport.ts";
export { parseConnectionString } from "./postgres/connection-string.ts";
export { CHILD_SIGNAL_FLAGS } from "./run/child-signals.ts";
export { HeldRequests, isHeldService } from "./server/held-requests.ts";
export { readTlsFiles } from "./server/tls-files.ts";

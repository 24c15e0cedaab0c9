/**
 * The logger interface used by the node's components. `pino` loggers implement it. Never log secrets, amounts or
 * transactions.
 */
export interface NodeLog {
  debug(fields: object, message: string): void;
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
  child(fields: object): NodeLog;
}

/** Returns the message of any thrown value, for use in logs and in other error messages. */
export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** The remedy for warnings and errors that have one cause. Prefer a message that states its own fix, which needs no entry. */
interface LogEntry {
  /** The start of each message. An ellipsis stands for a part that varies. */
  readonly messages: readonly string[];
  /** The meaning and the response, in Markdown. Links are relative to `docs/reference`. */
  readonly remedy: string;
}

/** The messages of one kind of server. */
export interface LogGroup {
  readonly title: string;
  /** An introduction in Markdown. */
  readonly note?: string;
  readonly entries: readonly LogEntry[];
}

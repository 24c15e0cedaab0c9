/** The headers with which our servers extend `GetStatus`. The reference's messages stay as they are, and it ignores these. */
export const STATUS_HEADERS = {
  /** Response to a peer: present if the server uses leases. */
  lease: "mc-ingest-lease",
  /** Request from an operator: the call fails unless the server could scan this many blocks of the database's chain. */
  requiredBlocks: "mc-ingest-required-blocks",
  /** Response to such a request: the server's report id, as the query string `id=…`, because it is usually empty. */
  reportId: "mc-ingest-report-id",
} as const;

/** All of it unless given. */
export interface Page {
  readonly offset?: number;
  readonly limit?: number;
}

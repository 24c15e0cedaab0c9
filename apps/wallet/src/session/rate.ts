/** The price of one MOB at a point in time. */
export interface Rate {
  readonly value: number;
  /** The ISO 4217 currency code. */
  readonly currency: string;
  readonly at: Date;
}

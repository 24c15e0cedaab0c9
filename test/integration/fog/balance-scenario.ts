/** The reference's balance test. Fog view and Fog ledger use separate ledgers, which take turns lagging behind. */

/** The number of accounts. */
export const ACCOUNT_COUNT = 5;

interface ScenarioBlock {
  /** The recipient and value of each credit. */
  readonly credits: readonly (readonly [account: number, value: bigint])[];
  /** The earlier credits that this block spends, by block and position. */
  readonly spends: readonly (readonly [block: number, credit: number])[];
}

const toAll = (value: bigint): ScenarioBlock["credits"] =>
  Array.from({ length: ACCOUNT_COUNT }, (_, account) => [account, value]);

/** The blocks by index. The origin block has no credits. */
export const BLOCKS: readonly ScenarioBlock[] = [
  { credits: [], spends: [] },
  {
    credits: [
      [0, 15n],
      [0, 4n],
      [1, 9n],
      [3, 17n],
      [4, 27n],
    ],
    spends: [],
  },
  {
    credits: [
      [3, 19n],
      [4, 2n],
    ],
    spends: [
      [1, 0],
      [1, 2],
      [1, 4],
    ],
  },
  {
    credits: [
      [0, 1n],
      [1, 1n],
      [2, 1n],
      [3, 3n],
      [4, 1n],
    ],
    spends: [
      [2, 0],
      [2, 1],
    ],
  },
  {
    credits: [
      [0, 7n],
      [0, 3n],
      [1, 2n],
      [1, 4n],
    ],
    spends: [
      [3, 0],
      [3, 1],
      [3, 2],
      [3, 3],
      [3, 4],
      [1, 1],
      [1, 3],
    ],
  },
  {
    credits: toAll(9n),
    spends: [
      [4, 0],
      [4, 3],
    ],
  },
  {
    credits: toAll(1n),
    spends: [
      [4, 2],
      [5, 3],
    ],
  },
  { credits: [[4, 4n]], spends: [[5, 2]] },
  { credits: toAll(2n), spends: [[7, 0]] },
  { credits: toAll(1n), spends: [[8, 0]] },
  { credits: toAll(3n), spends: [[9, 1]] },
  { credits: toAll(5n), spends: [[10, 0]] },
];

/** The account balances, indexed by block count. */
export const BALANCES: readonly (readonly bigint[])[] = [
  [0n, 0n, 0n, 0n, 0n],
  [0n, 0n, 0n, 0n, 0n],
  [19n, 9n, 0n, 17n, 27n],
  [4n, 0n, 0n, 36n, 2n],
  [5n, 1n, 1n, 20n, 1n],
  [10n, 6n, 0n, 0n, 0n],
  [12n, 11n, 9n, 9n, 9n],
  [13n, 10n, 10n, 1n, 10n],
  [13n, 10n, 1n, 1n, 14n],
  [15n, 12n, 3n, 3n, 12n],
  [14n, 13n, 4n, 4n, 13n],
  [17n, 15n, 7n, 7n, 16n],
  [19n, 20n, 12n, 12n, 21n],
];

/** The operations that a step can apply to the servers. */
export interface ScenarioActions {
  /** Appends a block to Fog view's ledger, Fog ledger's ledger, or both. */
  add(block: number, ...to: readonly ("view" | "ledger")[]): void;
  /** Activates a new ingest server with its own key, and retires the first one. */
  replaceIngest(): Promise<void>;
  restartView(): Promise<void>;
  /** Stops the ingest server, which loses its key. */
  loseIngest(): Promise<void>;
  /** Restarts ingest with a new key and reports the lost key, so that users learn of the missed blocks. */
  recoverIngest(): Promise<void>;
}

export interface ScenarioStep {
  readonly name: string;
  readonly before?: (actions: ScenarioActions) => void | Promise<void>;
  /** The block counts at which a wallet may report its balance. */
  readonly accept: readonly number[];
  /** The block counts that complete the step. */
  readonly final: readonly number[];
  /** Whether each ingest server is active after the step. */
  readonly scanning?: readonly boolean[];
}

/** The reference also accepts a block that Fog ledger lacks, if the account has no unspent outputs. These steps do not. */
export const STEPS: readonly ScenarioStep[] = [
  { name: "from1", accept: [0, 1], final: [0, 1] },
  { name: "from2", before: (fog) => fog.add(1, "view", "ledger"), accept: [0, 1, 2], final: [2] },
  { name: "from3", before: (fog) => fog.add(2, "view", "ledger"), accept: [2, 3], final: [3] },
  { name: "from3a", before: (fog) => fog.add(3, "view"), accept: [3], final: [3] },
  { name: "from4", before: (fog) => fog.add(3, "ledger"), accept: [3, 4], final: [4] },
  { name: "from4a", before: (fog) => fog.add(4, "ledger"), accept: [4], final: [4] },
  { name: "from5", before: (fog) => fog.add(4, "view"), accept: [4, 5], final: [5] },
  { name: "from5a", before: (fog) => fog.add(5, "view"), accept: [5], final: [5] },
  { name: "from6a", before: (fog) => fog.add(6, "view"), accept: [5], final: [5] },
  { name: "from6b", before: (fog) => fog.add(5, "ledger"), accept: [5, 6], final: [6] },
  { name: "from7a", before: (fog) => fog.add(7, "view"), accept: [6], final: [6] },
  { name: "from7b", before: (fog) => fog.add(6, "ledger"), accept: [6, 7], final: [7] },
  { name: "from7c", before: (fog) => fog.add(7, "ledger"), accept: [7, 8], final: [8] },
  {
    name: "from8",
    before: async (fog) => {
      await fog.replaceIngest();
      fog.add(8, "view", "ledger");
    },
    accept: [8, 9],
    final: [9],
    scanning: [true, true],
  },
  {
    name: "from9",
    before: (fog) => fog.add(9, "view", "ledger"),
    accept: [9, 10],
    final: [10],
    scanning: [false, true],
  },
  { name: "from10a", before: (fog) => fog.restartView(), accept: [0, 1, 10], final: [10] },
  { name: "from10b", before: (fog) => fog.add(10, "view", "ledger"), accept: [10, 11], final: [11] },
  {
    name: "from11a",
    before: async (fog) => {
      await fog.loseIngest();
      fog.add(11, "ledger");
    },
    accept: [11, 12],
    final: [11],
  },
  {
    name: "from11b",
    before: async (fog) => {
      await fog.recoverIngest();
      fog.add(11, "view");
    },
    accept: [11, 12],
    final: [12],
  },
];

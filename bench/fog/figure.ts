/** One line of a bench's result. */
export interface Figure {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
}

/** Prints figures one below the other, to three significant digits. */
export function printFigures(figures: readonly Figure[]): void {
  const width = Math.max(...figures.map(({ name }) => name.length));
  for (const { name, value, unit } of figures) {
    process.stdout.write(`${name.padEnd(width)}  ${Number(value.toPrecision(3))} ${unit}\n`);
  }
}

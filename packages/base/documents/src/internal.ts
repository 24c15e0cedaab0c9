export { CSV_BOM, formatCsvAmount, formatCsvLine, formatTimeCells, type NumberFormat } from "./csv.ts";
export { formatDecimal, parseDecimal } from "./decimal.ts";
export { formatLocalDecimal } from "./local-decimal.ts";
export { nearestNames } from "./nearest.ts";

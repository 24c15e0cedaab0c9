export { CSV_BOM, formatCsvLine, formatTimeCells } from "./csv.ts";
export { formatDecimal, parseDecimal } from "./decimal.ts";

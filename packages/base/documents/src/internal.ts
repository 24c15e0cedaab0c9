export { CSV_BOM, formatCsvLine, formatTimeCells } from "./csv.ts";
export { formatDecimal } from "./decimal.ts";

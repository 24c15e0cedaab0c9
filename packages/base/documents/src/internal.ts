export { CSV_BOM, formatCsvLine, formatDecimal, formatTimeCells } from "./csv.ts";

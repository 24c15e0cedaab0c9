import type { ComponentChildren } from "preact";
import { reachable } from "../reachable.ts";
import "./table.css";

/** A `Table` column, with its heading and cell renderer. */
export interface Column<Item> {
  readonly title: string;
  readonly cell: (item: Item) => ComponentChildren;
  /** Whether the column is numeric and therefore right-aligned. */
  readonly figures?: boolean | undefined;
  /** Whether the column takes the remaining width. */
  readonly wide?: boolean | undefined;
}

export interface TableProps<Item> {
  /** The label for screen readers. */
  readonly label: string;
  /** The columns. The first one identifies the row. */
  readonly columns: readonly Column<Item>[];
  readonly items: readonly Item[];
  readonly keyOf: (item: Item) => string | number;
}

/** Renders a compact table with content-sized columns. On phones, each row becomes a heading with label-value pairs. */
export function Table<Item>({ label, columns, items, keyOf }: TableProps<Item>) {
  return (
    <div ref={reachable} class="table">
      <table class="table-grid" aria-label={label}>
        <thead>
          <tr>
            {columns.map(({ title, figures, wide }) => (
              <th key={title} scope="col" class={classOf(figures, wide)}>
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {items.map((item) => (
            <tr key={keyOf(item)}>
              {columns.map(({ title, cell, figures, wide }) => (
                <td key={title} data-title={title} class={classOf(figures, wide)}>
                  {cell(item)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function classOf(figures = false, wide = false): string | undefined {
  return [figures && "table-figures", wide && "table-wide"].filter(Boolean).join(" ") || undefined;
}

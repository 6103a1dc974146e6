import { useLayoutEffect, useMemo } from "preact/hooks";
import type { Animation } from "../render/animation.ts";
import { labelWithCount } from "../render/election-table/table.ts";
import type { PageMessages } from "../render/html/messages.en.ts";
import { useSize } from "./cluster/use-element-size.ts";
import { drawElectionTable } from "./election-table.ts";

/** Older rows are omitted, to keep long animations fast. */
const maxCells = 200;
const minRows = 5;

interface Props {
  readonly animation: Animation;
  readonly rowCount: number;
  readonly messages: PageMessages;
}

export function ElectionTableView({ animation, rowCount, messages }: Props) {
  const [scroller, size] = useSize();
  const { columns } = animation;
  const first = Math.max(0, rowCount - Math.max(minRows, Math.floor(maxCells / columns.length)));
  const rows = animation.rows.slice(first, rowCount);
  const drawing = useMemo(
    () => size && drawElectionTable(animation, rows, size.width),
    [animation, rowCount, size?.width],
  );
  useLayoutEffect(() => scroller.current?.scrollTo({ top: scroller.current.scrollHeight }), [drawing, size]);
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users need the focus to scroll the table */}
      <div class="election-table-scroller" ref={scroller} tabIndex={0} role="img" aria-label={messages.electionTable}>
        {drawing &&
          (["headings", "rows"] as const).map((part) => (
            <svg
              key={part}
              class={`picture election-table-${part}`}
              aria-hidden="true"
              viewBox={`0 0 ${drawing.width} ${drawing[part].height}`}
              style={{ width: `${drawing.width / 16}rem` }}
              dangerouslySetInnerHTML={{ __html: drawing[part].markup }}
            />
          ))}
      </div>
      <div class="screen-reader-only">
        <HtmlElectionTable
          caption={messages.electionTable}
          columns={columns}
          rows={rows.map((row) => ({ label: labelWithCount(row), cells: row.cells.map(({ text }) => text) }))}
        />
      </div>
    </>
  );
}

interface Table {
  readonly caption?: string;
  readonly columns: readonly string[];
  readonly rows: readonly { readonly label: string; readonly cells: readonly string[] }[];
}

export function HtmlElectionTable({ caption, columns, rows }: Table) {
  return (
    <table>
      {caption !== undefined && <caption>{caption}</caption>}
      <thead>
        <tr>
          <td />
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label, cells }, at) => (
          <tr key={at}>
            <th scope="row">{label}</th>
            {columns.map((column, number) => (
              <td key={column}>{cells[number]}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

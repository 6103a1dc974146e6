import { Fragment } from "preact";
import type { PageMessages } from "../html-export/messages.en.ts";
import type { PageFigure } from "../html-export/page-data.ts";
import { ElectionTableView } from "./election-table.tsx";
import { keepVotesWhole } from "./text.ts";

interface Props {
  readonly figure: PageFigure;
  readonly messages: PageMessages;
}

/** The figure next to a lesson's text or question. */
export function Figure({ figure, messages }: Props) {
  return (
    <figure class="panel">
      <Content figure={figure} messages={messages} />
    </figure>
  );
}

function Content({ figure, messages }: Props) {
  switch (figure.kind) {
    case "table":
      return (
        <>
          {figure.legend.map((line) => (
            <p key={line} class="quiet">
              {keepVotesWhole(line)}
            </p>
          ))}
          <ElectionTableView table={figure.table} messages={messages} />
        </>
      );
    case "source":
      return (
        <>
          <figcaption>{figure.caption}</figcaption>
          <div class="stops">
            {figure.stops.map(({ line, text }) => (
              <Fragment key={line}>
                <b>{line}</b>
                <p>{text}</p>
              </Fragment>
            ))}
          </div>
        </>
      );
    case "excerpt":
      return <pre>{figure.lines.join("\n")}</pre>;
  }
}

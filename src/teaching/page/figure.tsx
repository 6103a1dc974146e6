import { Fragment } from "preact";
import type { Animation } from "../../core/render/animation.ts";
import type { PageMessages } from "../html-export/messages.en.ts";
import type { PageFigure, PageTable } from "../html-export/page-data.ts";
import { ClusterView } from "./cluster/cluster-view.tsx";
import { ElectionTableView } from "./election-table.tsx";
import { findClosingScene } from "./selection.ts";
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

interface PictureProps {
  readonly table: PageTable;
  readonly animation: Animation;
  readonly messages: PageMessages;
}

/** The cluster at the end of a screen's table. page.css shows it only if the table leaves room. */
export function ClosingPicture({ table, animation, messages }: PictureProps) {
  const closing = findClosingScene(animation, table);
  if (!closing) return null;
  // The labels are left out, because they can show epochs and zxids that the lesson has not explained.
  const { caption, cells, rowCount, network, follows = [] } = closing;
  const scene = { caption, cells, rowCount, network, follows };
  return (
    // The picture repeats the table, so the keyboard and screen readers skip it.
    <div class="closing-picture" inert>
      <div class="panel">
        <p class="quiet">
          {messages.closingPicture}
          <small class="arrow-meaning">{messages.arrowMeaning}</small>
        </p>
        <ClusterView
          animation={animation}
          scene={scene}
          shown={scene}
          messages={messages}
          marked={[]}
          canPick={() => true}
          onPick={() => {}}
        />
      </div>
    </div>
  );
}

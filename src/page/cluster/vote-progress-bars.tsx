import type { Scene, Tally } from "../../render/animation.ts";
import type { PageMessages } from "../../render/html/messages.en.ts";

interface Props {
  readonly tallies: readonly Tally[];
  readonly scene: Scene;
  readonly messages: PageMessages;
}

export function VoteMeter({ tallies, scene: { wait }, messages }: Props) {
  return (
    <div class="meters">
      {tallies.map(({ candidate, text, have, need, of, isEnough }, at) => (
        <div key={at} class={isEnough ? "meter enough" : "meter"}>
          <p>
            <b>{candidate === undefined ? messages.eachCandidate : messages.candidate.replace("{name}", candidate)}</b>{" "}
            {text}
            {isEnough && " ✓"}
          </p>
          <div class="bar" style={{ "--have": have / of, "--need": need / of, "--slots": of <= 20 ? of : 1 }}>
            <span>{messages.quorum}</span>
          </div>
        </div>
      ))}
      {wait && (
        <div class="meter wait">
          <p>{messages.waits.replace("{time}", wait.text)}</p>
          <div class="bar" />
        </div>
      )}
    </div>
  );
}

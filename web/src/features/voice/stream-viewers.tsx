import { useState } from "react";
import { voiceStrings } from "strings/voice";
import type { VoiceState } from "../../core/model/types";
import { IconButton } from "../../ui/button";
import { Popover } from "../../ui/popover";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { useName, VoiceAvatar } from "./indicators";
import { viewers } from "./viewers";

/** The number of a stream's viewers. It opens their names. */
export function StreamViewers({ state }: { state: VoiceState }) {
  const t = useStrings(voiceStrings);
  const [at, setAt] = useState<Element>();
  const known = useValue(() => viewers.get(state.user_id), [state.user_id]);
  if (!known) return null;
  const label = t.viewers(known.count);
  return (
    <>
      <IconButton
        icon="eye"
        className="voice-viewers"
        label={label}
        aria-haspopup="dialog"
        aria-expanded={Boolean(at)}
        onClick={({ currentTarget }) => setAt(at ? undefined : currentTarget)}
      >
        {known.count}
      </IconButton>
      {at && (
        <Popover className="menu voice-options" label={label} at={at} onClose={() => setAt(undefined)}>
          <p>
            <b>{label}</b>
          </p>
          <ul>
            {known.viewer_ids.map((user_id) => (
              <Viewer key={user_id} state={{ ...state, user_id }} />
            ))}
          </ul>
        </Popover>
      )}
    </>
  );
}

function Viewer({ state }: { state: VoiceState }) {
  return (
    <li className="voice-person">
      <VoiceAvatar state={state} size="tiny" />
      <bdi>{useName(state)}</bdi>
    </li>
  );
}

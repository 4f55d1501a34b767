import { useCallback, useEffect, useRef, useState } from "react";
import { voiceEntryStrings } from "strings/voiceEntry";
import { client } from "../../core/start";
import { Boundary, lazy } from "../../ui/boundary";
import { IconButton } from "../../ui/button";
import { isTouch } from "../../ui/media";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import type { Slots } from "../slots/slots";
import { icons } from "./icons";

const RecordBar = lazy(async () => (await import("./record-bar")).RecordBar);

/** Starts a voice message. On a phone it stands in the place of Send while the draft is empty. */
export function RecordButton({ channel, onSent }: Slots["composer-tool"]) {
  const t = useStrings(voiceEntryStrings);
  const [state, setState] = useState<"new" | "recording" | "closed">("new");
  const close = useCallback(() => setState("closed"), []);
  const button = useRef<HTMLButtonElement>(null);
  const isEmpty = useValue(() => {
    const { content, files } = client.drafts.get(channel);
    return content === "" && files.length === 0;
  }, [channel]);
  useEffect(() => {
    if (state === "closed") button.current?.focus();
  }, [state]);
  const sent = () => {
    // Another Enter must not open the microphone again.
    if (!isTouch()) button.current?.form?.querySelector("textarea")?.focus();
    onSent();
  };
  return (
    <>
      <IconButton
        ref={button}
        className={isEmpty ? "record for-send" : "record"}
        icon={icons.microphone}
        label={t.record}
        onClick={() => setState("recording")}
      />
      {state === "recording" && (
        <Boundary>
          <RecordBar channel={channel} onSent={sent} onClose={close} />
        </Boundary>
      )}
    </>
  );
}

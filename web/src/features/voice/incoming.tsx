import { useEffect } from "react";
import { voiceWords } from "words/voice";
import { foreseen } from "../../core/actions";
import type { Channel } from "../../core/model/types";
import { chime } from "../../core/notifications/sound";
import { channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { join } from "./call";
import { icons } from "./icons";
import { VoiceFace } from "./indicators";
import { incomingCall, myId, peopleIn } from "./state";

export function IncomingCall() {
  const channel = useValue(() => client.store.channels.get(incomingCall() ?? ""), []);
  return channel ? <Ringing key={channel.id} channel={channel} /> : null;
}

function Ringing({ channel }: { channel: Channel }) {
  const words = useWords(voiceWords);
  const { id } = channel;
  const title = words.callFrom(useValue(() => client.store.titleOf(channel), [channel]));
  const callers = useValue(() => peopleIn(id).slice(0, 3), [id]);
  useEffect(() => alertOf(title), [title]);
  const decline = () => {
    const ringing = client.store.ringing.peek(id)?.filter((user) => user !== myId());
    // No undo: the dialog must close also without a connection.
    void attempt(words.notDone, () =>
      foreseen(ringing ? [["CALL_UPDATE", { channel_id: id, ringing }]] : [], [], () =>
        client.api.post(`/channels/${id}/call/stop-ringing`, { recipients: null }),
      ),
    );
  };
  const answer = () => {
    join(channel);
    go(channelAddress(channel));
  };
  return (
    <Dialog title={title} isFirm onClose={decline}>
      {/* No button has the focus, so that somebody who is typing does not answer by accident. */}
      <div className="voice-callers" tabIndex={-1} data-autofocus>
        {callers.map((state) => (
          <VoiceFace key={state.user_id} state={state} size="big" />
        ))}
      </div>
      <div className="answers">
        <Button kind="plain" icon={icons.hangUp} onClick={decline}>
          {words.decline}
        </Button>
        <Button icon={icons.call} onClick={answer}>
          {words.answer}
        </Button>
      </div>
    </Dialog>
  );
}

/** Rings as the person's notification choices allow, until the returned function is called. */
function alertOf(title: string): (() => void) | undefined {
  if (client.store.settings.get().status === "dnd") return undefined;
  const { sound, desktop } = client.notices.choice.get();
  if (sound) chime();
  const timer = sound ? setInterval(chime, 1500) : undefined;
  let notice: Notification | undefined;
  try {
    if (desktop && !document.hasFocus() && client.notices.permission.get() === "granted") {
      notice = new Notification(title, { tag: "call", silent: true });
      notice.onclick = () => focus();
    }
  } catch {
    // Phones take notifications from service workers only.
  }
  return () => {
    clearInterval(timer);
    notice?.close();
  };
}

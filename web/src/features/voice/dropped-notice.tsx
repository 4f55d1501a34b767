import { droppedCallStrings } from "strings/droppedCall";
import { uiStrings } from "strings/ui";
import { client } from "../../core/start";
import { Banner } from "../../ui/banner";
import { IconButton } from "../../ui/button";
import { HelpLink } from "../../ui/help";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { droppedCall } from "./dropped-call";
import { rejoin } from "./rejoin";

/** Says why a call has ended, until the person rejoins or closes it. */
export function DroppedNotice() {
  const t = useStrings(droppedCallStrings);
  const { close } = useStrings(uiStrings);
  const call = useValue(() => droppedCall.get(), []);
  const name = useValue(() => {
    const channel = client.store.channels.get(call?.channel ?? "");
    return channel && client.store.titleOf(channel);
  }, [call]);
  if (!call || name === undefined) return null;
  const isUnreachable = call.why === "unreachable";
  return (
    <Banner
      className="voice-dropped"
      title={isUnreachable ? t.unreachable(name) : t.lost(name)}
      text={call.port ? t.closedPort(String(call.port)) : isUnreachable && t.checkNetwork}
      action={t.rejoin}
      onAction={() => rejoin(call)}
    >
      {isUnreachable && <HelpLink to="/help/troubleshooting.html#calls-do-not-work" />}
      <IconButton icon="close" label={close} onClick={() => droppedCall.set(undefined)} />
    </Banner>
  );
}

import { useEffect } from "react";
import { talkKeyStrings } from "strings/talkKey";
import { declareCustomQuery } from "../../core/query/query";
import { SwitchRow } from "../../ui/field";
import { HelpLink } from "../../ui/help";
import { Icon } from "../../ui/icon";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { updateVoiceSettings, voiceSettings } from "./preferences";
import { isPushedInApp, usesPushToTalk } from "./push-to-talk";
import { isAppConnected, isAppShown } from "./talk-key";

const downloads = { windows: "/downloads/flux-talk-key.exe", linux: "/downloads/flux-talk-key.tar.gz" };

/** Only packages include the downloads. */
const offeredQuery = declareCustomQuery(
  () => downloads.windows,
  async (_, signal) => (await fetch(downloads.windows, { method: "HEAD", signal })).status !== 404,
)();

/** Offers Flux Talk Key, and shows whether it is connected. */
export function TalkKeySettings() {
  const t = useStrings(talkKeyStrings);
  const pushToTalk = useValue(usesPushToTalk, []);
  const { talkKeyApp } = useValue(() => voiceSettings.get(), []);
  const isConnected = useValue(() => isAppConnected.get(), []);
  const isDown = useValue(() => isPushedInApp.get(), []);
  const offered = useQuery(offeredQuery);
  useEffect(() => {
    isAppShown.set(true);
    return () => isAppShown.set(false);
  }, []);
  const whenConnected = !pushToTalk ? t.onlyMute : isDown ? t.down : t.connected;
  return (
    <section>
      <SwitchRow
        label={t.use}
        hint={t.useHint}
        checked={talkKeyApp}
        onChange={(isOn) => updateVoiceSettings({ talkKeyApp: isOn })}
      />
      <HelpLink to="/help/using/talk-key.html" />
      {talkKeyApp && (
        <p>
          <output>{isConnected ? whenConnected : t.notConnected(location.origin)}</output>
        </p>
      )}
      {offered.data === false && !isConnected && <p className="voice-note">{t.noDownload}</p>}
      {offered.data && (
        <>
          <div className="start-line">
            {(["windows", "linux"] as const).map((system) => (
              <a key={system} className="button plain" href={downloads[system]} download>
                <Icon name="download" />
                {t[system]}
              </a>
            ))}
          </div>
          <p className="voice-note">{t.downloadHint}</p>
        </>
      )}
    </section>
  );
}

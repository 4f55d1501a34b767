import { voiceEntryWords } from "words/voiceEntry";
import { hear } from "../../core/event-bus";
import { words } from "../../core/i18n/strings";
import { type Channel, type Id, isVoice } from "../../core/model/types";
import { client } from "../../core/start";
import { lazily, Part } from "../../ui/boundary";
import { Tool } from "../../ui/button";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { mount, offer } from "../slots/slots";
import { icons } from "./icons";
import { incomingCall, peopleIn, seat } from "./state";

const later = () => import("./lazy");
const IncomingCall = lazily(async () => (await later()).IncomingCall);
const Panel = lazily(async () => (await later()).Panel);
const PhonePanel = lazily(async () => (await later()).PhonePanel);
const Room = lazily(async () => (await later()).Room);
const Talking = lazily(async () => (await later()).Talking);
const VoicePage = lazily(async () => (await later()).VoicePage);

const join = (channel: Channel | undefined) =>
  channel && attempt(words(voiceEntryWords).notJoined, async () => (await later()).join(channel));
const isLive = (channel: Id) => peopleIn(channel).length > 0 || seat.get()?.channel === channel;

function StartCall({ channel }: { channel: Id }) {
  return (
    <Tool
      icon={icons.call}
      label={useWords(voiceEntryWords).call}
      onClick={() => join(client.store.channels.peek(channel))}
    />
  );
}

hear({ CHANNEL_PRESSED: (channel: Channel) => isVoice(channel) && join(channel) });
mount("header", StartCall, ({ channel, guild }) => !guild && !isLive(channel));
mount("room", Room, ({ channel }) => isVoice(channel) || isLive(channel.id));
mount("channel-link", Talking, ({ channel }) => isVoice(channel) && peopleIn(channel.id).length);
mount("side", Panel, () => seat.get());
mount("strip", PhonePanel, () => seat.get());
mount("over", IncomingCall, incomingCall);
offer("settings", () => [
  {
    id: "voice",
    label: words(voiceEntryWords).settings,
    icon: icons.microphone,
    view: () => (
      <Part>
        <VoicePage />
      </Part>
    ),
  },
]);

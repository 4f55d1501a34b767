import { useRef, useState } from "react";
import { directStrings } from "strings/direct";
import { messageRequestStrings } from "strings/messageRequest";
import type { Channel } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { useTitle } from "../../ui/title";
import { tooltip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { usePreview } from "../direct/preview";
import { Answers } from "./answers";

const pageSize = 20;

/** The DMs of strangers. */
export function MessageRequests({ back }: { back: string }) {
  const t = useStrings(messageRequestStrings);
  const { requests: title, messages } = useStrings(directStrings);
  const requests = useValue(() => client.store.messageRequests(), []);
  const [count, setCount] = useState(pageSize);
  useTitle(title);
  return (
    <>
      <header>
        <Link className="tool only-phone" to={back} isBack {...tooltip(messages)}>
          <Icon name="back" />
        </Link>
        <Icon name="direct" />
        <h1>{title}</h1>
      </header>
      <div className="requests">
        {requests.length === 0 ? (
          <div className="nothing">
            <b>{t.none}</b>
            <p>{t.about}</p>
          </div>
        ) : (
          <>
            <p>{t.about}</p>
            <ul>
              {requests.slice(0, count).map((channel) => (
                <Request key={channel.id} channel={channel} />
              ))}
            </ul>
          </>
        )}
        {requests.length > count && (
          <Button kind="plain" onClick={() => setCount(count + pageSize)}>
            {t.more}
          </Button>
        )}
      </div>
    </>
  );
}

/** The preview is plain text, so that no picture or link of a stranger shows unasked. */
function Request({ channel }: { channel: Channel }) {
  const sender = channel.recipients?.[0];
  const name = useValue(() => client.store.titleOf(channel), [channel]);
  const row = useRef<HTMLLIElement>(null);
  const preview = usePreview(channel, row);
  return (
    <li ref={row}>
      <Link className="person" to={channelPath(channel)}>
        {sender && <Avatar user={sender} />}
        <span className="who-name">
          <b dir="auto">
            {name} <small>@{sender?.username}</small>
          </b>
          <span dir="auto">{preview?.text}</span>
        </span>
      </Link>
      <Answers channel={channel} isOpen={false} />
    </li>
  );
}

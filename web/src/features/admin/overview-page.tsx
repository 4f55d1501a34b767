import { useState } from "react";
import { adminWords } from "words/admin";
import { language } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { TextField } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { sizeText } from "../files/size";
import { Duration, Loaded, Row, when } from "./parts";
import { change } from "./requests";
import type { Order } from "./server-status";

const figures = [
  "people",
  "active_in_day",
  "active_in_month",
  "bots",
  "guilds",
  "messages",
  "files",
  "file_bytes",
  "database_bytes",
  "open_reports",
  "push_subscriptions",
  "nodes",
] as const;

const path = "/admin/announcement";

/** The server's totals, and the announcement. */
export function OverviewPage() {
  const words = useWords(adminWords);
  const [text, setText] = useState("");
  const [seconds, setSeconds] = useState<number | null>(86_400);
  return (
    <div className="sheet">
      <Loaded<Record<(typeof figures)[number], number>> path="/admin/statistics">
        {(totals) => (
          <dl className="admin-figures">
            {figures.map((name) => (
              <div key={name}>
                <dt>{words[name]}</dt>
                <dd>{name.endsWith("bytes") ? sizeText(totals[name]) : totals[name].toLocaleString(language.get())}</dd>
              </div>
            ))}
          </dl>
        )}
      </Loaded>
      <section>
        <h2>{words.announcement}</h2>
        <Loaded<{ announcement: Order | null }> path={path}>
          {({ announcement }) =>
            announcement && (
              <ul className="options">
                <Row
                  title={announcement.text}
                  facts={[announcement.expires_at && words.until(when(announcement.expires_at))]}
                >
                  <Button kind="plain" onClick={() => change(() => client.api.delete(path))}>
                    {words.takeDown}
                  </Button>
                </Row>
              </ul>
            )
          }
        </Loaded>
        <TextField
          label={words.announcementText}
          hint={words.announcementHint}
          maxLength={1000}
          value={text}
          onChange={setText}
        />
        <div className="admin-fields">
          <Duration value={seconds} onChange={setSeconds} />
          <Button
            disabled={!text.trim()}
            onClick={() => change(() => client.api.put(path, { text, seconds }).then(() => setText("")))}
          >
            {words.announce}
          </Button>
        </div>
      </section>
    </div>
  );
}

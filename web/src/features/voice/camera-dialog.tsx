import { useEffect, useState } from "react";
import { voiceStrings } from "strings/voice";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { Switch } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Capture } from "./capture";
import { DeviceSelect } from "./device-options";
import { voicePermissions, wantsCamera } from "./local-media";
import { updateVoiceSettings, voiceSettings } from "./preferences";
import { cameraConstraints } from "./settings";
import { Video } from "./video";

export function previewCamera(): void {
  openDialog((close) => <CameraDialog onClose={close} />);
}

/** Shows the preview first if the person wants that, or has never used a camera here. */
export async function startCamera(): Promise<void> {
  const { alwaysPreviewCamera, hasPreviewedCamera } = voiceSettings.get();
  const allowed = voicePermissions.get();
  if (alwaysPreviewCamera || !(hasPreviewedCamera || (await hasCameraAccess()))) previewCamera();
  else if (voicePermissions.get() === allowed) wantsCamera.set(true);
}

function hasCameraAccess(): Promise<boolean> | undefined {
  return navigator.permissions?.query({ name: "camera" as PermissionName }).then(
    ({ state }) => state === "granted",
    () => false,
  );
}

/** It opens the camera for itself, so nothing reaches the call. */
function CameraDialog({ onClose }: { onClose(): void }) {
  const t = useStrings(voiceStrings);
  const chosen = useValue(() => voiceSettings.get(), []);
  const [capture] = useState(() => new Capture());
  useEffect(() => capture.setConstraints(cameraConstraints(chosen)), [capture, chosen]);
  useEffect(() => () => capture.setConstraints(undefined), [capture]);
  const track = useValue(() => capture.track.get(), [capture]);
  const trouble = useValue(() => capture.error.get(), [capture]);

  // The picture was meant for the people of one room.
  const { channel, streams } = useValue(() => voicePermissions.get(), []);
  const [firstChannel] = useState(channel);
  useEffect(() => {
    if (!streams || channel !== firstChannel) onClose();
  });

  const start = () => {
    // A phone opens its camera only once at a time.
    capture.setConstraints(undefined);
    onClose();
    updateVoiceSettings({ hasPreviewedCamera: true });
    wantsCamera.set(true);
  };
  return (
    <Dialog title={t.previewCamera} onClose={onClose} onSubmit={start}>
      <div className="voice-tile voice-mirror">{track && <Video track={track} isMirrored />}</div>
      <DeviceSelect name="camera" error={trouble && t.cameraTrouble[trouble]} />
      <Switch
        label={t.alwaysPreview}
        checked={chosen.alwaysPreviewCamera}
        onChange={(alwaysPreviewCamera) => updateVoiceSettings({ alwaysPreviewCamera })}
      />
      <div className="answers">
        <Button submit data-autofocus>
          {t.turnOnCamera}
        </Button>
      </div>
    </Dialog>
  );
}

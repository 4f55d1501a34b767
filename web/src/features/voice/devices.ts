import { Cell } from "../../core/reactive";

/** A browser names devices only after one was opened. */
const devices = new Cell<readonly MediaDeviceInfo[]>([]);

export async function refreshDevices(): Promise<readonly MediaDeviceInfo[]> {
  devices.set((await navigator.mediaDevices?.enumerateDevices().catch(() => undefined)) ?? []);
  return devices.get();
}

/** The devices to choose from. Chromium also lists the system's default as a device. */
export function devicesOf(kind: MediaDeviceKind): MediaDeviceInfo[] {
  return devices.get().filter((one) => one.kind === kind && one.label && one.deviceId !== "default");
}

/** The chosen speaker, or "" for the system's default while that one is unplugged. */
export function availableSpeaker(chosen: string): string {
  const speakers = devicesOf("audiooutput");
  return speakers.length === 0 || speakers.some(({ deviceId }) => deviceId === chosen) ? chosen : "";
}

navigator.mediaDevices?.addEventListener("devicechange", refreshDevices);
void refreshDevices();
